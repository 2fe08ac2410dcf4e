// What the reader has chosen: shared by all parts of the page, which listen for changes.

import { recall, remember } from "glomers/address";
import { within } from "glomers/zoom";

export class Selection {
  #listeners = [];

  constructor(run) {
    this.run = run;
    const [value, from, to] = ["value", "from", "to"].map((name) => parseFloat(recall(name)));
    /** The stretch of time that is shown, in microseconds. */
    this.window = from < to ? within(run, [from * 1e6, to * 1e6]) : [0, run.end];
    /** The value that is followed; null for none. */
    this.value = recall("value") === "all" ? null : Number.isInteger(value) ? value : run.example;
    this.onChange(() => {
      const [begin, end] = this.window.map((time) => (this.isWholeRun ? null : time / 1e6));
      remember({ value: this.value ?? "all", from: begin, to: end });
    });
  }

  /** Calls a listener after each change, with the names of what changed. */
  onChange(listener) {
    this.#listeners.push(listener);
  }

  /** Follows a value, and shows the period in which it spread. Null shows all values, in the same period. A missing value needs the final reads, too. */
  follow(value) {
    this.set(value === null ? { value } : { value, window: periodOf(this.run, value) });
  }

  get isWholeRun() {
    return this.window[0] === 0 && this.window[1] === this.run.end;
  }

  set(changes) {
    const names = Object.keys(changes).filter((name) => changes[name] !== this[name]);
    if (names.length > 0) {
      Object.assign(this, changes);
      this.#listeners.forEach((listener) => listener(names));
    }
  }
}

/** From a value's broadcast until its last message has ended, and a read on each node has shown it for good. */
function periodOf({ nodes, values, messages, operations, end }, value) {
  const reads = d3.range(operations.count).filter((i) => operations.isRead(i));
  const shown = nodes.map((name, n) => {
    const own = reads.filter((i) => operations.node(i) === n);
    const next = own.slice(own.findLastIndex((i) => operations.shows(i, value) === false) + 1).find((i) => operations.shows(i, value) && operations.end(i) >= values.since(n, value));
    return next === undefined ? end : operations.end(next);
  });
  const ends = messages ? [...messages.of(value), ...messages.repliesTo(value)].map((i) => messages.lastTime(i)) : [];
  const [from, to] = [values.begun(value), values.fate(value) === "missing" ? end : (d3.max([...shown, ...ends]) ?? end)];
  const room = Math.max(1000, Math.round((to - from) / 20));
  return [Math.max(0, from - room), Math.min(end, to + room)];
}
