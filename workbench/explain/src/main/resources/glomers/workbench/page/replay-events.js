// The events of a run in one order, for the replay. Events at the same microsecond, as there are many in a simulation without latency, are put in
// an order in which one can have led to the next: a message is sent before it arrives, and what a node sends comes right after what made it send.

import { Flow, KIND } from "glomers/flow";
import { Gains } from "glomers/replay-gains";

export { KIND };

/** How many events are put in order in one step. */
const STEP = 20_000;

/** The events of a run; with a value, only those of its messages, their replies and its broadcasts, and of the faults. */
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
    const messages = chosenMessages(run, value);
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
    const others = [];
    run.faults.forEach((fault, f) => {
      others.push([fault.begin, KIND.FAULT_BEGIN, f]);
      if (!fault.open) {
        others.push([fault.end, KIND.FAULT_END, f]);
      }
    });
    for (let i = 0; i < run.operations.count; i++) {
      if (value === null || (!run.operations.isRead(i) && run.operations.value(i) === value)) {
        others.push([run.operations.isRead(i) ? run.operations.begin(i) : run.timeOf(i), KIND.INVOKE, i]);
        if (run.operations.end(i) < Infinity) {
          others.push([run.operations.end(i), KIND.COMPLETE, i]);
        }
      }
    }
    // A crash may be over at once.
    const rank = ([time, kind, ref]) => (kind === KIND.FAULT_END && run.faults[ref].begin === time ? KIND.FAULT_BEGIN + 0.5 : kind);
    others.sort((a, b) => a[0] - b[0] || rank(a) - rank(b) || a[2] - b[2]);
    const flow = run.messages ? new Flow(run, messages, value) : null;
    yield;
    const add = (kind, ref, time) => this.#add(kind, ref, time);
    let next = STEP;
    for (const [time, kind, ref] of others) {
      flow?.until(time, kind === KIND.COMPLETE, add);
      if (kind === KIND.INVOKE && !run.operations.isRead(ref)) {
        flow?.broadcast(ref, time, add);
      }
      add(kind, ref, time);
      if (this.count >= next) {
        next = this.count + STEP;
        yield;
      }
    }
    flow?.until(Infinity, false, add);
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

/** In the order in which they were sent. */
function chosenMessages(run, value) {
  const m = run.messages;
  if (!m) {
    return [];
  }
  return value === null ? m.inOrder : m.bySending([...m.of(value), ...m.repliesTo(value)]);
}
