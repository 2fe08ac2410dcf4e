// The messages between nodes: run.js describes their columns.

const NONE = -1;
const PLACE = "\u0001";

/** Sorts many indices, unless they are in order: to see that takes a tenth of the time, and most runs have their messages in order. */
export function sorted(indices, compare) {
  for (let i = 1; i < indices.length; i++) {
    if (compare(indices[i - 1], indices[i]) > 0) {
      return indices.sort(compare);
    }
  }
  return indices;
}

export class Messages {
  #followed = null;
  #inOrder = null;

  constructor(columns) {
    this.columns = columns;
    this.count = columns.id.length;
    this.total = columns.total;
    /** How many of these are on the page. Unlike count, it leaves out the network's copies. */
    this.included = new Set(columns.id).size;
    this.types = columns.templates.map((template) => /"type"\s*:\s*"([^"]*)"/.exec(template)?.[1] ?? "no type");
    this.replies = columns.templates.map((template) => /"in_reply_to"\s*:/.test(template));
    this.places = columns.templates.map((template) => template.split(PLACE).length - 1);
    this.firstNumber = new Uint32Array(this.count + 1);
    this.firstValue = new Uint32Array(this.count + 1);
    for (let i = 0; i < this.count; i++) {
      this.firstNumber[i + 1] = this.firstNumber[i] + this.places[columns.template[i]];
      this.firstValue[i + 1] = this.firstValue[i] + columns.valueCount[i];
    }
  }

  id(i) {
    return this.columns.id[i];
  }

  src(i) {
    return this.columns.src[i];
  }

  dest(i) {
    return this.columns.dest[i];
  }

  sent(i) {
    return this.columns.sent[i];
  }

  /** When it was delivered or lost; Infinity if it was in flight at the end. */
  arrived(i) {
    return this.columns.took[i] === NONE ? Infinity : this.columns.sent[i] + this.columns.took[i];
  }

  isDelivered(i) {
    return this.columns.took[i] !== NONE && this.columns.lostBy[i] === NONE;
  }

  /** What lost it; null if it was not lost. */
  lostBy(i) {
    return this.columns.lostBy[i] === NONE ? null : this.columns.causes[this.columns.lostBy[i]];
  }

  type(i) {
    return this.types[this.columns.template[i]];
  }

  isReply(i) {
    return this.replies[this.columns.template[i]] || this.request(i) !== null;
  }

  /** The id of the request that it answers; null if there is none, or if that is not known. */
  request(i) {
    return this.columns.request[i] > 0 ? this.id(i) - this.columns.request[i] : null;
  }

  /** The indices of the replies to the messages with a value, except those that carry the value themselves. */
  repliesTo(value) {
    const ids = new Set(this.of(value).map((i) => this.id(i)));
    return (this.#followed.replies ??= d3.range(this.count).filter((i) => ids.has(this.request(i)) && !ids.has(this.id(i))));
  }

  /** Sorts indices into the order in which the messages were sent. */
  bySending(indices) {
    return sorted(indices, (a, b) => this.sent(a) - this.sent(b) || this.id(a) - this.id(b) || a - b);
  }

  /** When it was delivered or lost, or else sent. */
  lastTime(i) {
    return this.arrived(i) === Infinity ? this.sent(i) : this.arrived(i);
  }

  /** The values that it carries. */
  values(i) {
    return this.columns.values.slice(this.firstValue[i], this.firstValue[i + 1]);
  }

  /** Calls back with each of them. */
  eachValue(i, callback) {
    for (let v = this.firstValue[i]; v < this.firstValue[i + 1]; v++) {
      callback(this.columns.values[v]);
    }
  }

  /** Its body, as its sender wrote it; a long one is cut. */
  body(i) {
    const parts = this.columns.templates[this.columns.template[i]].split(PLACE);
    const first = this.firstNumber[i];
    return parts.map((part, p) => (p === 0 ? part : this.columns.numbers[first + p - 1] + part)).join("");
  }

  /** Whether the page has all messages that carry a value, and it is known that they do. */
  hasAllOf(value) {
    return !this.columns.unseen && (this.included === this.total || this.columns.whole.includes(value));
  }

  /** The indices of all messages, in the order in which they were sent. */
  get inOrder() {
    return (this.#inOrder ??= this.bySending(new Uint32Array(this.count).map((_, i) => i)));
  }

  /** The indices of the messages that carry a value. */
  of(value) {
    if (this.#followed?.value !== value) {
      this.#followed = { value, messages: this.#search(value) };
    }
    return this.#followed.messages;
  }

  /** Looks at all of them: that takes about a millisecond for 100,000 values, and an index of all values would take fifty. */
  #search(value) {
    const { values } = this.columns;
    const found = [];
    let i = 0;
    for (let v = values.indexOf(value); v >= 0; v = values.indexOf(value, v + 1)) {
      while (this.firstValue[i + 1] <= v) {
        i++;
      }
      if (found[found.length - 1] !== i) {
        found.push(i);
      }
    }
    return found;
  }
}
