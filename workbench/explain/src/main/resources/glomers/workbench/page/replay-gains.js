// @ts-check
// What each event of the replay changes in the values that nodes have.

import { KIND } from "glomers/flow";

/**
 * The events of a run, once they are in order.
 *
 * @typedef {import("glomers/replay-events").Events & { count: number, kind: Uint8Array, ref: Int32Array, time: Float64Array }} Events
 */

/** Which event gave which node which value: the first one at the time since when the node had it that carried the value to it. And which crash took it. */
export class Gains {
  /** @param {Events} events */
  constructor(events) {
    this.events = events;
    /** @type {number[]} */
    this.event = [];
    /** @type {number[]} */
    this.node = [];
    /** @type {number[]} */
    this.value = [];
    /** @type {number[]} */
    this.sign = [];
    /** Whether an event broadcasts a value for the first time. */
    this.isNew = new Uint8Array(events.count);
  }

  /** @param {number} step after how many events it pauses */
  *find(step) {
    const { events } = this;
    const { run, value } = events;
    /** @type {number[]} */
    const values = value === null ? run.values.columns.value : run.values.has(value) ? [value] : [];
    const wanted = new Set(values);
    /** @type {Set<number>[]} */
    const left = run.nodes.map(() => new Set(values));
    const again = left.map((missing, n) => this.#afterCrashes(n, values));
    const broadcast = new Set();
    /** @type {(k: number, node: number, gained: number) => void} */
    const gain = (k, node, gained) => {
      const time = events.time[k];
      if ((run.values.had(node, gained) === time && left[node].delete(gained)) || again[node].get(gained)?.delete(time)) {
        this.#add(k, node, gained);
      }
    };
    for (let k = 0; k < events.count; k++) {
      const ref = events.ref[k];
      if (events.kind[k] === KIND.ARRIVE && run.messages.isDelivered(ref)) {
        run.messages.eachValue(ref, (/** @type {number} */ carried) => gain(k, run.messages.dest(ref), carried));
      } else if (events.kind[k] === KIND.INVOKE && !run.operations.isRead(ref)) {
        const said = run.operations.value(ref);
        this.isNew[k] = wanted.has(said) && !broadcast.has(said) ? 1 : 0;
        broadcast.add(said);
        gain(k, run.operations.node(ref), said);
      }
      if (k % step === step - 1) {
        yield;
      }
    }
    // Whatever no event explains comes with the next event.
    left.forEach((missing, node) => missing.forEach((gained) => this.#addAt(run.values.had(node, gained), node, gained)));
    again.forEach((ofNode, node) => ofNode.forEach((times, gained) => times.forEach((time) => this.#addAt(time, node, gained))));
  }

  /**
   * Since when a node had each value again after a crash. What the node lost is added here.
   *
   * @type {(node: number, values: number[]) => Map<number, Set<number>>}
   */
  #afterCrashes(node, values) {
    const { run } = this.events;
    const again = new Map();
    if (run.values.columns.held?.[node] !== undefined) {
      for (const value of values) {
        /** @type {[number, number][]} */
        const held = run.values.held(node, value);
        again.set(value, new Set(held.slice(1).map(([from]) => from)));
        held.forEach(([, until]) => this.#addAt(until, node, value, -1));
      }
    }
    return again;
  }

  /** @type {(time: number, node: number, value: number, sign?: number) => void} */
  #addAt(time, node, value, sign) {
    const { events } = this;
    if (time < Infinity && events.count > 0) {
      const first = events.from(time);
      // A node loses its values at the crash, which may follow other events of that instant.
      const crash = sign === -1 ? events.kind.subarray(first, events.after(time)).lastIndexOf(KIND.FAULT_BEGIN) : 0;
      this.#add(Math.min(first + Math.max(0, crash), events.count - 1), node, value, sign);
    }
  }

  /** @type {(event: number, node: number, value: number, sign?: number) => void} */
  #add(event, node, value, sign = 1) {
    this.event.push(event);
    this.node.push(node);
    this.value.push(value);
    this.sign.push(sign);
  }
}
