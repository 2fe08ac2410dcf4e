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
 * A button that quotes a line of the listing in place; null if the line is not known.
 *
 * @type {(line: Line, game: number) => HTMLElement | null}
 */
export function lineLink(line, game) {
  const quote = h("code", { class: "quoted", hidden: true });
  const button = h("button", { class: "line-link", title: line.file, "aria-expanded": "false" }, `line ${line.line}`);
  button.addEventListener("click", () => {
    quote.textContent = document.getElementById(idOf(line, game))?.textContent?.trim() ?? "";
    button.setAttribute("aria-expanded", String(!quote.toggleAttribute("hidden")));
  });
  return line.line > 0 ? h("span", {}, button, quote) : null;
}

/**
 * @param {Game} game
 * @param {number} index which of the page's games it is
 * @param {string[]} [methods] a piece of the first line of each method that is not folded; by default, nothing is folded
 * @param {string} [marked] a piece of the line to highlight
 */
export function listing({ sources, position }, index, methods, marked) {
  /** @type {Map<string, Set<string>>} the links with a message in flight, by the line that sent it */
  const links = new Map();
  position.flight.forEach(({ line, src, dest }) => links.set(idOf(line, index), (links.get(idOf(line, index)) ?? new Set()).add(`${src} → ${dest}`)));
  return sources.map(({ file, text }) => {
    const lines = linesOf(text);
    let isInMethod = false;
    const rows = lines.slice(lines.findIndex(({ code }) => !HEADER.test(code))).map(({ code, line }) => {
      const sent = links.get(idOf({ file, line }, index)) ?? new Set();
      const begins = methods?.some((method) => code.includes(method));
      const isShown = methods === undefined || begins || isInMethod;
      isInMethod = isShown && code !== "  }";
      const kind = marked !== undefined && code.includes(marked) ? "cause" : sent.size > 0 ? "sender" : isShown ? "" : "folded";
      return h(
        "div",
        { class: `source-line ${kind}${begins ? " method" : ""}` },
        h("span", {}, String(line)),
        h("span", {}, h("span", { id: idOf({ file, line }, index) }, code), sent.size > 0 ? h("em", {}, `in flight: ${[...sent].join(", ")}`) : null),
      );
    });
    return h("div", { class: "source" }, h("p", { class: "note" }, file), rows);
  });
}
