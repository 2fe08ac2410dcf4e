// Who knows what: how many values each node lacks over time. A value counts once it was acknowledged or read.
import { tooltip } from "glomers/dom";
import { count, list, seconds } from "glomers/format";
import { Chart } from "glomers/chart";

const ROW = 20;

/** How many shades tell how much a node lacks. */
const SHADES = 12;

export function knowledge(run, selection) {
  const { values, nodes, followed = Infinity } = run;
  const known = d3.range(values.count).filter((i) => values.columns.known[i] >= 0);
  const due = counter(known.map((i) => values.columns.known[i]));
  const has = nodes.map((node, n) => holdings(values, n, known));
  const lacks = (n, time) => due(time) - has[n](time);
  // If messages don't show how values spread, nothing is known about a node that was not read.
  const knownUntil = (n) => (run.messages?.columns.unseen && values.columns.unread.includes(n) ? -1 : followed);
  // Once drawn, the chart stays for every period, so that the page does not jump.
  let hasLag = false;
  return new Chart(run, selection, {
    id: "knowledge",
    title: "Who knows what, and when",
    height: nodes.length * ROW,
    label: () => "Chart of how many values each node lacks over time.",
    draw(chart) {
      const y = d3.scaleBand(nodes, [0, nodes.length * ROW]).paddingInner(0.25);
      chart.y(y, (node) => node);
      const [from, to] = selection.window;
      // The rows cover the bands of faults, which stay visible between them: a band must not change the colour of a cell.
      const rows = (type, begin) => chart.plot.append("g").selectAll("rect").data(nodes).join("rect").attr("class", type).attr("x", begin).attr("width", chart.width).attr("y", y).attr("height", y.bandwidth());
      rows("row-paper", 0);
      rows("not-known", (node, n) => Math.max(0, chart.x(Math.min(to, knownUntil(n)))));
      const cells = Math.max(20, Math.min(240, Math.floor(chart.width / 3)));
      const times = d3.range(cells).map((c) => from + ((c + 1) * (to - from)) / cells);
      const data = nodes.map((node, n) => times.map((time) => (time > knownUntil(n) ? 0 : lacks(n, time))));
      const most = d3.max(data.flat());
      const limits = (values.count < values.total ? ` This covers only ${values.count} of the ${values.total} values.` : "") + unknownText(run);
      hasLag ||= most > 0 || followed < to;
      if (!hasLag) {
        return nodes.length < 2 ? "" : `No node lacked a value for long enough to show in a chart.${limits}`;
      }
      shades(data, most).forEach((stretches, shade) => {
        const path = stretches.map(({ n, first, last }) => `M${(first * chart.width) / cells} ${y(nodes[n])}H${(last * chart.width) / cells}v${y.bandwidth()}H${(first * chart.width) / cells}Z`);
        chart.plot.append("path").attr("class", "lacks").attr("fill-opacity", 0.15 + (0.85 * (shade + 1)) / SHADES).attr("d", path.join(""));
      });
      const lacking = d3.range(nodes.length).filter((n) => data[n].at(-1) > 0);
      const labels = chart.plot.append("g").selectAll("text").data(lacking).join("text").attr("class", "rule-text lacking");
      labels.attr("x", chart.width - 4).attr("y", (n) => y(nodes[n]) + y.bandwidth() - 3).text((n) => `lacks ${data[n].at(-1)}`);
      chart.hover((event) => {
        const [px, py] = d3.pointer(event);
        const [n, time] = [Math.floor(py / y.step()), chart.x.invert(px)];
        if (n in nodes) {
          tooltip.show(event, `${nodes[n]} at ${seconds(time)}`, time > knownUntil(n) ? "not known" : `lacks ${lacks(n, time)} of ${count(due(time), "value")}`);
        }
      });
      chart.note.textContent = `The stronger the colour, the more values a node lacks, of those that were acknowledged or read by then. The strongest stands for ${count(most, "value")}.${limits}`;
    },
  });
}

/** Counts the values that a node has at a time. A value counts from the moment at which a client knows of it. */
function holdings(values, n, indices) {
  const { value, known } = values.columns;
  const held = indices.flatMap((i) => values.held(n, value[i]).map((times) => times.map((time) => Math.max(time, known[i]))));
  return counter(held.map(([from]) => from), held.map(([, until]) => until));
}

/** Counts what has begun and not ended at a time. */
function counter(begins, ends = []) {
  const [begun, ended] = [begins, ends].map((times) => Float64Array.from(times).sort());
  return (time) => d3.bisectRight(begun, time) - d3.bisectRight(ended, time);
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

function unknownText({ followed, nodes, values }) {
  const unread = values.columns.unread.map((n) => nodes[n]);
  const omitted = followed === undefined ? "" : ` This page omits messages after ${seconds(followed)}, so later arrival times are unknown, and the rows are grey.`;
  return omitted + (unread.length > 0 ? ` There is no final read for ${list(unread)}.` : "");
}
