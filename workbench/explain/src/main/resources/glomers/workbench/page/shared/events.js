// The events of a space-time diagram in an order in which they can have happened, and the place of each: one step below the other, or by a scale of time.
import { Flow, KIND } from "glomers/flow";

const STEP = 22;
const TOP = 12;
const HEIGHT = 560;
/** The height of a line of text, in pixels. */
export const LINE = 15;

/** What happens to a message, an operation or a fault; "i" is its index, and for messages in one line the line itself. */
class Event {
  constructor(kind, time, node, i) {
    Object.assign(this, { kind, time, node, i });
  }
}

/**
 * @param messages indices of messages
 * @param operations indices of operations
 * @param faults indices of faults
 * @param repeats as choose.js has them
 */
export function eventsOf(run, { messages, operations, faults, repeats = [], value = null }) {
  const m = run.messages;
  const marks = d3.sort(operations).map((i) => new Event(run.operations.isRead(i) ? "read" : "broadcast", run.timeOf(i, value), run.operations.node(i), i));
  // A read follows the messages of its instant, unless it missed the value that one of them may have brought.
  const missed = ({ time, node, i }) => value !== null && run.operations.shows(i, value) === false && (run.crashInHandler(node, time) || run.values.held(node, value).some(([from]) => from === time));
  // A broadcast precedes them, unless a crash stopped it.
  const isStopped = ({ time, node, i }) => run.values.columns.tooLate?.some(([n, late, at]) => n === node && at === time && late === run.operations.value(i));
  const isLast = (event) => (event.kind === "read" ? !missed(event) : event.kind === "broadcast" && isStopped(event));
  // The crash inside a handler that an event is, or that a read directly precedes.
  const crashOf = (event) => {
    const { kind, time, node, i } = event;
    return kind === "fault" ? run.faults[i].inHandler && run.faults[i] : kind === "read" && isLast(event) && run.crashInHandler(node, time);
  };
  const heals = faults.filter((f) => !run.faults[f].open).map((f) => new Event("heal", run.faults[f].end, null, f));
  const isInstant = ({ i }) => run.faults[i].begin === run.faults[i].end;
  const begins = faults.map((f) => new Event("fault", run.faults[f].begin, null, f));
  const others = [
    ...heals.filter((heal) => !isInstant(heal)),
    ...begins.filter((begin) => !crashOf(begin)),
    ...heals.filter(isInstant),
    ...marks.filter((mark) => !isLast(mark)),
    ...[...marks, ...begins].filter(crashOf),
    ...repeats.map((repeated) => new Event("repeats", repeated.first, null, repeated)),
    ...marks.filter((mark) => isLast(mark) && !crashOf(mark)),
  ].sort((a, b) => a.time - b.time);
  const events = [];
  const flow = m && new Flow(run, messages, value);
  const add = (kind, i, time) => events.push(kind === KIND.SEND ? new Event("send", time, m.src(i), i) : new Event(m.isDelivered(i) ? "arrival" : "loss", time, m.dest(i), i));
  for (const event of others) {
    const crash = crashOf(event);
    flow?.until(event.time, isLast(event) && !crash, add);
    if (event.kind === "broadcast") {
      flow?.broadcast(event.i, event.time, add);
    } else if (crash) {
      flow?.untilCrash(crash, add);
    }
    events.push(event);
  }
  flow?.until(Infinity, false, add);
  return events;
}

/** What a node sends within this time, in microseconds, it sends because of what it did before. */
const AT_ONCE = 1000;

/** The steps: each event has its own, but what a node sends shares the step of what it just did, or of other nodes' sends at that instant. Reads of different nodes at one instant share a step, too. */
export class Steps {
  constructor(events) {
    /** The events of each step; the first is what it is about. */
    this.steps = [];
    this.ofSend = new Map();
    this.ofEnd = new Map();
    this.ofOperation = new Map();
    this.ofFault = new Map();
    this.ofHeal = new Map();
    const places = { send: this.ofSend, arrival: this.ofEnd, loss: this.ofEnd, broadcast: this.ofOperation, read: this.ofOperation, fault: this.ofFault, heal: this.ofHeal, repeats: new Map() };
    const latest = new Map(); // the last step on each node's lane, where a loss has none
    const isAmbiguous = new Set(); // steps after which a send may well be caused by an earlier arrival
    let before = null;
    for (const event of events) {
      let step = latest.get(event.node);
      const since = step === undefined ? Infinity : event.time - this.steps[step][0].time;
      const shares = event.kind === "send" && (since === 0 || (since <= AT_ONCE && before?.node === event.node && !isAmbiguous.has(step)));
      const [previous] = this.steps.at(-1) ?? [];
      const isAlongside = previous?.kind === event.kind && previous.time === event.time;
      if (event.kind === "read" && isAlongside && this.steps.at(-1).every(({ kind, node }) => kind === "read" && node !== event.node)) {
        step = this.steps.length - 1;
      } else if (!shares && event.kind === "send" && isAlongside) {
        step = this.steps.length - 1;
      } else if (!shares) {
        if (event.kind === "read" || (event.kind === "arrival" && this.steps[step]?.at(-1).kind === "arrival")) {
          isAmbiguous.add(this.steps.length);
        }
        step = this.steps.push([]) - 1;
      }
      this.steps[step].push(event);
      places[event.kind].set(event.i, step);
      if (event.kind !== "loss" && event.node !== null) {
        latest.set(event.node, step);
      }
      before = event.kind === "loss" ? null : event;
    }
  }

  get count() {
    return this.steps.length;
  }

  /** The time of a step. */
  time(step) {
    return this.steps[step][0].time;
  }
}

/** How far a step moves down, because texts above it have several lines. */
export function roomOf(texts) {
  const below = d3.cumsum(texts, (lines) => (lines.length - 1) * LINE);
  return (step) => below[Math.min(step, below.length) - 1] ?? 0;
}

/** Places by a scale of time. */
export function byTime(run, window, value) {
  const scale = d3.scaleLinear(window, [TOP, HEIGHT - TOP]);
  const m = run.messages;
  return {
    scale,
    height: HEIGHT,
    after: scale,
    sent: (i) => scale(m.sent(i)),
    arrived: (i) => scale(Math.min(m.arrived(i), run.end)),
    operation: (i) => scale(run.timeOf(i, value)),
    fault: (f) => [Math.max(0, scale(run.faults[f].begin)), Math.min(HEIGHT, scale(run.faults[f].end))],
    held: (n, value) => run.values.heldDuring(n, value, window).map((times) => times.map((time) => (time === Infinity ? time : scale(time)))),
    ticks: scale.ticks(10).map((time) => ({ y: scale(time), time })),
  };
}

/** Places one step below the other. */
export function byStep(run, steps, { value, rows, room, stretch }) {
  // A message or a fault that overlaps the period has rows outside it.
  const drawn = d3.extent([...stretch, ...steps.steps.flat().map(({ time }) => time)]);
  const row = (step) => (rows ? rows.of(steps, step) : step);
  const place = (step) => TOP + row(step) * STEP + STEP / 2 + room(step);
  const height = TOP + Math.max(1, rows?.count ?? steps.count) * STEP + STEP / 2 + room(steps.count) + TOP;
  const first = (matches) => {
    const step = steps.steps.findIndex(matches);
    return step < 0 ? null : place(step);
  };
  const { messages, operations, faults } = run;
  const shows = (n, { kind, node, i }) => {
    if (kind === "heal" || node !== n || kind === "loss") {
      return kind === "heal" && faults[i].paused.includes(n);
    }
    return kind === "read" ? operations.shows(i, value) : kind === "broadcast" ? operations.value(i) === value : messages.values(i).includes(value);
  };
  // If the event that brought or took the value is not drawn, the bar begins or ends between two rows.
  const between = (time) => (time < drawn[0] ? TOP : (first((events) => events.at(-1).time > time) ?? height) - STEP / 2);
  const since = (n, [from]) => first((events) => events.some((event) => event.time === from && shows(n, event))) ?? between(from);
  const until = (n, [, time]) => (time === Infinity ? time : (first(([{ kind, i }]) => kind === "fault" && faults[i].begin === time && faults[i].down.includes(n)) ?? between(time)));
  return {
    height,
    after: (time) => (rows ? TOP + rows.after(time) * STEP : (first(([event]) => event.time > time) ?? height - TOP) - STEP / 2),
    sent: (i) => place(steps.ofSend.get(i)),
    arrived: (i) => (steps.ofEnd.has(i) ? place(steps.ofEnd.get(i)) : place(steps.ofSend.get(i)) + STEP),
    operation: (i) => place(steps.ofOperation.get(i)),
    fault: (f) => [place(steps.ofFault.get(f)), steps.ofHeal.has(f) ? place(steps.ofHeal.get(f)) : height],
    held: (n) => run.values.heldDuring(n, value, drawn).map((held) => [since(n, held), until(n, held)]),
    ticks: steps.steps.map((events, s) => ({ y: place(s), time: steps.time(s), events })).map((tick, s, all) => ({ ...tick, same: s > 0 && run.clock(all[s - 1].time) === run.clock(tick.time) })),
  };
}
