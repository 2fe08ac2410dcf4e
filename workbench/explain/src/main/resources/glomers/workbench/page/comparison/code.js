// The source of two programs that the reader chooses, in two panes. comparison.js describes the data.
// @ts-check
import { h, section } from "glomers/dom";
import { keep, remember } from "glomers/address";
import { count, list } from "glomers/format";
import { split } from "glomers/split";

/**
 * @typedef {import("glomers/split").Line} Line
 * @typedef {import("glomers/split").Change} Change
 * @typedef {{label: string, args: string[], isOurs: boolean, before: number, whyNoCode?: string, file?: string, newer?: string[], lines?: Line[], changes?: Record<number, Change[]>}} Program
 */

/** A wrapped line continues below its own indentation, but no further right than this, in characters. */
const MOST_INDENT = 20;

/** @param {{programs: Program[], panes: number[]}} data */
export function code({ programs, panes: firstPair }) {
  const hasOwn = programs.some(({ isOurs }) => !isOurs);
  const steps = programs.flatMap((program, p) => (program.before >= 0 && program.changes?.[program.before]?.length ? [[program.before, p]] : []));
  const panes = firstPair.map((chosen, side) => pane(programs, chosen, side, draw));
  const nextPair = () => steps.find(([, newer]) => newer > panes[1].chosen()) ?? steps[0];
  const showPair = (/** @type {number[]} */ pair) => {
    panes.forEach(({ options }, side) => (options[pair[side]].selected = true));
    remember({ left: pair[0], right: pair[1] });
    draw();
  };
  const next = hasOwn || steps.length === 0 ? null : h("button", { type: "button", id: "next-pair", click: () => showPair(nextPair()) });
  const asides = toggle("show-asides", "comments and imports", draw);
  const marks = toggle("show-differences", "the differences", draw);
  const element = h("div", { class: "panes" }, panes.map(({ article }) => article));

  function draw() {
    const chosen = panes.map((it) => it.chosen());
    // Whichever pane shows them, the new lines are the user's, or those of the user's later program.
    const sides = !programs[chosen[0]].isOurs && (programs[chosen[1]].isOurs || programs[chosen[0]].changes?.[chosen[1]]) ? [1, 0] : [0, 1];
    const [older, newer] = sides.map((side) => programs[chosen[side]]);
    const changes = newer.changes?.[chosen[sides[0]]];
    const isShown = (/** @type {Line} */ [isAside]) => !isAside || asides.isOn();
    const rows = changes && (newer.isOurs || marks.isOn()) ? split(older.lines ?? [], newer.lines ?? [], changes, isShown) : null;
    [older, newer].forEach((program, age) => {
      const lines = rows
        ? rows.map((row) => lineOf(row.lines[age], row.isChanged ? ["del", "ins"][age] : "div"))
        : program.lines?.filter(isShown).map((line) => lineOf(line, "div"));
      panes[sides[age]].show(program, age === 0 ? "" : difference(older, newer, changes, rows), lines);
    });
    element.classList.toggle("split", rows !== null);
    element.style.setProperty("--rows", String(rows?.length || 1));
    marks.button.hidden = !changes || newer.isOurs;
    next?.toggleAttribute("hidden", String(nextPair()) === String(chosen));
    next?.replaceChildren(`Next pair: ${nextPair().map((p) => programs[p].label).join(" and ")}`);
  }

  draw();
  return section("code", "How the code differs", h("p", { class: "controls" }, asides.button, marks.button, next), element);
}

/**
 * @param {string} id
 * @param {string} what
 * @param {() => void} onChange
 */
function toggle(id, what, onChange) {
  let isOn = false;
  const click = () => {
    isOn = !isOn;
    button.textContent = `${isOn ? "Hide" : "Show"} ${what}`;
    onChange();
  };
  const button = h("button", { type: "button", id, click }, `Show ${what}`);
  return { button, isOn: () => isOn };
}

/**
 * @param {Program[]} programs
 * @param {number} chosen
 * @param {number} side
 * @param {() => void} onChange
 */
function pane(programs, chosen, side, onChange) {
  const options = programs.map(({ label }, p) => h("option", { value: p, selected: p === chosen }, label));
  const group = (/** @type {string} */ label, /** @type {boolean} */ isOurs) => h("optgroup", { label }, options.filter((_, p) => programs[p].isOurs === isOurs));
  const isMixed = programs.some(({ isOurs }) => isOurs !== programs[0].isOurs);
  const choices = isMixed ? [group("Yours", false), group("Ours", true)] : options; // a project may be named 3b, too
  const pick = h("select", { id: ["pick-left", "pick-right"][side], "aria-label": ["First program", "Second program"][side], change: onChange }, choices);
  keep(["left", "right"][side], pick);
  const about = h("span", { class: "hint" });
  const said = h("p", { class: "difference" });
  const listing = h("div", { class: "listing" });
  const show = (/** @type {Program} */ program, /** @type {string} */ sentence, /** @type {HTMLElement[]|undefined} */ lines) => {
    about.replaceChildren(program.isOurs ? "ours " : "yours ", program.file ? h("code", {}, program.file) : "");
    const stale = program.newer?.length ? `The binary is older than ${list(program.newer, Infinity)}, so this may not be the code that ran. ` : "";
    said.textContent = lines ? (stale + sentence).trim() : (program.whyNoCode ?? "");
    listing.replaceChildren(...(lines ?? []));
  };
  return { options, chosen: () => options.findIndex(({ selected }) => selected), show, article: h("article", {}, h("div", {}, h("p", { class: "controls" }, pick, about), said), listing) };
}

/**
 * How the newer program differs from the older one, in a sentence; empty if there is nothing to say.
 *
 * @param {Program} older
 * @param {Program} newer
 * @param {Change[]|undefined} changes
 * @param {import("glomers/split").Row[]|null} rows
 */
function difference(older, newer, changes, rows) {
  if (older === newer) {
    return "";
  }
  const isWhole = Boolean(newer.lines?.at(-1)?.[1]); // a long listing ends with a note on what is left out
  if (isWhole && (changes ? changes.length === 0 : JSON.stringify(older.lines) === JSON.stringify(newer.lines))) {
    // The user's programs may differ in files that are not listed, such as those that a script starts.
    return `The source${older.isOurs ? "" : " shown here"} matches that of ${older.label}.${startedWith(newer)}`;
  }
  if (rows === null) {
    return "";
  }
  const isCode = (/** @type {Line|undefined} */ line) => line && !line[0] && line[1] > 0 && line[2].trim() !== "";
  const [gone, added] = [0, 1].map((age) => rows.filter((row) => row.isChanged && isCode(row.lines[age])).length);
  return `Compared with ${older.label}${isWhole ? "" : ", in the lines shown"}: ${count(added, "line")} of code added, ${gone} removed.${startedWith(newer)}`;
}

/** @param {Program} program */
function startedWith({ args }) {
  return args.length ? ` This program runs with ${args.join(" ")}.` : "";
}

/**
 * @param {Line|undefined} line missing if only the other pane has a line in this row
 * @param {string} tag
 */
function lineOf(line, tag) {
  if (line === undefined) {
    return h("div", { class: "filler" });
  }
  const [, number, text] = line;
  const indent = Math.min(text.length - text.trimStart().length, MOST_INDENT);
  return h(
    tag,
    { class: number ? "line" : "line file" },
    h("span", { class: "number", "aria-hidden": "true" }, number ? String(number) : ""),
    h("span", { class: "sign" }, { ins: "+", del: "−" }[tag] ?? ""),
    h("span", { class: "text", style: `--indent: ${indent + 4}ch` }, text),
  );
}
