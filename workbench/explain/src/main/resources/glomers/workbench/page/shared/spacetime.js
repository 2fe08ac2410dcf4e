// A space-time diagram: a lane a node, time down, messages as arrows. For any part of the page, and for any page.
import { h } from "glomers/dom";
import { scalable } from "glomers/chart";
import { choose } from "glomers/choose";
import { byStep, byTime, eventsOf, LINE, roomOf, Steps } from "glomers/events";
import { count } from "glomers/format";
import { arrows, faultBands, operationMarks } from "glomers/marks";
import { textOf } from "glomers/words";

const TIME_WIDTH = 74;
/** The room that a vertical scroll bar takes. */
const SCROLL_BAR = 16;
const LANE = { least: 8, withTexts: 60, most: 170 };
/** The room that the name of a node needs. */
const NAME = 40;
const TEXTS = { least: 220, most: 430 };
/** The room beside the texts, about the width of a letter, and the height of a line, in pixels. */
const BESIDE = 16;
const LETTER = 6.9;

/**
 * Draws the messages of a run into an element, in place of what is there.
 *
 * @param options what to draw: {value, node, type, window, …} as in choose.js, or {chosen} as it returns; {toScale} draws by a scale of time
 *     and not one step each; {width} in pixels, else that of the element; {texts: false} leaves out the texts of the steps;
 *     {rows} are the Rows of diagrams side by side
 * @returns what was chosen, and the scale of time if there is one
 */
export function spaceTime(element, run, options = {}) {
  const { value = null, toScale = false, texts = true, rows = null, chosen = choose(run, options) } = options;
  const width = options.width ?? Math.max(280, (element.clientWidth || 800) - SCROLL_BAR);
  const steps = toScale ? null : new Steps(eventsOf(run, chosen));
  const hasRoom = width - TIME_WIDTH > LANE.withTexts * run.nodes.length;
  const whats = texts && hasRoom && !toScale ? steps.steps.map((events) => textOf(run, events, value)) : [];
  const lanes = laneWidths(run.nodes.length, width, d3.max(whats, (text) => text.length * LETTER + BESIDE) ?? 0);
  const x = (n) => TIME_WIDTH + lanes.lane * (n + 0.5);
  const right = TIME_WIDTH + lanes.lane * run.nodes.length;
  const outer = Math.max(width, right);
  const lines = lanes.texts > 0 ? whats.map((text) => wrapped(text, (outer - right - BESIDE) / LETTER)) : [];
  const y = toScale ? byTime(run, chosen.stretch, value) : byStep(run, steps, { value, rows, room: roomOf(lines), stretch: chosen.stretch });

  const head = laneNames(run, value, x, lanes.lane).attr("width", outer);
  const svg = d3.create("svg").attr("class", `space-time ${toScale ? "to-scale" : "in-steps"}`).attr("width", outer).attr("height", y.height);
  svg.attr("role", "group").attr("aria-label", labelOf(run, chosen, value));
  faultBands(svg.append("g").attr("class", "bands"), run, chosen.faults, { left: TIME_WIDTH, right, x, lane: lanes.lane, place: y.fault });
  drawLanes(svg.append("g").attr("class", "lanes"), run, x, y, value);
  drawTimes(svg, run, y, lines, right + 12);
  if (lines.length === 0) {
    drawRepeats(svg, y, (TIME_WIDTH + right) / 2);
  }
  operationMarks(svg.append("g"), run, chosen.operations, value, (i) => ({ x: x(run.operations.node(i)), y: y.operation(i) }));
  arrows(svg.append("g"), run, chosen, toScale, (i) => ({ x1: x(run.messages.src(i)), y1: y.sent(i), x2: x(run.messages.dest(i)), y2: y.arrived(i) }));
  if (chosen.cutOff <= chosen.stretch[1]) {
    drawCutOff(svg, run.clock(chosen.cutOff), Math.max(0, y.after(chosen.cutOff)), right);
  }
  element.replaceChildren(h("div", { class: "scroll" }, head.call(scalable).node(), svg.call(scalable).node()));
  // The last crash that took a missing value has decided its fate, so the box scrolls there if it must.
  const crash = d3.greatest(chosen.faults.filter((f) => run.values.fate(value) === "missing" && run.tookValue(run.faults[f], value)), (f) => run.faults[f].begin);
  const box = element.firstChild;
  if (crash !== undefined && y.fault(crash)[0] > box.clientHeight * 0.85) {
    box.scrollTop = y.fault(crash)[0] - box.clientHeight / 2;
  }
  return { ...chosen, svg, scale: y.scale };
}

/** The names of the nodes, and which of them lack the value at the end. In narrow lanes, only every so many nodes have their name. */
function laneNames({ nodes, values }, value, x, lane) {
  const lacks = (n) => value !== null && values.areTraced && values.has(value) && values.since(n, value) === Infinity;
  const isNarrow = lane < NAME;
  const every = [1, 2, 5, 10, 20, 50].find((step) => step * lane >= NAME * 0.75) ?? 100;
  const head = d3.create("svg").attr("class", "lane-names").attr("height", isNarrow ? 36 : 24).attr("aria-hidden", "true");
  const texts = (chosen, y, text) => head.append("g").selectAll("text").data(chosen).join("text").attr("x", x).attr("y", y).text(text).classed("lacks-it", lacks);
  texts(d3.range(nodes.length).filter((n) => n % every === 0), 16, (n) => (lacks(n) && !isNarrow ? `✗ ${nodes[n]}` : nodes[n]));
  texts(isNarrow ? d3.range(nodes.length).filter(lacks) : [], 31, "✗");
  return head;
}

/** Texts stand beside the lanes if there is room for both. */
function laneWidths(count, width, wanted) {
  const room = Math.min(wanted, TEXTS.most, width - TIME_WIDTH - LANE.withTexts * count);
  if (room >= Math.min(wanted, TEXTS.least) && wanted > 0) {
    return { lane: Math.min(LANE.most, (width - TIME_WIDTH - room) / count), texts: room };
  }
  return { lane: Math.max(LANE.least, Math.min(LANE.most * 1.5, (width - TIME_WIDTH - 8) / count)), texts: 0 };
}

/** A text in lines of at most so many letters, if its words allow it. */
function wrapped(text, most) {
  const lines = [""];
  for (const word of text.split(/(?<= )/)) {
    if (lines[lines.length - 1].length + word.trimEnd().length > most && lines[lines.length - 1] !== "") {
      lines.push("");
    }
    lines[lines.length - 1] += word;
  }
  return lines;
}

/** A lane a node; thick for as long as the node has the value. */
function drawLanes(group, run, x, y, value) {
  group
    .selectAll("line.lane")
    .data(run.nodes)
    .join("line")
    .attr("class", "lane")
    .attr("x1", (node, n) => x(n))
    .attr("x2", (node, n) => x(n))
    .attr("y2", y.height);
  if (value !== null) {
    const held = run.nodes.flatMap((node, n) => y.held(n, value).map(([from, until]) => ({ node, n, from: Math.max(0, from), until: Math.min(until, y.height) })));
    group
      .selectAll("line.had")
      .data(held)
      .join("line")
      .attr("class", "had")
      .attr("stroke-width", Math.min(7, x(1) - x(0) - 3))
      .attr("data-node", ({ node }) => node)
      .attr("x1", ({ n }) => x(n))
      .attr("x2", ({ n }) => x(n))
      .attr("y1", ({ from }) => from)
      .attr("y2", ({ from, until }) => Math.max(from, until));
  }
}

/** When each step was, and what happened in it, in lines. */
function drawTimes(svg, run, y, whats, textsAt) {
  const times = svg.append("g").attr("class", "times");
  times
    .selectAll("text.time")
    .data(y.ticks.filter((tick) => !tick.same))
    .join("text")
    .attr("class", "time")
    .attr("x", TIME_WIDTH - 10)
    .attr("y", (tick) => tick.y + 4)
    .text((tick) => run.clock(tick.time));
  times
    .selectAll("text.what")
    .data(whats)
    .join("text")
    .attr("class", (lines, t) => `what ${y.ticks[t].events[0].kind}`)
    .attr("y", (lines, t) => y.ticks[t].y + 4)
    .selectAll("tspan")
    .data((lines) => lines)
    .join("tspan")
    .attr("x", textsAt)
    .attr("dy", (line, l) => (l === 0 ? 0 : LINE))
    .text((line) => line);
}

/** Where the steps have no texts, how many messages were lost like others. */
function drawRepeats(svg, y, middle) {
  svg
    .selectAll("text.more")
    .data(y.ticks.filter(({ events = [] }) => events[0]?.kind === "repeats"))
    .join("text")
    .attr("class", "more")
    .attr("x", middle)
    .attr("y", (tick) => tick.y + 4)
    .text((tick) => `✗ ${tick.events[0].i.count} more lost`);
}

/** Marks where messages are no longer drawn, so that the lanes below it don't look silent. */
function drawCutOff(svg, time, top, right) {
  svg.attr("height", Math.max(svg.attr("height"), top + 20));
  // Zooming sets the transform of the outer group.
  const mark = svg.append("g").append("g").attr("class", "cut-off").attr("transform", `translate(0 ${top})`);
  mark.append("line").attr("x1", TIME_WIDTH).attr("x2", right);
  mark.append("text").attr("x", (TIME_WIDTH + right) / 2).attr("y", 15).text(`messages omitted after ${time}`);
}

function labelOf(run, chosen, value) {
  const lost = chosen.messages.filter((i) => run.messages.lostBy(i) !== null).length;
  const of = value === null ? "" : ` about value ${value}`;
  return `Space-time diagram of ${count(run.nodes.length, "node")}: ${count(chosen.messages.length, "message")}${of}, ${lost} of them lost.`;
}
