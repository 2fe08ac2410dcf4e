// The events of a run in one order, for the replay. Events at the same microsecond, as there are many in a simulation without latency, are put in
// an order in which one can have led to the next: a message is sent before it arrives, and what a node sends comes right after what made it send.

import { messagesAbout, operationsAbout } from "glomers/choose";
import { Flow, KIND } from "glomers/flow";
import { Gains } from "glomers/replay-gains";

export { KIND };

/** How many events are put in order in one step. */
const STEP = 20_000;

/** The events of a run; with a value, only those of the faults, and of the messages and broadcasts about that value. */
export class Events {
  /**
   * They are there when order() is done.
   *
   * @param value the value that is followed; null for none
   */
  constructor(run, value) {
    this.run = run;
    this.value = value;
  }

  /** The events, at once. */
  static inOrder(run, value = null) {
    const events = new Events(run, value);
    for (const step of events.order());
    return events;
  }

  /** Puts the events in order in short steps. */
  *order() {
    const { run, value } = this;
    const messages = messagesAbout(run, value);
    yield;
    const most = 2 * (messages.length + run.operations.count + run.faults.length);
    this.kind = new Uint8Array(most);
    /** The index of the fault, of the operation or of the message. */
    this.ref = new Int32Array(most);
    this.time = new Float64Array(most);
    this.count = 0;
    yield* this.#merge(messages);
    const gains = new Gains(this);
    yield* gains.find(STEP);
    this.#place(gains);
    yield;
  }

  #add(kind, ref, time) {
    this.kind[this.count] = kind;
    this.ref[this.count] = ref;
    this.time[this.count++] = time;
  }

  *#merge(messages) {
    const { run, value } = this;
    const { operations } = run;
    const others = []; // [time, kind, ref, the crash inside a handler that the event is or precedes]
    run.faults.forEach((fault, f) => {
      others.push([fault.begin, KIND.FAULT_BEGIN, f, fault.inHandler && fault]);
      if (!fault.open) {
        others.push([fault.end, KIND.FAULT_END, f]);
      }
    });
    for (const i of operationsAbout(run, value)) {
      const end = operations.end(i);
      others.push([operations.isRead(i) ? operations.begin(i) : run.timeOf(i), KIND.INVOKE, i]);
      if (end < Infinity && !isAnsweredAtOnce(run, i)) {
        others.push([end, KIND.COMPLETE, i, operations.outcome(i) === "ok" && run.crashInHandler(operations.node(i), end)]);
      }
    }
    others.sort((a, b) => a[0] - b[0] || rank(run, a) - rank(run, b) || a[2] - b[2]);
    const flow = new Flow(run, messages, value);
    yield;
    const add = (kind, ref, time) => this.#add(kind, ref, time);
    let next = STEP;
    for (const [time, kind, ref, crash] of others) {
      flow.until(time, kind === KIND.COMPLETE && !crash, add);
      if (crash) {
        flow.untilCrash(crash, add);
      } else if (kind === KIND.INVOKE && !operations.isRead(ref)) {
        flow.broadcast(ref, time, add);
      }
      add(kind, ref, time);
      if (kind === KIND.INVOKE && isAnsweredAtOnce(run, ref)) {
        flow.sendsOf(operations.node(ref), time, add);
        add(KIND.COMPLETE, ref, time);
      }
      if (this.count >= next) {
        next = this.count + STEP;
        yield;
      }
    }
    flow.until(Infinity, false, add);
    yield;
  }

  /** Sorts the gains, and the losses to crashes, by event: the event k has those from firstGain[k] to firstGain[k + 1]. */
  #place(gains) {
    this.firstGain = new Uint32Array(this.count + 2);
    gains.event.forEach((event) => this.firstGain[event + 2]++);
    for (let k = 0; k < this.count; k++) {
      this.firstGain[k + 2] += this.firstGain[k + 1];
    }
    this.gainNode = new Int32Array(gains.event.length);
    this.gainValue = new Float64Array(gains.event.length);
    /** 1, or -1 for a loss. */
    this.gainSign = new Int8Array(gains.event.length);
    gains.event.forEach((event, g) => {
      const place = this.firstGain[event + 1]++;
      this.gainNode[place] = gains.node[g];
      this.gainValue[place] = gains.value[g];
      this.gainSign[place] = gains.sign[g];
    });
    this.isNew = gains.isNew;
  }

  /** The first event that is later than a time: as many events are not later. */
  after(time) {
    return d3.bisectRight(this.time, time, 0, this.count);
  }

  /** The first event that is not before a time. */
  from(time) {
    return d3.bisectLeft(this.time, time, 0, this.count);
  }

  /** Whether two neighbouring events are one step: messages that one node sends at one moment. */
  isOneStep(k) {
    const { messages } = this.run;
    return (
      k + 1 < this.count &&
      this.kind[k] === KIND.SEND &&
      this.kind[k + 1] === KIND.SEND &&
      this.time[k] === this.time[k + 1] &&
      messages.src(this.ref[k]) === messages.src(this.ref[k + 1])
    );
  }
}

/** Whether a broadcast waited behind a message in flight, and was answered on arrival. The answer then precedes the messages behind it. */
function isAnsweredAtOnce(run, i) {
  const { operations } = run;
  const [node, begin, end] = [operations.node(i), operations.begin(i), operations.end(i)];
  const hasWaited = !operations.isRead(i) && operations.outcome(i) === "ok" && begin < end && run.timeOf(i) === end;
  return hasWaited && run.afterPauses(node, begin) === begin && !run.crashInHandler(node, end);
}

/** Orders the events of one instant. A crash inside a handler follows its node's replies to clients, and any other crash may be over at once. */
function rank(run, [time, kind, ref, crash]) {
  if (crash) {
    return KIND.COMPLETE - (kind === KIND.COMPLETE ? 0.5 : 0.25);
  }
  return kind === KIND.FAULT_END && run.faults[ref].begin === time ? KIND.FAULT_BEGIN + 0.5 : kind;
}
