// Chooses a stretch of time for the diagram: with buttons, as numbers, and with the pointer in a diagram to a scale of time.
import { h } from "glomers/dom";

/** The shortest stretch that can be shown, in microseconds. */
const SHORTEST = 1000;

/** A stretch within the run, not too short. */
export function within(run, [from, to]) {
  const length = Math.min(run.end, Math.max(SHORTEST, to - from));
  const begin = Math.max(0, Math.min(from, run.end - length));
  return [Math.round(begin), Math.round(begin + length)];
}

/** Sets the period. If the strip is in view, it stays in place, although the diagram above it changes its height. */
export function choosePeriod(selection, window) {
  const strip = document.querySelector(".strip");
  const before = strip?.getBoundingClientRect();
  selection.set({ window });
  if (before && before.bottom > 0 && before.top < innerHeight) {
    scrollBy(0, strip.getBoundingClientRect().top - before.top);
  }
}

/** Fields that show and set the period. */
export function periodFields(run, selection) {
  const [from, to] = ["from", "to"].map((name) => h("input", { id: `time-${name}`, type: "number", class: "short", min: 0, max: run.end / 1e6, step: "any" }));
  // If one end passes the other, that one moves to the edge of the run.
  const typed = ({ target }) => {
    const [begin, end] = [Number(from.value) * 1e6, Number(to.value) * 1e6 || run.end];
    choosePeriod(selection, within(run, begin < end ? [begin, end] : target === from ? [begin, run.end] : [0, end]));
  };
  [from, to].forEach((input) => input.addEventListener("change", typed));
  const show = () => {
    [from.value, to.value] = selection.window.map((time) => +(time / 1e6).toFixed(3));
  };
  selection.onChange(show);
  show();
  return [h("label", { for: "time-from" }, "Period ", from), h("label", { for: "time-to" }, "to ", to, " s")];
}

/** @param chosenIn returns what the diagram would show in a period */
export function windowControls(run, selection, chosenIn) {
  const set = (window) => selection.set({ window: within(run, window) });
  const scaled = (factor) => {
    const { messages, stretch } = factor < 1 ? chosenIn(selection.window) : { messages: [], stretch: selection.window };
    const [from, to] = stretch;
    // Zooming in keeps the middle message in sight.
    const half = ((to - from) / 2) * factor;
    const middle = messages.length > 0 ? Math.max(from + half, Math.min(to - half, run.messages.sent(messages[messages.length >> 1]))) : (from + to) / 2;
    set([middle - half, middle + half]);
  };
  const moved = (share) => {
    const [from, to] = selection.window;
    set([from + (to - from) * share, to + (to - from) * share]);
  };
  const fit = () => {
    const { messages } = chosenIn(chosenIn(selection.window).matching > 0 ? selection.window : [0, run.end]);
    if (messages.length > 0) {
      const times = messages.flatMap((i) => [run.messages.sent(i), Math.min(run.end, run.messages.arrived(i))]);
      const room = Math.max(SHORTEST, (Math.max(...times) - Math.min(...times)) * 0.05);
      set([Math.min(...times) - room, Math.max(...times) + room]);
    }
  };
  const button = (text, title, click) => h("button", { type: "button", title, "aria-label": text.length === 1 ? title : null, click }, text);
  return h(
    "span",
    { role: "group", "aria-label": "The period that the diagram shows" },
    button("+", "Zoom in", () => scaled(0.5)),
    button("−", "Zoom out", () => scaled(2)),
    button("↑", "Earlier", () => moved(-0.5)),
    button("↓", "Later", () => moved(0.5)),
    button("Fit", "Zoom to fit the messages", fit),
  );
}

/** Lets the pointer zoom and move a diagram to a scale of time. The wheel alone scrolls the page. */
export function zoomable(svg, run, scale, onWindow) {
  const [top, bottom] = scale.range();
  const whole = d3.scaleLinear([0, run.end], [top, bottom]);
  const [from, to] = scale.domain();
  const factor = run.end / Math.max(1, to - from);
  const start = d3.zoomIdentity.translate(0, top - factor * whole(from) ).scale(factor);
  const zoom = d3
    .zoom()
    .filter((event) => (event.type === "wheel" ? event.ctrlKey || event.metaKey : !event.button && (event.type !== "touchstart" || event.touches.length > 1)))
    .scaleExtent([1, Math.max(1, run.end / SHORTEST)])
    .on("zoom", (event) => {
      const { k, y } = event.transform;
      const shown = svg.selectChildren("g");
      // While it moves, the drawing is only stretched; at the end it is drawn anew.
      shown.attr("transform", `translate(0,${y - (k / factor) * start.y}) scale(1,${k / factor})`);
    })
    .on("end", (event) => {
      if (event.sourceEvent && (event.transform.k !== start.k || event.transform.y !== start.y)) {
        onWindow(within(run, event.transform.rescaleY(whole).domain()));
      }
    });
  svg.call(zoom).call(zoom.transform, start);
  svg.on("dblclick.zoom", null).style("touch-action", "pan-y");
}
