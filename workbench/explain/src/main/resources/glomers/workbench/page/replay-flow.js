// The messages of a run as events, for the replay: each is sent, and then it arrives or is lost.
import { sorted } from "glomers/messages";

/** The kinds of events, in the order of those at one time. */
export const KIND = { FAULT_END: 0, FAULT_BEGIN: 1, INVOKE: 2, SEND: 3, ARRIVE: 4, COMPLETE: 5 };

/** The messages as they are sent and as they arrive, in one order. */
export class Flow {
  #active = -1;
  #nextSend = 0;
  #nextEnd = 0;

  constructor(messages, chosen) {
    this.messages = messages;
    this.sends = chosen;
    const ended = Uint32Array.from(chosen).sort().filter((i) => messages.arrived(i) < Infinity);
    this.ends = sorted(ended, (a, b) => messages.arrived(a) - messages.arrived(b));
    this.isSent = new Uint8Array(messages.count);
  }

  /** A node did something just now, so that what it sends next may come of it. */
  acts(node) {
    this.#active = node;
  }

  /** Adds the events before a time, and also those at this time if they are wanted. */
  until(time, inclusive, add) {
    const { messages, sends, ends } = this;
    for (;;) {
      const send = this.#nextSend < sends.length ? messages.sent(sends[this.#nextSend]) : Infinity;
      const end = this.#nextEnd < ends.length ? messages.arrived(ends[this.#nextEnd]) : Infinity;
      const first = Math.min(send, end);
      if (first === Infinity || first > time || (first === time && !inclusive)) {
        return;
      }
      const m = ends[this.#nextEnd];
      const sendsNow = send < end || (send === end && (!this.isSent[m] || messages.src(sends[this.#nextSend]) === this.#active));
      if (sendsNow) {
        const s = sends[this.#nextSend++];
        this.isSent[s] = 1;
        this.#active = messages.src(s);
        add(KIND.SEND, s, send);
      } else {
        this.#nextEnd++;
        this.#active = messages.isDelivered(m) ? messages.dest(m) : this.#active;
        add(KIND.ARRIVE, m, end);
      }
    }
  }
}
