// @ts-check
// The messages of a run as events, for the diagram: each is sent, and then it arrives or is lost.
//
// The records have the order of the sends (their ids) and the order of the arrivals, but at equal times not how the two interleave. So a message is
// sent as soon as its cause has arrived: a reply after its request, and a relay after the first message with its values.
import { sorted } from "glomers/messages";

/** @typedef {(kind: number, message: number, time: number) => void} AddEvent */

/** The kinds of events. */
export const KIND = { SEND: 0, ARRIVE: 1 };

/** The messages as they are sent and as they arrive, in one order. */
export class Flow {
  #nextSend = 0;
  #nextEnd = 0;
  #sender = -1; // of the latest message
  /** @type {(number|null)[]} */
  #actedAt = []; // by node: when it got or sent something, until another node follows its sends
  #due = new Map(); // by time and node: how many messages in flight arrive then
  #unanswered = new Set(); // the ids of delivered messages

  /**
   * @param {any} run
   * @param {number[]|Uint32Array} chosen indices of messages, in the order in which they were sent
   * @param {number|null} value the value that is followed
   */
  constructor(run, chosen, value) {
    const { messages } = run;
    this.run = run;
    this.messages = messages;
    this.value = value;
    this.sends = chosen;
    this.isSent = new Uint8Array(messages.count);
    /** @type {Set<number>[]} the values that have reached each node */
    this.got = run.nodes.map(() => new Set());
    const ended = Uint32Array.from(chosen).sort().filter((i) => messages.arrived(i) < Infinity);
    this.ends = causesFirst(messages, sorted(ended, (/** @type {number} */ a, /** @type {number} */ b) => messages.arrived(a) - messages.arrived(b)));
  }

  /**
   * Records that a client's broadcast reaches its node. If it waited, adds the events up to the arrival of the message that it waited behind.
   *
   * @type {(i: number, time: number, add: AddEvent) => void}
   */
  broadcast(i, time, add) {
    const { operations, messages } = this.run;
    const node = operations.node(i);
    const isDue = (/** @type {number} */ m) => m < messages.count && messages.arrived(m) === time;
    if (time > operations.begin(i) && this.#due.get(time * this.run.nodes.length + node)) {
      let ahead = this.ends[this.#nextEnd];
      while (isDue(ahead - 1)) {
        ahead--;
      }
      while (isDue(ahead) && !(messages.dest(ahead) === node && messages.isDelivered(ahead))) {
        ahead++;
      }
      this.until(time, true, add, () => (this.ends[this.#nextEnd] ?? Infinity) > ahead);
    }
    this.#actedAt[node] = time;
    this.got[node].add(operations.value(i));
  }

  /**
   * Adds the events up to a crash inside a handler. Whatever its nodes sent or received at that instant precedes the crash.
   *
   * @type {(crash: {begin: number, down: number[]}, add: AddEvent) => void}
   */
  untilCrash({ begin, down }, add) {
    const { messages } = this;
    const send = this.sends.findLastIndex((i) => messages.sent(i) === begin && down.includes(messages.src(i)));
    const end = this.ends.findLastIndex((i) => messages.arrived(i) === begin && messages.isDelivered(i) && down.includes(messages.dest(i)));
    this.until(begin, true, add, () => this.#nextSend > send && this.#nextEnd > end);
  }

  /**
   * Adds the events before a time, and also those at this time if they are wanted. Stops early once "isDone" holds.
   *
   * @type {(time: number, inclusive: boolean, add: AddEvent, isDone?: () => boolean) => void}
   */
  until(time, inclusive, add, isDone = () => false) {
    const { messages, sends, ends } = this;
    while (!isDone()) {
      const send = this.#nextSend < sends.length ? messages.sent(sends[this.#nextSend]) : Infinity;
      const end = this.#nextEnd < ends.length ? messages.arrived(ends[this.#nextEnd]) : Infinity;
      const first = Math.min(send, end);
      if (first === Infinity || first > time || (first === time && !inclusive)) {
        return;
      }
      if (send < end || (send === end && (!this.isSent[ends[this.#nextEnd]] || this.#hasCause(sends[this.#nextSend], send)))) {
        add(KIND.SEND, this.#send(sends[this.#nextSend++]), send);
      } else {
        add(KIND.ARRIVE, this.#end(ends[this.#nextEnd++]), end);
      }
    }
  }

  /**
   * Whether a message can be sent now, although others arrive at the same time.
   *
   * @type {(i: number, time: number) => boolean}
   */
  #hasCause(i, time) {
    const { messages, run, value } = this;
    const src = messages.src(i);
    if (!this.#due.get(time * run.nodes.length + src)) {
      return true;
    }
    /** @type {number[]} */
    const values = messages.values(i).filter((/** @type {number} */ carried) => value === null || carried === value);
    const isTriggered = messages.isReply(i) ? this.#unanswered.has(messages.request(i)) : values.length > 0 && this.#actedAt[src] === time;
    return isTriggered && values.every((carried) => this.got[src].has(carried) || run.values.had(src, carried) < time);
  }

  /** @param {number} i */
  #send(i) {
    this.isSent[i] = 1;
    this.#actedAt[this.#sender] = null;
    this.#sender = this.messages.src(i);
    this.#actedAt[this.#sender] = this.messages.sent(i);
    this.#unanswered.delete(this.messages.request(i));
    this.#countDue(i, 1);
    return i;
  }

  /** @param {number} i */
  #end(i) {
    const { messages } = this;
    if (messages.isDelivered(i)) {
      this.#sender = this.#sender === messages.dest(i) ? -1 : this.#sender;
      this.#actedAt[messages.dest(i)] = messages.arrived(i);
      this.#unanswered.add(messages.id(i));
      messages.eachValue(i, (/** @type {number} */ value) => this.got[messages.dest(i)].add(value));
    }
    this.#countDue(i, -1);
    return i;
  }

  /** @type {(i: number, change: number) => void} */
  #countDue(i, change) {
    if (this.messages.isDelivered(i)) {
      const key = this.messages.arrived(i) * this.run.nodes.length + this.messages.dest(i);
      this.#due.set(key, (this.#due.get(key) ?? 0) + change);
    }
  }
}

/**
 * An arrival is recorded after its handler, and so after the losses of what that handler sent. This moves it in front of them.
 *
 * @type {(messages: import("glomers/messages").Messages, ends: Uint32Array) => Uint32Array}
 */
function causesFirst(messages, ends) {
  /** @type {(i: number, lost: number) => boolean} */
  const causes = (i, lost) => !messages.isDelivered(lost) && messages.isDelivered(i) && messages.src(lost) === messages.dest(i) && messages.sent(lost) === messages.arrived(i) && messages.id(lost) > messages.id(i);
  for (let next = 1; next < ends.length; next++) {
    for (let k = next; k > 0 && causes(ends[k], ends[k - 1]); k--) {
      [ends[k - 1], ends[k]] = [ends[k], ends[k - 1]];
    }
  }
  return ends;
}
