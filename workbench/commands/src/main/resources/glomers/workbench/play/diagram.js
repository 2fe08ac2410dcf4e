// @ts-check
// The space-time diagram: a list of events, with a lane for each node beside it. The list is laid out first, so its text can wrap.
import { h } from "./dom.js";
import { lineLink } from "./listing.js";

/** @import { Arrow, Position, Row } from "./types.js" */

const ON_LANE = ["START", "GIVE", "ARRIVAL", "TIMER", "READ"];
/** How far short of its receiver's lane a message ends if it was lost, or is still in flight, in lanes. */
const SHORT = 0.25;

/**
 * @param {Position} position
 * @param {number} game which of the page's games it is
 * @param {Row[]} [other] the rows of the same moves against another program
 */
export function diagram({ rows, arrows, nodes, verdict }, game, other) {
  const all = nodes.map(({ name }) => name);
  const end = rows.findIndex((row) => row.kind === "END");
  const differing = other && firstOwnFold(rows, other);
  const items = eventItems(rows, game);
  rows.forEach((row, i) => {
    items[i].classList.toggle("after-end", end >= 0 && i >= end);
    items[i].classList.toggle("rescue", verdict?.result !== "WON" && end >= 0 && row.gains.length > 0 && (i > end || row.kind === "CRASH"));
    items[i].querySelector("details")?.toggleAttribute("open", row === differing);
  });
  const key = h("p", { class: "note" }, items.some((item) => item.classList.contains("rescue")) ? "Green marks where a node got a value after the end, or at its restart." : null);
  const lanes = shape("svg", { "aria-hidden": "true" });
  const list = h("ol", {}, items, rows.length === 0 ? h("li", {}, "Nothing yet. Time runs downwards, and each message will be an arrow.") : null);
  const names = h("div", { class: "lane-names", "aria-hidden": "true" }, all.map((node) => h("span", {}, node)));
  const figure = h("div", { class: "events" }, lanes, list);
  new window.ResizeObserver(() => lanes.replaceChildren(...draw(all, rows, arrows, items, lanes.clientWidth, list.offsetHeight))).observe(list);
  return h("div", { class: "diagram" }, key, names, figure);
}

/** A list item for each event. @type {(rows: Row[], game: number) => HTMLElement[]} */
export function eventItems(rows, game) {
  let clock = "";
  return rows.map((row) => {
    const time = row.seconds === clock || row.seconds === "" ? null : h("span", { class: "clock" }, `${(clock = row.seconds)} s`);
    const fold = () => h("details", {}, h("summary", {}, row.title), h("ul", {}, eventItems(row.folded, game)));
    return h(
      "li",
      { class: `is-${row.kind.toLowerCase()}` },
      row.folded.length > 0 ? fold() : h("p", {}, time, row.move === "" ? null : h("code", {}, row.move), " ", row.title),
      row.details.map(({ kind, text: words, line }) => h("p", { class: `detail is-${kind.toLowerCase()}` }, `${words} `, lineLink(line, game))),
    );
  });
}

/** The first fold with events that the same move lacks in the other game. @type {(rows: Row[], other: Row[]) => Row | undefined} */
function firstOwnFold(rows, other) {
  /** @type {(all: Row[]) => Row[][]} */
  const byMove = (all) => all.reduce((moves, row) => (row.move === "" ? [...moves.slice(0, -1), [...(moves.at(-1) ?? []), row]] : [...moves, [row]]), /** @type {Row[][]} */ ([[]]));
  const place = (/** @type {Row} */ { kind, nodes, seconds }) => `${kind} ${nodes} ${seconds}`;
  const others = byMove(other).map((move) => move.flatMap((row) => [row, ...row.folded]).filter(({ details }) => details.some(({ kind }) => kind === "SEND" || kind === "LOSS")).map(place));
  const isOwn = (/** @type {Row} */ row, /** @type {number} */ move) => row.details.length > 0 && !others[move]?.includes(place(row));
  return byMove(rows).flatMap((move, m) => move.filter(({ folded }) => folded.some((row) => isOwn(row, m))))[0];
}

/** @type {(tag: string, attributes: Record<string, string | number>, text?: string) => SVGElement} */
function shape(tag, attributes, text = "") {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, String(value)));
  element.textContent = text;
  return element;
}

/** @type {(all: string[], rows: Row[], arrows: Arrow[], items: HTMLElement[], width: number, height: number) => SVGElement[]} */
function draw(all, rows, arrows, items, width, height) {
  const x = (/** @type {string} */ node) => ((all.indexOf(node) + 0.5) * width) / all.length;
  const tops = items.map((item) => item.offsetTop + 14);
  const shapes = all.map((node) => shape("path", { class: "node-lane", d: `M${x(node)},0V${height}` }));
  for (const { src, dest, sent, ended, isLost, isReply } of arrows) {
    const arrives = ended >= 0 && !isLost;
    const [x1, y1] = [x(src), tops[sent]];
    const x2 = x(dest) - (arrives ? 0 : (Math.sign(x(dest) - x1) * SHORT * width) / all.length);
    const y2 = ended < 0 ? height - 8 : ended === sent ? y1 + 14 : tops[ended];
    const kind = `${isLost ? "lost-message" : ended < 0 ? "flying" : "arrived"}${isReply ? " answer" : ""}`;
    // A straight arrow across n1's lane would often hit an event there, and seem to be relayed.
    const [bendX, bendY] = [(x1 + x2) / 2, y1 + (y2 - y1) * ([src, dest].includes("n1") ? 0.5 : 0.1)];
    const turn = `translate(${x2},${y2}) rotate(${(Math.atan2(y2 - bendY, x2 - bendX) * 180) / Math.PI})`;
    shapes.push(shape("path", { class: `wire ${kind}`, d: `M${x1},${y1}Q${bendX},${bendY} ${x2},${y2}` }));
    shapes.push(isLost ? cross(x2, y2, 4) : shape("path", { class: `tip ${kind}`, d: "M-4,0l-9,-4v8z", transform: turn }));
  }
  rows.forEach(({ kind, nodes, details }, i) => {
    const [at, y] = [x(nodes[0]), tops[i]];
    if (ON_LANE.includes(kind)) {
      shapes.push(shape("circle", { class: `dot is-${kind.toLowerCase()}`, cx: at, cy: y, r: 4.5 }));
    } else if (kind === "CRASH") {
      shapes.push(cross(at, y, 8));
    } else if (kind === "CUT" || kind === "HEAL") {
      shapes.push(shape("path", { class: `link is-${kind.toLowerCase()}`, d: `M${at},${y + 5}Q${(at + x(nodes[1])) / 2},${y - 17} ${x(nodes[1])},${y + 5}` }));
    }
    if (details.some((detail) => detail.kind === "OK")) {
      shapes.push(shape("text", { class: "ok-label", x: at - 7, y: y + 4 }, "ok"));
    }
  });
  return shapes;
}

/** @type {(x: number, y: number, size: number) => SVGElement} */
function cross(x, y, size) {
  return shape("path", { class: "loss-cross", d: `M${x - size},${y - size}L${x + size},${y + size}M${x - size},${y + size}L${x + size},${y - size}` });
}
