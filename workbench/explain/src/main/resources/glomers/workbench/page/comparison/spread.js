// @ts-check
// How the runs of many seeds are spread: for each figure, a strip for each program, with a dot for each seed. SweepStrips.java writes the data.
import { h, tooltip } from "glomers/dom";
import { legendOf } from "glomers/chart";

/**
 * @typedef {{ text: string, number: number | null, isInfinite?: boolean }} Figure number is null if the figure is infinite or unknown
 * @typedef {{ seed: string, verdict: string, figure: Figure }} Dot
 * @typedef {{ median: Figure, dots: Dot[] }} Strip
 * @typedef {{ runs: number, valid: number, half: Strip, all: Strip, cost: Strip, bytes: Strip }} Sweep bytes is null if they were not counted
 * @typedef {(figure: Figure) => string} Position where a figure is on the axis, as CSS
 */

const { d3 } = /** @type {any} */ (globalThis);

/** Where the axis ends, in percent, if some runs have no number; and the middle of the area for those. */
const [AXIS_END, BEYOND] = [78, 94];

/** Multiples of these two numbers scatter the dots evenly, and in the same way each time. */
const SCATTER = [0.7549, 0.5698];

/** @type {(names: string[], sweeps: Sweep[], title: string) => HTMLElement} */
export function spread(names, sweeps, title) {
  const { runs, all, bytes } = sweeps[0];
  const some = `Each row shows ${all.dots.length} of ${runs} runs, including the extremes and the first failures. The medians use all runs.`;
  return h(
    "div",
    { id: "spread" },
    h("h3", {}, title),
    h("p", { class: "hint" }, "Each dot is one run. Hover over a dot to see its seed. ", all.dots.length < runs ? some : null),
    legendOf([["seed valid", "valid"], ["seed invalid", "invalid"], ["seed unknown", "unknown"], ["median", "median"]]),
    h(
      "div",
      { class: "strips" },
      chart("cost", "Messages between nodes per value", names, sweeps),
      bytes && chart("bytes", "Bytes between nodes per value", names, sweeps),
      chart("half", "Median delay, in ms", names, sweeps),
      chart("all", "Longest delay, in ms", names, sweeps),
    ),
  );
}

/** @type {(key: "half" | "all" | "cost" | "bytes", title: string, names: string[], sweeps: Sweep[]) => HTMLElement} */
function chart(key, title, names, sweeps) {
  const figures = sweeps.flatMap((sweep) => sweep[key].dots.map(({ figure }) => figure));
  const unplaced = figures.find(({ isInfinite }) => isInfinite) ?? figures.find(({ number }) => number === null);
  const beyond = unplaced ? [unplaced] : [];
  const scale = d3.scaleLinear([0, d3.max(figures.map(({ number }) => number)) || 1], [0, beyond.length > 0 ? AXIS_END : 100]);
  /** @type {Position} */
  const position = ({ number }) => `left: ${number === null ? BEYOND : scale(number)}%`;
  const ticks = [...scale.ticks(3).map((/** @type {number} */ number) => ({ text: String(number), number })), ...beyond];
  return h(
    "article",
    { id: `spread-${key}`, class: "block" },
    h("h4", {}, title),
    sweeps.map((sweep, p) => [
      h("p", { class: "seeds-label" }, names[p], key === "bytes" ? ` (median: ${sweep.bytes.median.text})` : null),
      h(
        "div",
        { class: "seeds", role: "img", "aria-label": `The runs of program "${names[p]}"` },
        ticks.map((tick) => h("span", { class: "tick", style: position(tick) })),
        sweep[key].dots.map((run, i) => dot(run, i, position)),
        h("span", { class: "median", style: position(sweep[key].median) }),
      ),
    ]),
    h("div", { class: "seeds-axis" }, ticks.map((tick) => h("span", { style: position(tick) }, tick.text))),
  );
}

/** @type {(run: Dot, i: number, position: Position) => HTMLElement} */
function dot({ seed, verdict, figure }, i, position) {
  const [down, across] = SCATTER.map((step) => (0.5 + i * step) % 1);
  const shift = figure.number === null ? (across - 0.5) * 14 : 0;
  /** @type {(event: Event) => void} */
  const show = (event) => tooltip.show(event, `seed ${seed}: ${figure.text}, ${verdict}`);
  const style = `${position(figure)}; top: ${15 + down * 70}%; margin-left: ${shift}%`;
  return h("span", { class: `seed ${verdict}`, "data-seed": seed, style, pointerenter: show, click: show, pointerleave: () => tooltip.hide() });
}
