// The values, what became of them, and when each node had each: run.js describes their columns.

const NONE = -1;
export const FATES = ["stable", "stale", "missing", "never read"];

export class Values {
  #index;

  constructor(columns, operations) {
    this.columns = columns;
    this.count = columns.value.length;
    this.total = columns.total;
    this.#index = new Map(columns.value.map((value, i) => [value, i]));
    /** When each value was first broadcast. */
    this.broadcast = new Map();
    for (let i = 0; i < operations.count; i++) {
      if (!operations.isRead(i) && !this.broadcast.has(operations.value(i))) {
        this.broadcast.set(operations.value(i), operations.begin(i));
      }
    }
  }

  has(value) {
    return this.#index.has(value);
  }

  fate(value) {
    return FATES[this.columns.fate[this.#index.get(value)]];
  }

  /** A value's stable latency, in milliseconds. */
  latency(value) {
    return this.columns.latency[this.#index.get(value)];
  }

  /** When a value was first broadcast; 0 if that is not known. */
  begun(value) {
    return this.broadcast.get(value) ?? 0;
  }

  /** All values with a fate. */
  withFate(fate) {
    return this.columns.value.filter((value, i) => FATES[this.columns.fate[i]] === fate);
  }

  /** The value that tells most: the first missing one, or else the one that reads lacked longest; null if there is none. */
  get telling() {
    const { value, latency } = this.columns;
    const longest = d3.max(latency);
    const slowest = value.filter((each, i) => latency[i] === longest);
    // Of equally stale values, the checker puts the largest first, and the terminal explains that one.
    return this.withFate("missing")[0] ?? (longest > 0 ? d3.max(slowest) : slowest[0]) ?? null;
  }

  /** Whether it is known when nodes had values. */
  get areTraced() {
    return this.columns.had !== undefined;
  }

  /** When a node first had a value; Infinity if never, or if it is not known. */
  had(node, value) {
    return timeOf(this.columns.had?.[node][this.#index.get(value)] ?? NONE);
  }

  /** The stretches of time [from, until] for which a node had a value. The last one lasts until Infinity, unless the node lost the value. */
  held(node, value) {
    const afterCrashes = this.columns.held?.[node];
    if (afterCrashes !== undefined && this.has(value)) {
      return afterCrashes[this.#index.get(value)].map(([from, until]) => [from, timeOf(until)]);
    }
    const had = this.had(node, value);
    return had === Infinity ? [] : [[had, Infinity]];
  }

  /** The intervals in which a node had a value, without those that lie outside a period. */
  heldDuring(node, value, [begin, end]) {
    return this.held(node, value).filter(([from, until]) => from <= end && until >= begin);
  }

  /** Since when a node has a value at the end; Infinity if it lacks the value then. */
  since(node, value) {
    const [from, until] = this.held(node, value).at(-1) ?? [];
    return until === Infinity ? from : Infinity;
  }
}

function timeOf(time) {
  return time === NONE ? Infinity : time;
}
