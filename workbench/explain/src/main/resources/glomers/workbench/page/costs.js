// What each program costs in each scenario: a row a kind of cost, a bar a program. All bars of a row have one scale.
import { h, section } from "glomers/dom";
import { list, scenarioName } from "glomers/format";
import { legendOf } from "glomers/chart";

const one = d3.format(",.1f");
const whole = d3.format(",d");
const KINDS = [
  ["first", "first attempts"],
  ["retry", "repeats"],
  ["reply", "replies"],
];

/** The kinds of costs: a name, any unit, the number of a run (null if it has none, Infinity for without end), its text, the text for none, and the target. */
export const COSTS = [
  { id: "msgs-per-op", name: "Messages per operation", of: (run) => run.results.net.servers["msgs-per-op"] ?? null, text: one, target: "msgs-per-op-under" },
  { id: "msgs-per-value", name: "Messages per value", of: perValue, text: one, parts: true },
  { id: "half", name: "Median delay", unit: "ms", of: (run) => latency(run, "0.5"), text: whole, target: "median-ms-under" },
  { id: "all", name: "Longest delay", unit: "ms", of: (run) => latency(run, "1"), text: whole, target: "max-ms-under", none: (run) => (hasMissing(run) ? "for ever" : "-") },
  { id: "retries", name: "Retries", of: (run) => run.retries, text: (retries, run) => whole(retries) + (run["retries-complete?"] ? "" : "+") },
  { id: "quiet", name: "Time to quiet", unit: "ms", of: quiet, text: (ms) => (ms === Infinity ? "never" : whole(ms)) },
];

function perValue(run) {
  const values = run.results.workload["attempt-count"];
  return values ? run.results.net.servers["send-count"] / values : null;
}

function hasMissing(run) {
  return run.completed && run.results["missing-count"] > 0;
}

function latency(run, quantile) {
  return !run.completed || hasMissing(run) ? null : (run.results.workload["stable-latencies"]?.[quantile] ?? null);
}

function quiet(run) {
  const { quiet } = run.results;
  return quiet["valid?"] === true ? quiet["quiet-after-ms"] : quiet["valid?"] === false ? Infinity : null;
}

/** The id of a scenario's block. */
export function blockId(scenario) {
  return `scenario-${scenario.name.replace(/[^\w]/g, "-")}`;
}

/** Whether a scenario has a cost to show, or a failure to explain. */
export function hasBlock(scenario) {
  return costsOf(scenario).some((cost) => !isNothing(cost, scenario.runs)) || scenario.runs.flatMap(whys).length > 0;
}

/** The costs that a scenario's single run shows. If many seeds ran, spread.js shows the messages and delays, but not the figure for the messages' target. */
function costsOf({ isSwept, targets }) {
  return COSTS.filter(({ id }) => !isSwept || ["retries", "quiet"].includes(id) || (targets && id === "msgs-per-op"));
}

/** Returns the section, or null if no scenario has a block. */
export function costs({ programs, scenarios }) {
  if (!scenarios.some(hasBlock)) {
    return null;
  }
  return section(
    "costs",
    "What it costs",
    h(
      "p",
      { class: "hint" },
      "All bars in a row use the same scale. Only messages between nodes are counted. ",
      "Delay (stable latency) is how long an acknowledged value was still missing from reads. ",
      '"Time to quiet" is how long nodes kept sending each other messages after the workload and faults ended.',
    ),
    legendOf([...KINDS, ["goal", "the challenge's target"]]),
    h("div", { class: "blocks" }, scenarios.filter(hasBlock).map((scenario) => block(scenario, programs))),
  );
}

function block(scenario, programs) {
  const { runs } = scenario;
  return h(
    "article",
    { id: blockId(scenario), class: "block" },
    h("h3", {}, scenarioName(scenario, "Challenge") + (scenario.heading && scenario.targets ? `, with the targets of ${scenario.targets.challenge}` : "")),
    h("p", { class: "hint" }, `${scenario.settings}, seed ${scenario.seed}`),
    h("ul", { class: "whys" }, runs.flatMap(whys)),
    scenario.isSwept
      ? h("p", {}, "For the messages and delays, see ", h("a", { href: "#spread" }, "the runs with many seeds"), ".")
      : h("p", { class: "most" }, costliest(scenario)),
    chart(scenario, programs),
    h("p", { class: "note nothing" }, nothing(scenario)),
  );
}

function chart(scenario, programs) {
  const some = costsOf(scenario).filter((cost) => !isNothing(cost, scenario.runs));
  return some.length === 0
    ? null
    : h(
        "div",
        { class: "wide", tabindex: 0, role: "region", "aria-label": `Costs in ${scenarioName(scenario)}` },
        h(
          "table",
          { class: "costs" },
          h("thead", {}, h("tr", {}, programs.map(({ label }) => h("th", { scope: "col" }, label)))),
          some.map((cost) => rows(cost, scenario)),
        ),
      );
}

/** Whether a cost is 0 for all programs. */
function isNothing(cost, runs) {
  return runs.every((run) => cost.of(run) === 0);
}

function nothing(scenario) {
  const names = costsOf(scenario).filter((cost) => isNothing(cost, scenario.runs)).map((cost) => cost.name.toLowerCase());
  return names.length === 0 ? "" : `Costs that are zero for every program are not shown: ${names.join(", ")}.`;
}

/** Why a verdict is not valid, and which targets were missed. */
function whys(run) {
  const texts = [run.why === "" ? null : run.why, run.completed && run.results.targets && run.results.targets["met?"] !== true && !hasMissing(run) ? `targets ${run.results.targets.status}: ${run.results.targets.reasons.join("; ")}` : null];
  return texts.filter((text) => text !== null).map((text) => h("li", { class: "said" }, h("strong", {}, `${run.node}: `), text));
}

/** Which program sends most messages a value, how many times as many as the next, and of which kinds they are. */
export function costliest({ runs, nodes }) {
  const sorted = runs.filter((run) => perValue(run) > 0).sort((a, b) => perValue(b) - perValue(a));
  const [most, next] = sorted;
  if (most === undefined) {
    return "No values are sent between nodes.";
  }
  const tied = sorted.filter((run) => one(perValue(run)) === one(perValue(most)));
  if (tied.length > 1) {
    const names = list(tied.map(({ node }) => `"${node}"`));
    return `The programs ${names} each send ${one(perValue(most))} messages per value${tied.length < runs.length ? ", more than any other" : ""}.`;
  }
  const each = (kind) => most.messages[kind] / most.results.workload["attempt-count"];
  const enough = nodes - 1;
  const made = [
    each("first") > 0 ? `${one(each("first"))} are first attempts (${enough} would be enough to reach every node)` : null,
    each("retry") > 0 ? `${one(each("retry"))} are repeats` : null,
    each("reply") > 0 ? `${one(each("reply"))} are replies` : null,
  ].filter((text) => text !== null);
  const times = next === undefined || one(perValue(most) / perValue(next)) === "1.0" ? "" : `, ${one(perValue(most) / perValue(next))} times as many as "${next.node}"`;
  return `The program "${most.node}" sends the most messages: ${one(perValue(most))} per value${times}. Of these, ${list(made)}.`;
}

function rows(cost, { runs, targets }) {
  const numbers = runs.map(cost.of);
  const target = targets && cost.target ? targets[cost.target] : null;
  const most = Math.max(1e-9, ...numbers.filter((number) => number !== null && number < Infinity), (target ?? 0) * 1.05);
  return h(
    "tbody",
    { "data-cost": cost.id },
    h("tr", {}, h("th", { scope: "rowgroup", colspan: runs.length, class: "cost" }, h("span", {}, cost.name + (cost.unit ? `, ${cost.unit}` : "") + (target === null ? "" : ` (target: under ${target})`)))),
    h(
      "tr",
      {},
      runs.map((run, r) =>
        h(
          "td",
          {},
          h("span", { class: "number" }, numbers[r] === null ? (cost.none?.(run) ?? "-") : cost.text(numbers[r], run)),
          h("div", { class: "bar", "aria-hidden": "true" }, filling(cost, run, numbers[r], most), target === null ? null : mark(target / most)),
        ),
      ),
    ),
  );
}

function filling(cost, run, number, most) {
  if (number === null) {
    return [];
  }
  if (!cost.parts) {
    return [fill(number === Infinity ? "whole endless" : "whole", Math.min(1, number / most))];
  }
  const sum = d3.sum(KINDS, ([kind]) => run.messages[kind]);
  return KINDS.map(([kind]) => fill(kind, sum === 0 ? 0 : ((run.messages[kind] / sum) * number) / most));
}

function fill(type, share) {
  return h("span", { class: `fill ${type}`, style: `width: ${share * 100}%` });
}

function mark(share) {
  return h("span", { class: "goal", style: `left: ${share * 100}%` });
}
