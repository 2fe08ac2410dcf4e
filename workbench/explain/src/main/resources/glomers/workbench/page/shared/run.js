// The data of a run. The page has them as one JSON object; RunPage.java writes it, and this file reads it:
//
//   format       the version of this format: 1
//   title        the program and its settings in one line
//   opening      the first lines, as Opening.java describes them
//   lines        the summary rows, each as {name, text}
//   stories      the explanation of each missing or delayed value that has one, in sentences, by value
//   aborted      whether the run ended early, so that it has no stable latencies or missing values; may be missing
//   links        pages about the same failure, as {file, text}; may be missing
//   results      results.json
//   nodes        the names of the nodes; elsewhere, a node is its index in this list
//   workloadEnd  when the clients stopped to begin new operations
//   faults       {name, kind, colour (of base.css; amber if missing), touched ("message" or "node"), detail, begin, end, affected (missing if it is not known), links, paused, down, inHandler}; links are the directions that are cut, as pairs;
//                inHandler is true for a crash that interrupted a handler
//   operations   of clients, as columns, in the order of invocation: node, read (1) or broadcast (0), value (of a broadcast), begin, took,
//                outcome (an index in "outcomes"), log and shown: a read showed the first so many of the values in that one of "logs";
//                "total" is how many there were in the run
//   values       as columns: value, fate (an index in FATES), known, latency (in ms); and "had": for each node, when it first had each
//                value; "held": for each node that lost values, by its index, the stretches of time [from, until] for which it had each value;
//                "tooLate": the broadcasts, as [node, value, time], that followed their node's crash within the same instant;
//                "unread": the nodes without a successful final read; "total" is how many there were in the run
//   traffic      messages sent in each interval of time, by kind
//   messages     between nodes, as columns, in the order in which they were delivered or lost: id, src, dest, sent, took, lostBy (an index
//                in "causes"), template (an index in "templates"; each U+0001 in it stands for the next of "numbers"), valueCount (how many
//                of "values" it carries), request (its id minus that of the request that it answers, or 0); "total" is how many there were in the run; "whole" lists values all of whose messages are
//                here, whatever else is left out; "unseen" says whether values also reached nodes in ways that no message shows.
//                "fullAt" is when the first message that did not fit in the page was sent; "kept" has the same, as [value, time], for each
//                value whose messages get extra room. Missing if nothing is known about messages.
//   followed     the time to which messages were read, if not all were. A later time in "had" is only that of a read
//   trace, stderr  see trace.js; either may be missing
//
// Times are microseconds since the operations began, and -1 stands for none.

import { seconds } from "glomers/format";
import { Messages } from "glomers/messages";
import { Operations } from "glomers/operations";
import { Values } from "glomers/values";

export { FATES } from "glomers/values";

const NONE = -1;
const MOST_IN_A_LOOK = 40;

export class Run {
  constructor(data) {
    Object.assign(this, {
      title: data.title,
      opening: data.opening,
      lines: data.lines,
      stories: data.stories,
      isAborted: data.aborted === true,
      followed: data.followed,
      links: data.links ?? [],
      results: data.results,
      nodes: data.nodes,
      workloadEnd: data.workloadEnd,
      traffic: data.traffic,
      trace: data.trace,
      stderr: data.stderr,
    });
    this.operations = new Operations(data.operations);
    this.messages = data.messages ? new Messages(data.messages) : null;
    this.end = lastTime(this, data);
    this.faults = data.faults.map((fault) => ({ colour: "amber", touched: "message", ...fault, open: fault.end === NONE, end: fault.end === NONE ? this.end : fault.end }));
    this.faults.forEach((fault) => (fault.back = cameBack(fault, this.faults)));
    this.values = new Values(data.values, this.operations);
  }

  /** The run of the page. */
  static ofPage() {
    return new Run(JSON.parse(document.getElementById("data").textContent));
  }

  /** The value that the page begins with; null if there is none. */
  get example() {
    return this.opening.values[0] ?? this.values.telling;
  }

  /** The node whose read decided the verdict by showing a value twice; null if there is none. */
  get repeatingNode() {
    const finding = this.results.findings.find(({ kind, message }) => kind === "duplicate-in-read" && message === this.opening.finding);
    return this.nodes.includes(finding?.node) ? this.nodes.indexOf(finding.node) : null;
  }

  /** Whether it is certain that no client broadcast a value. */
  isNeverBroadcast(value) {
    return value !== null && !this.values.broadcast.has(value) && this.operations.count === this.operations.total;
  }

  /** Whether the diagram shows all at one look, as that of a shrunk scenario does: then it needs no charts. */
  get isSmall() {
    return this.messages !== null && this.messages.total <= MOST_IN_A_LOOK && this.operations.total <= MOST_IN_A_LOOK;
  }

  /** A time as text. */
  clock(time) {
    return seconds(time);
  }

  /** Whether the page's records show that a node got a value at a time. If messages are left out, the time may only be that of a read. */
  showsArrival(node, value, time) {
    const { messages, operations } = this;
    const brings = (i) => messages.dest(i) === node && this.isHandledAt(i, time);
    const asks = (i) => operations.node(i) === node && !operations.isRead(i) && operations.value(i) === value && operations.begin(i) <= time && time <= this.afterPauses(node, operations.end(i));
    return messages.hasAllOf(value) || messages.of(value).some(brings) || d3.range(operations.count).some(asks);
  }

  /** The first moment from a time on at which a node is not paused. */
  afterPauses(node, time) {
    const pause = this.faults.find(({ paused, begin, end }) => begin <= time && time < end && paused.includes(node));
    return pause ? this.afterPauses(node, pause.end) : time;
  }

  /** Whether a message arrived at a time, or was then waiting for its paused receiver. */
  isHandledAt(i, time) {
    const { messages } = this;
    return messages.isDelivered(i) && messages.arrived(i) <= time && time <= this.afterPauses(messages.dest(i), messages.arrived(i));
  }

  /**
   * The time at which an operation is drawn, between its request and its reply. A broadcast that had to wait stands where the node got its value.
   * A read that lacks the followed value stands at its request, because the value may have arrived before the reply.
   */
  timeOf(i, followed = null) {
    const { operations, values } = this;
    const [node, begin, end] = [operations.node(i), operations.begin(i), operations.end(i)];
    if (operations.isRead(i)) {
      return end === Infinity || (followed !== null && operations.shows(i, followed) === false) ? begin : end;
    }
    return values.held(node, operations.value(i)).find(([from]) => begin < from && from <= end)?.[0] ?? begin;
  }

  /** Whether a fault is a crash in which a node lost a value. */
  tookValue({ begin, down }, value) {
    return down.some((n) => this.values.held(n, value).some(([, until]) => until === begin));
  }

  /** The crash that interrupted a handler at a time, and took a node down; undefined if there is none. */
  crashInHandler(node, time) {
    return this.faults.find(({ inHandler, begin, down }) => inHandler && begin === time && down.includes(node));
  }
}

/** The nodes that came back when a crash ended: those that no other crash still held down. */
function cameBack({ down, end, open }, faults) {
  return down.filter((n) => !open && !faults.some((other) => other.down.includes(n) && other.begin <= end && end < other.end));
}

function lastTime(run, data) {
  let last = data.workloadEnd ?? 0;
  for (let i = 0; i < run.operations.count; i++) {
    const end = run.operations.end(i);
    last = Math.max(last, end === Infinity ? run.operations.begin(i) : end);
  }
  for (const fault of data.faults) {
    last = Math.max(last, fault.begin, fault.end);
  }
  if (run.messages) {
    for (let i = 0; i < run.messages.count; i++) {
      last = Math.max(last, run.messages.lastTime(i));
    }
  }
  return Math.max(last, 1);
}
