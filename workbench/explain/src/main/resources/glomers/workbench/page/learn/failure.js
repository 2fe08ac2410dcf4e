// The pieces of the page beside the editor that say why a step does not pass; learn.js describes their data.
// @ts-check
import { commandLine, h, prose, section } from "glomers/dom";
import { onWidth } from "glomers/parts";
import { Run } from "glomers/run";
import { spaceTime } from "glomers/spacetime";
import { valuePanel } from "glomers/valuepanel";

/** @typedef {import("glomers/learn").Climb} Climb */
/** @typedef {import("glomers/learn").Excerpt} Excerpt */

/**
 * The step that did not pass.
 *
 * @param {Climb} climb
 */
export function stopped({ steps }) {
  return steps.find(({ status }) => status === "fails" || status === "unknown");
}

/** @param {Climb} climb */
export function toldOf(climb) {
  const step = stopped(climb);
  return Object.entries({ task: climb.task, edit: climb.edit, expected: step?.due, got: climb.got, optional: climb.optional, undecided: step?.why }).filter(([, text]) => text !== undefined);
}

/**
 * @param {string|undefined} sentence
 * @param {[string, string][]} told
 */
export function failure(sentence, told) {
  return [sentence ? section("failure", sentence, h("dl", { class: "lines told" }, told.map(([name, text]) => h("div", { class: name }, h("dt", {}, name), h("dd", { class: "said" }, prose(text)))))) : null];
}

/** @param {Excerpt[]} [source] */
export function excerpts(source = []) {
  return source.map(({ file, lines }) =>
    h(
      "figure",
      { class: "excerpt" },
      h("figcaption", {}, file),
      h("div", { class: "listing", tabindex: 0 }, lines.map(({ number, text, isNamed }) => h(isNamed ? "mark" : "div", { class: "line" }, h("span", { class: "number" }, String(number)), h("span", { class: "text" }, text)))),
    ),
  );
}

/**
 * One hint in the other: the next one can be seen only when the one before it is.
 *
 * @param {string} [id]
 * @param {string[]} [texts]
 */
export function hints(id, texts = []) {
  return [texts.reduceRight((/** @type {HTMLElement|null} */ next, text, i) => h("details", { class: "next-hint" }, h("summary", {}, `Hint ${i + 1} of ${texts.length}`), h("p", {}, prose(text)), next), null)];
}

/**
 * The failing run, with the way of the value that it is about. Not if one node fails alone: of that, the words say more.
 *
 * @param {{nodes: string[]}} [data]
 */
export function smallest(data) {
  if (!data || data.nodes.length < 2) {
    return [];
  }
  const run = new Run(data);
  const value = run.example;
  const plot = h("div", { class: "diagram-plot" });
  const element = section("smallest", "The failing run", h("p", { class: "hint" }, value === null ? null : `Grey arrows are replies. Faded arrows are other messages without value ${value}.`), plot, h("div", { class: "panel" }, valuePanel(run, value)));
  const draw = () => spaceTime(plot, run, { value, allReplies: true });
  queueMicrotask(draw); // when it is in the page, and has a width
  onWidth(element, draw);
  return [element];
}

/**
 * @param {string[]|undefined} lines
 * @param {boolean} isDrawn
 */
export function words(lines = [], isDrawn) {
  return [lines.length > 0 ? h("details", { open: !isDrawn }, h("summary", {}, "Description of the failure"), h("pre", {}, lines.join("\n"))) : null];
}

/**
 * @param {string} [command]
 * @param {string} [page]
 */
export function repeat(command, page) {
  return [
    command ? commandLine(command, "To repeat it") : null,
    page ? h("p", { class: "all-about" }, h("a", { href: page.replace(/.*[\\/]/, "") }, "Full report of this run")) : null,
  ];
}
