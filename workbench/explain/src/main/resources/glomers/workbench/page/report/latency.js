// Two charts of latencies: of the clients' operations, and of values until they are in all reads.
import { tooltip } from "glomers/dom";
import { count, millis, seconds } from "glomers/format";
import { Chart, dots } from "glomers/chart";
import { FATES } from "glomers/run";

/** The legend's words for each kind of operation. */
const KINDS = { broadcast: "broadcast, ok", read: "read, ok", "failed-broadcast": "broadcast, not ok", "failed-read": "read, not ok" };

/** How long clients waited, by kind and outcome. */
export function operationLatency(run, selection) {
  const { operations } = run;
  const took = (i) => (operations.end(i) === Infinity ? run.end - operations.begin(i) : operations.end(i) - operations.begin(i));
  const most = d3.max(d3.range(operations.count), took) ?? 0;
  const present = new Set(d3.range(operations.count).map((i) => operations.kind(i)));
  return new Chart(run, selection, {
    id: "operation-latency",
    title: "How long clients waited for a reply",
    height: 130,
    legend: Object.entries(KINDS).filter(([kind]) => present.has(kind)),
    label: () => `Latency of ${count(operations.count, "operation")} over time. The maximum is ${millis(most)}.`,
    draw(chart) {
      const shown = d3.range(operations.count).filter((i) => isIn(operations.begin(i), selection.window));
      chart.note.textContent = operations.count < operations.total ? `Only the first ${operations.count} of ${operations.total} operations are shown.` : "";
      if (most === 0 && d3.range(operations.count).every((i) => operations.outcome(i) === "ok")) {
        return operations.count === 0 ? "There were no client operations." : operations.count < operations.total ? `Each of the first ${count(operations.count, "operation")} took 0 ms.` : "No client waited for a reply: every operation took 0 ms.";
      }
      const y = latencyScale(most, chart.height);
      chart.y(y, tickText);
      for (const kind of Object.keys(KINDS)) {
        dots(chart.plot, kind, shown.filter((i) => operations.kind(i) === kind).map((i) => [chart.x(operations.begin(i)), y(took(i))]));
      }
      nearest(chart, shown, (i) => [operations.begin(i), took(i)], y, (i) => [
        `${operations.isRead(i) ? "read" : `broadcast ${operations.value(i)}`}: ${run.nodes[operations.node(i)] ?? "the node"} ${operations.outcome(i) === "ok" ? "replied" : operations.outcome(i)}`,
        `started at ${seconds(operations.begin(i))}, took ${millis(took(i))}`,
      ]);
    },
  });
}

/** The legend's word for each fate that has a dot. */
const DELAYS = { stable: "no delay", stale: "delayed", missing: "missing at the end" };

/** The height of the row of missing values, above the axis of delays. */
const FOR_EVER = 22;

/** How long reads still lacked each value. */
export function stableLatency(run, selection) {
  const { columns } = run.values;
  const fate = (i) => FATES[columns.fate[i]];
  const rows = d3.range(run.values.count).filter((i) => columns.known[i] >= 0 && fate(i) in DELAYS);
  const micros = (i) => (fate(i) === "missing" ? Infinity : columns.latency[i] * 1000);
  const missing = rows.filter((i) => fate(i) === "missing").length;
  const most = Math.max(1000, d3.max(rows.map(micros).filter(Number.isFinite)) ?? 0, (run.results.targets?.["max-ms-under"] ?? 0) * 1000);
  // Maelstrom's quantiles leave out the missing values, so they would flatter such a run.
  const quantiles = (missing === 0 && run.results.workload["stable-latencies"]) || {};
  return new Chart(run, selection, {
    id: "stable-latency",
    title: "How long values were missing from reads",
    height: 130,
    legend: Object.entries(DELAYS).filter(([type]) => rows.some((i) => fate(i) === type)),
    label: () => `Delay of ${count(rows.length, "value")} over time. ${missing > 0 ? `Missing at the end: ${missing}.` : `No delay exceeds ${millis(most)}.`}`,
    draw(chart) {
      if (rows.every((i) => fate(i) === "stable")) {
        return rows.length > 0 ? "Every delay was under 1 ms." : "No delay was measured.";
      }
      const shown = rows.filter((i) => isIn(columns.known[i], selection.window));
      const scale = latencyScale(most, chart.height, missing > 0 ? FOR_EVER : 0);
      const y = (delay) => (delay === Infinity ? 2 * DOT : scale(delay));
      chart.y(scale, tickText);
      if (missing > 0) {
        chart.frame.append("text").attr("class", "time").attr("x", -6).attr("y", y(Infinity) + DOT).text("for ever");
      }
      const known = [["0.5", "median"], ["0.99", "99%"], ["1", "max"]].filter(([quantile]) => quantiles[quantile] !== undefined);
      const rules = d3.groups(known, ([quantile]) => quantiles[quantile]).map(([ms, alike]) => [ms, "quantile", `${alike.at(-1)[1]}: ${ms} ms`]);
      const { targets } = run.results;
      if (targets) {
        rules.push(...[["median", "median-ms-under"], ["max", "max-ms-under"]].map(([name, key]) => [targets[key], "target", `target: ${name} under ${targets[key]} ms`]));
      }
      chart.rules(rules.map(([ms, type, text]) => [y(ms * 1000), type, text]));
      for (const type of Object.keys(DELAYS)) {
        dots(chart.plot, type, shown.filter((i) => fate(i) === type).map((i) => [chart.x(columns.known[i]), y(micros(i))]));
      }
      nearest(
        chart,
        shown,
        (i) => [columns.known[i], micros(i)],
        y,
        (i) => [`value ${columns.value[i]}: ${fate(i) === "stale" ? `delay ${columns.latency[i]} ms` : DELAYS[fate(i)]}`, `first acknowledged or read at ${seconds(columns.known[i])}`],
        (i) => selection.follow(columns.value[i]),
      );
    },
  });
}

/** The room that a dot needs besides its middle. */
const DOT = 3;

/** From 0, and with room for both 1 ms and 5 s. */
function latencyScale(most, height, above = 0) {
  const top = Math.max(1000, most);
  const scale = d3.scaleSymlog().constant(1000).domain([0, top]).range([height - DOT, 2 * DOT + above]);
  const hasRoom = (micros) => micros === 0 || scale(0) - scale(micros) > 12;
  scale.ticks = () => [0, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8].filter((micros) => micros <= top && hasRoom(micros));
  return scale;
}

function tickText(micros) {
  return micros >= 1e6 ? `${micros / 1e6} s` : millis(micros);
}

function isIn(time, [from, to]) {
  return from <= time && time <= to;
}

/** Shows the mark that is nearest to the pointer, and chooses it when it is clicked. */
function nearest(chart, shown, at, y, describe, choose = () => {}) {
  const tree = d3.quadtree(shown, (i) => chart.x(at(i)[0]), (i) => y(at(i)[1]));
  const find = (event) => tree.find(...d3.pointer(event, chart.plot.node()), 24);
  chart
    .hover((event) => {
      const i = find(event);
      if (i === undefined) {
        tooltip.hide();
      } else {
        tooltip.show(event, ...describe(i));
      }
    })
    .on("click", (event) => {
      const i = find(event);
      if (i !== undefined) {
        choose(i);
      }
    });
}
