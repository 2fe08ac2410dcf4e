// Draws the page beside the editor: how far a program climbs, and why no further. It draws anew only what has changed, so the reader's place stays. Its
// data are one JSON object; ClimbPage.java writes it:
//
//   format     the version of this format: 1
//   name       the program; challenge is the one that it climbs to
//   climbs     how many climbs there were
//   climbing   how many steps have passed in the next climb, which is under way; missing if there is none
//   abandoned  true if learn has stopped during that climb
//   steps      what `learn --json` prints of each step
//   broken     why there was no climb: the lines of the compiler; missing if there was one
//   task       what the step that did not pass asks for; edit is the file to edit; missing if no step failed
//   optional   why Maelstrom would not notice the failure; missing if it would, or if that says nothing about this challenge
//   got        what happened, without the quoted lines that `source` shows
//   source     lines of the program that the failure names: {file, lines}; a line is {number, text, isNamed}
//   run        the failing run, in the format of run.js
//   trace      in the format of trace.js, for a failure of one node that has no run
//   costs      what the program costs beside the workbook's: {settings, rows, notes}; the first row is the head
//   successor  the project that learn has gone on to: {name, address}; missing if it has not
//   next       commands to go on with, when all steps pass
// @ts-check
import { commandLine, h, prose, section } from "glomers/dom";
import { excerpts, failure, hints, repeat, smallest, stopped, toldOf, words } from "glomers/failure";
import { follow } from "glomers/follow";
import { count } from "glomers/format";
import { inside } from "glomers/trace";

/**
 * @typedef {{id: string, sentence: string, status: "passes"|"skipped"|"fails"|"unknown"|"not reached", remarks?: string[], why?: string, due?: string,
 *     came?: string, counterexample?: string[], command?: string, page?: string, hints?: string[]}} Step
 * @typedef {{file: string, lines: {number: number, text: string, isNamed: boolean}[]}} Excerpt
 * @typedef {{name: string, address: string}} Successor
 * @typedef {{message: string, command: string}} Remark
 * @typedef {{settings: string, rows: string[][], notes: string[]}} Costs
 * @typedef {{name: string, challenge: string, climbs: number, climbing?: number, abandoned?: boolean, steps: Step[], broken?: string[], task?: string, edit?: string, optional?: string, got?: string, source?: Excerpt[],
 *     run?: object, trace?: import("glomers/trace").Trace, costs?: Costs, next?: string[], remark?: Remark, successor?: Successor}} Climb
 * @typedef {(HTMLElement|null)[]} Elements
 */

/**
 * The pieces of the page, from top to bottom. Each is drawn from some of the data, and anew when those have changed.
 *
 * @type {[(climb: Climb) => unknown[], (...data: any[]) => Elements][]}
 */
const PIECES = [
  [({ name, challenge, steps, broken, climbing, abandoned }) => [name, challenge, steps.map(({ status }) => status), broken !== undefined, abandoned ? "Stopped" : climbing !== undefined && "Testing"], heading],
  [(climb) => [climb.climbs, climb.climbing, climb.successor, climb.abandoned, hasResult(climb)], state],
  [({ steps }) => [steps.map(({ id, sentence, status, remarks }) => ({ id, sentence, status, remarks }))], ladder],
  [({ broken }) => [broken], compiler],
  [(climb) => [stopped(climb)?.sentence, toldOf(climb)], failure],
  [({ source }) => [source], excerpts],
  [({ run, trace }) => [trace ? { nodes: [...new Set(trace.events.map((event) => event[0]))], trace } : run], inside],
  [(climb) => [stopped(climb)?.id, stopped(climb)?.hints], hints],
  [({ run }) => [run], smallest],
  [(climb) => [stopped(climb)?.counterexample, climb.run !== undefined], words],
  [(climb) => [stopped(climb)?.command, stopped(climb)?.page], repeat],
  [({ remark }) => [remark], beyond],
  [({ costs }) => [costs], costTable],
  [({ next }) => [next], after],
];

const places = PIECES.map(() => h("div", { class: "piece" }));
/** @type {string[]} */
const drawn = [];
document.getElementById("page")?.append(...places);

/** @type {Climb | undefined} */
let result;

const hasResult = (/** @type {Climb} */ { broken, steps }) => broken !== undefined || steps[0].status !== "not reached";

/** A process that has just started has no result, so during its first climb, the page keeps the one that it shows. @param {Climb} news */
function show(news) {
  result = hasResult(news) || news.climbing === undefined ? news : (result ?? news);
  const climb = { ...result, climbing: news.climbing, abandoned: news.abandoned };
  PIECES.forEach(([choose, draw], i) => {
    const data = choose(climb);
    const text = JSON.stringify(data);
    if (text !== drawn[i]) {
      drawn[i] = text;
      places[i].replaceChildren(...draw(...data).filter((element) => element !== null));
    }
  });
  places.slice(2).forEach((place) => place.classList.toggle("outdated", climb.climbing !== undefined));
  document.documentElement.dataset.ready = "true";
}

show(JSON.parse(document.getElementById("data")?.textContent ?? ""));
follow((climb) => show(/** @type {Climb} */ (climb)));

/**
 * @param {string} name
 * @param {string} challenge
 * @param {Step["status"][]} statuses
 * @param {boolean} isBroken
 * @param {string|false} unfinished the word that replaces an outdated verdict
 */
function heading(name, challenge, statuses, isBroken, unfinished) {
  const passed = statuses.filter((status) => status === "passes").length;
  const skipped = statuses.filter((status) => status === "skipped").length;
  const next = passed + skipped + 1;
  const [type, word] = isBroken
    ? ["invalid", "Does not run"]
    : next > statuses.length
      ? ["valid", skipped > 0 ? "All steps pass or are skipped" : "All steps pass"]
      : statuses.includes("fails")
        ? ["invalid", `Step ${next} fails`]
        : ["unknown", statuses.includes("unknown") ? `Step ${next} is undecided` : "Starting an attempt"];
  return [
    h(
      "header",
      { id: "climb" },
      h("h1", { class: `verdict ${unfinished ? "" : type}` }, h("span", { class: "badge" }, unfinished || word), h("span", {}, `${name}: ${unfinished ? "" : `${passed} of ${statuses.length} steps passed for `}challenge ${challenge}`)),
      h("progress", { max: statuses.length, value: unfinished ? 0 : passed, "aria-label": "steps that pass" }),
    ),
  ];
}

/**
 * @param {number} climbs
 * @param {number} [climbing]
 * @param {Successor} [successor]
 * @param {boolean} [isAbandoned]
 * @param {boolean} [isOutdated]
 */
function state(climbs, climbing, successor, isAbandoned, isOutdated) {
  if (successor !== undefined) {
    return [h("p", { class: "climbs", role: "status" }, "You have gone on to ", h("a", { href: successor.address }, successor.name), ", which has its own page.")];
  }
  const next = isAbandoned ? `"glomers learn" has stopped during attempt ${climbs + 1}.` : `Attempt ${climbs + 1} is running${climbing ? `: ${count(climbing, "step")} passed so far` : ""}.`;
  const text = climbing === undefined ? `Attempt ${climbs}. This page updates itself while "glomers learn" is running.` : `${next}${isOutdated ? ` The result below is from attempt ${climbs}.` : ""}`;
  return [h("p", { class: "hint climbs", role: "status" }, text)];
}

/** @param {Step[]} steps */
function ladder(steps) {
  const remarks = steps.flatMap((step) => step.remarks ?? []);
  return [
    h("ol", { class: "ladder" }, steps.map(({ id, sentence, status }) => h("li", { class: status.replace(" ", "-"), "data-step": id }, sentence))),
    remarks.length > 0 ? h("dl", { class: "lines told remarks" }, remarks.map((text) => h("div", {}, h("dt", {}, "remark"), h("dd", { class: "said" }, prose(text))))) : null,
  ];
}

/** @param {string[]} [lines] */
function compiler(lines) {
  return [lines ? section("compiler", lines[0].replace(/:$/, ""), h("pre", {}, lines.slice(1).join("\n"))) : null];
}

/** @param {Remark} [remark] */
function beyond(remark) {
  return [remark ? section("beyond", "Remark", [h("p", { class: "said" }, prose(remark.message)), commandLine(remark.command)]) : null];
}

/** @param {Costs} [costs] */
function costTable(costs) {
  if (!costs) {
    return [];
  }
  const [head, ...rows] = costs.rows;
  return [
    section(
      "costs",
      "What it costs",
      h("p", { class: "hint" }, costs.settings),
      h(
        "table",
        { class: "frontier" },
        h("thead", {}, h("tr", {}, head.map((name) => h("th", { scope: "col" }, name)))),
        h("tbody", {}, rows.map(([whose, ...cells]) => h("tr", {}, h("th", { scope: "row" }, whose), cells.map((cell) => h("td", {}, cell))))),
      ),
      costs.notes.map((note) => h("p", { class: "hint" }, note)),
    ),
  ];
}

/** @param {string[]} [commands] */
function after(commands = []) {
  return [commands.length > 0 ? section("next", "What comes next", commands.map((command) => commandLine(command))) : null];
}
