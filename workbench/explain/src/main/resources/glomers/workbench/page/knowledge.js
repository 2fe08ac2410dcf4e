// Who knows what when: for each node over time, how many values it lacks that another node has; or for one value, who has it.
import { tooltip } from "glomers/dom";
import { count, seconds } from "glomers/format";
import { heldText } from "glomers/words";
import { Chart } from "glomers/chart";

const ROW = 18;

/** How many shades tell how much a node lacks. */
const SHADES = 12;

export function knowledge(run, selection) {
  const { values, nodes } = run;
  const [has, anywhere] = values.columns.held ? countersAfterCrashes(run) : counters(run);
  const isUnknown = (time) => time > (run.followed ?? Infinity);
  const lacks = (n, time) => (isUnknown(time) ? 0 : anywhere(time) - has[n](time));
  // The page opens with a value, but this chart shows all values until the reader chooses one.
  let isChosen = false;
  // Once drawn, the chart stays for every period, so that the page does not jump.
  let hasLag = false;
  selection.onChange((names) => (isChosen ||= names.includes("value")));
  return new Chart(run, selection, {
    id: "knowledge",
    title: "Who knows what, and when",
    height: Math.max(2, nodes.length) * ROW,
    followsValue: true,
    label: () => "Chart of how far each node lags behind the others over time, measured in values.",
    draw(chart) {
      const y = d3.scaleBand(nodes, [0, nodes.length * ROW]).paddingInner(0.35);
      chart.y(y, (node) => node);
      // The rows cover the bands of faults, which stay visible between them: a band must not change the colour of a cell.
      chart.plot.append("g").selectAll("rect").data(nodes).join("rect").attr("class", "row-paper").attr("width", chart.width).attr("y", (node) => y(node)).attr("height", y.bandwidth());
      if (isChosen && values.has(selection.value)) {
        one(chart, y, run, selection.value);
        return;
      }
      const cells = Math.max(20, Math.min(240, Math.floor(chart.width / 3)));
      const [from, to] = selection.window;
      const step = (to - from) / cells;
      const data = nodes.map((node, n) => d3.range(cells).map((c) => lacks(n, from + (c + 1) * step)));
      const most = d3.max(data.flat()) ?? 0;
      const limits = (values.count < values.total ? ` This covers only ${values.count} of the ${values.total} values.` : "") + unknownText(run);
      hasLag ||= most > 0;
      if (!hasLag) {
        return nodes.length < 2 ? "" : `No node lagged behind the others for long enough to show in a chart.${limits}`;
      }
      shades(data, most).forEach((stretches, shade) => {
        const path = stretches.map(({ n, first, last }) => `M${(first * chart.width) / cells} ${y(nodes[n])}H${(last * chart.width) / cells}v${y.bandwidth()}H${(first * chart.width) / cells}Z`);
        chart.plot.append("path").attr("class", "lacks").attr("fill-opacity", 0.15 + (0.85 * (shade + 1)) / SHADES).attr("d", path.join(""));
      });
      listen(chart, y, nodes, (n, time) => [
        `${nodes[n]} at ${seconds(time)}`,
        isUnknown(time) ? "not known" : `has ${has[n](time)} of ${anywhere(time)} values`,
      ]);
      chart.note.textContent = `The stronger the colour, the more values a node lacks that others have. The largest lag shown is ${count(most, "value")}.${limits}`;
    },
  });
}

/** How many values each node has at a time, and how many any node has. */
function counters({ nodes, values }) {
  const all = values.columns.value;
  const times = nodes.map((node, n) => Float64Array.from(all, (value) => values.had(n, value)));
  const first = all.map((value, i) => d3.min(times, (ofNode) => ofNode[i]));
  return [times.map((ofNode) => counter(ofNode)), counter(first)];
}

/** The same if nodes also lose values, which takes longer to find out. */
function countersAfterCrashes({ nodes, values }) {
  const all = values.columns.value;
  const held = nodes.map((node, n) => all.map((value) => values.held(n, value)));
  const ofStretches = (stretches) => counter(...[0, 1].map((side) => stretches.map((stretch) => stretch[side])));
  return [held.map((ofNode) => ofStretches(ofNode.flat())), ofStretches(all.flatMap((value, i) => joined(held.flatMap((ofNode) => ofNode[i]))))];
}

/** Counts what has begun and not ended at a time. */
function counter(begins, ends = []) {
  const [begun, ended] = [begins, ends].map((times) => Float64Array.from(times).sort());
  return (time) => d3.bisectRight(begun, time) - d3.bisectRight(ended, time);
}

/** Stretches of time, as one where they overlap. */
function joined(stretches) {
  const all = [];
  for (const [from, until] of d3.sort(stretches, ([begin]) => begin)) {
    if (all.length > 0 && from <= all.at(-1)[1]) {
      all.at(-1)[1] = Math.max(all.at(-1)[1], until);
    } else {
      all.push([from, until]);
    }
  }
  return all;
}

/** The stretches of cells of each shade, so that a browser has few elements to draw. */
function shades(data, most) {
  const stretches = d3.range(SHADES).map(() => []);
  const shadeOf = (number) => (number > 0 ? Math.ceil((SHADES * number) / most) - 1 : -1);
  data.forEach((cells, n) => {
    for (let first = 0, last = 1; first < cells.length; first = last++) {
      const shade = shadeOf(cells[first]);
      while (last < cells.length && shadeOf(cells[last]) === shade) {
        last++;
      }
      stretches[shade]?.push({ n, first, last });
    }
  });
  return stretches;
}

/** Bars for as long as each node has the value. */
function one(chart, y, run, value) {
  const { values, nodes } = run;
  chart.plot
    .append("g")
    .selectAll("rect")
    .data(nodes.flatMap((node, n) => values.held(n, value).map(([from, until]) => ({ node, from, until: Math.min(until, run.end) }))))
    .join("rect")
    .attr("class", "has")
    .attr("x", ({ from }) => chart.x(from))
    .attr("width", ({ from, until }) => Math.max(0, chart.x(until) - chart.x(from)))
    .attr("y", ({ node }) => y(node))
    .attr("height", y.bandwidth());
  listen(chart, y, nodes, (n) => [values.had(n, value) === Infinity ? `No read from ${nodes[n]} showed value ${value}` : `${nodes[n]} had value ${value} starting at ${heldText(run, n, value)}`]);
  chart.note.textContent = `Each bar shows when a node is known to have had value ${value}.${unknownText(run)}`;
}

function unknownText({ followed }) {
  return followed === undefined ? "" : ` This page omits messages after ${seconds(followed)}, so later arrival times are unknown.`;
}

function listen(chart, y, nodes, describe) {
  chart.hover((event) => {
    const [px, py] = d3.pointer(event);
    const n = Math.floor(py / y.step());
    if (n >= 0 && n < nodes.length) {
      tooltip.show(event, ...describe(n, chart.x.invert(px)));
    }
  });
}
