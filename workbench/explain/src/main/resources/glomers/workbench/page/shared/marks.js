// The marks of a space-time diagram: arrows, crosses, operations, bands. Each is drawn in a place that its caller decides.
import { colour } from "glomers/bands";
import { faultLines, messageLines, operationText } from "glomers/words";
import { tooltip } from "glomers/dom";
import { soon } from "glomers/parts";

/** A message that did not arrive ends just short of its receiver's lane: by so many lanes, but at most by so many pixels. */
const SHORT = { lanes: 0.28, pixels: 22 };
const SVG = "http://www.w3.org/2000/svg";
const HEAD = 7;
/** How far arrows sag, in pixels: those of lost messages, and those that would cover another one from the same place. */
const SAG = 9;

/** So many messages are drawn at once: more than a screen shows one step each. The others follow after the next frame. */
const FIRST = 100;

/** If they begin within so many pixels, they are drawn finer. */
const DENSE = 400;

const OPERATIONS = { broadcast: d3.symbolTriangle, with: d3.symbolCircle, without: d3.symbolCircle, read: d3.symbolSquare };

/** What the marks mean, for a legend. */
export const LEGEND = [
  ["arrow-key", "a message"],
  ["arrow-key reply", "a reply"],
  ["cross-key", "✗ where a message was lost"],
  ["mark-key broadcast", "▲ a client broadcasts"],
  ["mark-key with", "● a read with the value"],
  ["mark-key without", "○ a read without the value"],
  ["had-key", "has the value"],
];

/** Messages as arrows. One of them can have the keyboard's focus; the arrow keys move it. */
export function arrows(group, run, { messages, value }, toScale, place) {
  const m = run.messages;
  const fate = (i) => (m.isDelivered(i) ? "delivered" : m.lostBy(i) === null ? "in-flight" : "lost");
  const directions = new Map(); // how many arrows were drawn from a place in a direction
  const draw = (i, at) => {
    const { x1, y1, x2, y2 } = place(i);
    const lanes = Math.abs(m.dest(i) - m.src(i)) || 1;
    const x = fate(i) === "delivered" ? x2 : x2 - Math.sign(x2 - x1) * Math.min(SHORT.pixels, (SHORT.lanes * Math.abs(x2 - x1)) / lanes);
    const isLost = fate(i) === "lost";
    const direction = [x1, y1, Math.sign(x2 - x1), isLost || Math.round((100 * (y2 - y1)) / Math.abs(x2 - x1))].join();
    const before = directions.get(direction) ?? 0;
    directions.set(direction, before + 1);
    const sag = SAG * (isLost ? Math.min(lanes, 2) + (before % 3) : before % 4);
    const [middle, low] = [(x1 + x) / 2, (y1 + y2) / 2 + 2 * sag];
    const line = (type) => (sag === 0 ? make("line", { class: type, x1, y1, x2: x, y2 }) : make("path", { class: type, d: `M${x1} ${y1}Q${middle} ${low} ${x} ${y2}` }));
    const label = messageLines(run, i).join("; ");
    return make("g", { class: `message ${fate(i)} ${m.isReply(i) ? "reply" : value === null || m.values(i).includes(value) ? "" : "other"}`, "data-message": m.id(i), tabindex: at === 0 ? 0 : -1, role: "img", "aria-label": label }, [
      line("reach"),
      line("arrow"),
      ENDS[fate(i)](x, y2, Math.atan2(y2 - low, x - middle)),
    ]);
  };
  group.classed("dense", messages.length > FIRST && place(messages[FIRST]).y1 < DENSE);
  // To scale, all messages are in sight, so a frame with only the first would show silence.
  const all = (toScale ? messages : messages.slice(0, FIRST)).map(draw);
  group.node().append(...all);
  if (messages.length > all.length) {
    soon(() => {
      all.push(...messages.slice(FIRST).map((i) => draw(i, FIRST)));
      group.node().append(...all.slice(FIRST));
    });
  }
  listen(group.node(), all, (message) => messageLines(run, messages[all.indexOf(message)]));
}

/** What an arrow ends with. */
const ENDS = {
  delivered: (x, y, angle) => make("path", { class: "head", d: `M0 0L${-HEAD} ${-HEAD / 2}V${HEAD / 2}Z`, transform: `translate(${x},${y}) rotate(${(angle * 180) / Math.PI})` }),
  lost: (x, y) => make("path", { class: "cross", d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` }),
  "in-flight": (x, y) => make("circle", { class: "open", cx: x, cy: y, r: 4 }),
};

/** Makes an element without d3, which takes three times as long for the thousands of a large diagram. */
function make(tag, attributes, children = []) {
  const element = document.createElementNS(SVG, tag);
  for (const name in attributes) {
    element.setAttribute(name, attributes[name]);
  }
  element.append(...children);
  return element;
}

/** Listens for all messages at once, in the group that has them. */
function listen(group, all, linesOf) {
  const on = (types, act) =>
    types.forEach((type) =>
      group.addEventListener(type, (event) => {
        const message = event.target.closest(".message");
        if (message !== null) {
          act(message, event);
        }
      }, true),
    );
  on(["pointerenter", "pointermove"], (message, event) => tooltip.show(event, ...linesOf(message)));
  on(["pointerleave", "blur"], () => tooltip.hide());
  on(["focus"], (message) => {
    const box = message.getBoundingClientRect();
    tooltip.show({ clientX: box.left + box.width / 2, clientY: box.bottom - 8 }, ...linesOf(message));
  });
  on(["keydown"], (message, event) => {
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    const next = all[all.indexOf(message) + step];
    if (next) {
      event.preventDefault();
      message.setAttribute("tabindex", -1);
      next.setAttribute("tabindex", 0);
      next.focus();
    }
  });
}

/** The class of an operation's mark. */
function markOf(run, i, value) {
  if (!run.operations.isRead(i)) {
    return "broadcast";
  }
  const shows = value === null ? undefined : run.operations.shows(i, value);
  return shows === undefined ? "read" : shows ? "with" : "without";
}

/** Operations of clients as marks on the lanes. */
export function operationMarks(group, run, operations, value, place) {
  group
    .selectAll("path.mark")
    .data(operations)
    .join("path")
    .attr("class", (i) => `mark ${markOf(run, i, value)} ${run.operations.outcome(i) === "ok" ? "" : "failed"}`)
    .attr("d", (i) => d3.symbol(OPERATIONS[markOf(run, i, value)], run.operations.isRead(i) && markOf(run, i, value) === "read" ? 40 : 90)())
    .attr("transform", (i) => `translate(${place(i).x},${place(i).y})`)
    .on("pointerenter pointermove", (event, i) =>
      tooltip.show(event, operationText(run, i, value), `started at ${run.clock(run.operations.begin(i))}`),
    )
    .on("pointerleave", () => tooltip.hide());
}

/** Faults as bars beside the lanes and bands over all of them; darker between two neighbouring lanes whose link is cut, and on the lane of a node that is paused or has crashed. */
export function faultBands(group, run, faults, { left, right, x, lane, place }) {
  const ends = []; // of the bars in each column
  group.classed("many", faults.length > 2);
  for (const f of faults) {
    const fault = run.faults[f];
    const [top, bottom] = place(f);
    const free = ends.findIndex((end) => end <= top);
    const column = free < 0 ? ends.length : free;
    ends[column] = bottom;
    const g = group
      .append("g")
      .attr("class", "fault")
      .style("--fault", colour(fault))
      .on("pointermove", (event) => tooltip.show(event, ...faultLines(run, fault)))
      .on("pointerleave", () => tooltip.hide());
    const height = Math.max(2, bottom - top);
    const rect = (type, from, width) => g.append("rect").attr("class", `${type} ${fault.kind}`).attr("x", from).attr("width", width).attr("y", top).attr("height", height);
    rect("band", left, right - left);
    run.nodes.slice(1).forEach((node, n) => {
      const ways = fault.links.filter(([from, to]) => (from === n && to === n + 1) || (from === n + 1 && to === n)).length;
      if (ways > 0) {
        rect(`gap ways-${ways}`, x(n) + lane * 0.12, lane * 0.76);
      }
    });
    rect("fault-bar", left - 4 + 6 * column, 4);
    [...fault.paused, ...fault.down].forEach((n) => rect("gap paused", x(n) - 6, 12));
  }
}
