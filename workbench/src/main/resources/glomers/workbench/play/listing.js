// @ts-check
// A program's code, with the lines that sent the messages in flight.
import { h } from "./dom.js";

/** @import { Game, Line } from "./types.js" */

/** The lines before a file's first declaration are left out. In a puzzle, their comment would give away the mistake. */
const HEADER = /^\s*((package\b|import\b|\/?\*|\/\/).*)?$/;

/** @type {(line: Line, game: number) => string} */
const idOf = ({ file, line }, game) => `line-${game}-${file}-${line}`;

/** Returns a file's lines, numbered as the compiler numbers them. */
export function linesOf(/** @type {string} */ text) {
  return text.trimEnd().split(/\r\n|\r|\n/).map((code, i) => ({ code, line: i + 1 }));
}

/**
 * A button that shows a line in the listing; null if the line is not known.
 *
 * @type {(line: Line, game: number) => HTMLElement | null}
 */
export function lineLink(line, game) {
  const click = () => {
    const target = document.getElementById(idOf(line, game));
    target?.closest("details")?.setAttribute("open", "");
    target?.scrollIntoView({ block: "center" });
    target?.focus({ preventScroll: true });
  };
  return line.line > 0 ? h("button", { class: "line-link", title: line.file, click }, `line ${line.line}`) : null;
}

/**
 * @param {Game} game
 * @param {number} index which of the page's games it is
 * @param {string | null} marked a piece of the line to highlight
 */
export function listing({ sources, position }, index, marked) {
  return sources.map(({ file, text }) => {
    const lines = linesOf(text);
    const rows = lines.slice(lines.findIndex(({ code }) => !HEADER.test(code))).map(({ code, line }) => {
      const sent = new Set(position.flight.filter((each) => each.line.file === file && each.line.line === line).map(({ src, dest }) => `${src} → ${dest}`));
      const kind = marked !== null && code.includes(marked) ? "cause" : sent.size > 0 ? "sender" : "";
      return h(
        "div",
        { id: idOf({ file, line }, index), class: `source-line ${kind}`, tabindex: -1 },
        h("span", {}, String(line)),
        h("span", {}, code, sent.size > 0 ? h("em", {}, `in flight: ${[...sent].join(", ")}`) : null),
      );
    });
    return h("div", { class: "source" }, h("p", { class: "note" }, file), rows);
  });
}
