// What each program costs: a table for each scenario, and the spread over many seeds.
import { h, section } from "glomers/dom";
import { count, scenarioName } from "glomers/format";
import { spread } from "glomers/spread";

const one = d3.format(".1f");

/** The kinds of costs: a name, the figure of a run (null if it has none), its text, its target, and its key in a sweep. */
const COSTS = [
  { id: "msgs-per-op", name: "messages per operation", of: (run) => run.results.net.servers["msgs-per-op"] ?? null, text: one, target: "msgs-per-op-under" },
  { id: "msgs-per-value", name: "messages per value", of: perValue, text: one, swept: "cost" },
  { id: "half", name: "median delay, ms", of: (run) => latency(run, "0.5"), text: String, target: "median-ms-under", swept: "half" },
  { id: "all", name: "longest delay, ms", of: (run) => latency(run, "1"), text: String, target: "max-ms-under", swept: "all" },
  { id: "retries", name: "retries", of: (run) => run.retries, text: (retries, run) => retries + (run["retries-complete?"] ? "" : "+") },
  { id: "quiet", name: "ms to quiet", of: quiet, text: (ms) => (ms === Infinity ? "never" : String(ms)) },
];

function perValue(run) {
  const values = run.results.workload["attempt-count"];
  return values ? run.results.net.servers["send-count"] / values : null;
}

function latency({ completed, results }, quantile) {
  return !completed ? null : results["missing-count"] > 0 ? "for ever" : (results.workload["stable-latencies"]?.[quantile] ?? null);
}

function quiet(run) {
  const { quiet } = run.results;
  return quiet["valid?"] === true ? quiet["quiet-after-ms"] : quiet["valid?"] === false ? Infinity : null;
}

/** Returns the section, or null if nothing has a cost. */
export function costs({ programs, scenarios, sweeps, aimsAtTargets }) {
  const costly = scenarios.filter(({ runs, isSwept }) => isSwept || COSTS.some((cost) => runs.some((run) => cost.of(run) !== 0)));
  if (costly.length === 0) {
    return null;
  }
  const names = programs.map(({ label }) => label);
  const swept = scenarios.find(({ isSwept }) => isSwept);
  return section(
    "costs",
    "What each design costs",
    h(
      "p",
      { class: "hint" },
      "Only messages between nodes are counted. Delay is how long an acknowledged value was still missing from reads. ",
      '"ms to quiet" is how long nodes kept sending after the workload and faults ended. That column and "retries" are left out if they are all zero.',
    ),
    h("div", { class: "blocks" }, costly.map((scenario) => block(scenario, names, sweeps, aimsAtTargets || scenarios.length === 1 ? scenario.targets : null))),
    swept ? spread(names, sweeps, `${scenarioName(swept, "Challenge")}, seed by seed`) : null,
  );
}

function block(scenario, names, sweeps, targets) {
  const { runs, isSwept, seed } = scenario;
  // One seed's messages and delays would contradict the medians, so a swept scenario shows only the medians.
  const medians = COSTS.filter((cost) => isSwept && cost.swept).map((cost) => ({ ...cost, cell: (p) => sweeps[p][cost.swept].median.text }));
  const isTelling = (cost) => (cost.id === "msgs-per-op" ? targets : cost.swept ? !isSwept : runs.some((run) => cost.of(run) !== 0));
  const single = COSTS.filter(isTelling).map((cost) => ({ ...cost, cell: (p) => textOf(cost, runs[p]) }));
  const [fewest, most] = d3.extent(sweeps ?? [], (sweep) => sweep.runs);
  const groups = [[`median of ${fewest < most ? "up to " : ""}${count(most, "seed")}`, medians], [`seed ${seed}`, single]].filter(([, some]) => some.length > 0);
  const columns = [...medians, ...single];
  const row = (name, cell) => h("tr", {}, h("th", { scope: "row" }, name), columns.map(cell));
  const table = h(
    "table",
    { class: "costs" },
    h(
      "thead",
      {},
      isSwept ? h("tr", {}, h("td"), groups.map(([name, some]) => h("th", { scope: "colgroup", colspan: some.length }, name))) : null,
      h("tr", {}, h("td"), columns.map(({ name }) => h("th", { scope: "col" }, name))),
    ),
    h("tbody", {}, names.map((name, p) => row(name, ({ id, cell }) => h("td", { "data-cost": id }, cell(p))))),
    targets ? h("tfoot", {}, row(`targets of ${targets.challenge}`, ({ target }) => h("td", {}, target ? `under ${targets[target]}` : ""))) : null,
  );
  return h(
    "article",
    { id: `scenario-${scenario.name.replace(/[^\w]/g, "-")}`, class: "block" },
    h("h3", {}, scenarioName(scenario, "Challenge")),
    h("p", { class: "hint" }, scenario.settings + (isSwept ? "" : `, seed ${seed}`)),
    h("div", { class: "wide", tabindex: 0, role: "region", "aria-label": `Costs in ${scenarioName(scenario)}` }, table),
  );
}

function textOf(cost, run) {
  return cost.of(run) === null ? "-" : cost.text(cost.of(run), run);
}
