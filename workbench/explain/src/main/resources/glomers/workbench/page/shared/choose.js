// Chooses what a space-time diagram shows: of all messages of the page, those that the reader wants, and at most a certain number of them.

/** The largest number of messages that are drawn at once. */
export const MOST_MESSAGES = 400;
const MOST_OPERATIONS = 400;
const MOST_FAULTS = 60;
/** More replies than these would hide how the value spread. */
const MAX_REPLIES = 8;

/**
 * What to show. Missing: everything.
 *
 * @typedef {object} Wanted
 * @property {number|null} value only messages with this value, their replies, and the messages that its trace names
 * @property {boolean} allReplies whether to include the replies that were not lost; if missing, they are included unless there are many
 * @property {number|null} node only messages from or to this node
 * @property {string|null} type only messages of this type
 * @property {[number, number]} window only what happened between these times
 * @property {boolean} allOperations also the operations that are not about the value
 * @property {number} skip how many messages to pass over, because a page before this one shows them
 * @property {boolean} fold of the lost messages with the value, only the first on each link, and the number of the others
 */

/** Messages that were lost like others, for the same cause; the times are those of the first and the last.
 *
 * @typedef {{cause: string, count: number, first: number, last: number}} Repeats
 */

/** @returns {{value: number|null, allReplies: boolean, optionalReplies: number, messages: number[], repeats: Repeats[], matching: number, operations: number[], faults: number[], stretch: [number, number], cutOff: number}} indices and times */
export function choose(run, wanted, most = MOST_MESSAGES) {
  const { value = null, window = [0, run.end], skip = 0, fold = false } = wanted;
  const matches = matchingMessages(run, { ...wanted, value, window });
  const replies = new Set(value === null || wanted.type ? [] : run.messages?.repliesTo(value));
  const isOptional = (i) => replies.has(i) && run.messages.lostBy(i) === null;
  const optionalReplies = matches.filter(isOptional).length;
  const { allReplies = optionalReplies <= MAX_REPLIES } = wanted;
  const all = allReplies ? matches : matches.filter((i) => !isOptional(i));
  const { matching, repeats } = fold && value !== null ? folded(run.messages, all) : { matching: all, repeats: [] };
  const messages = matching.slice(skip, skip + most);
  const from = skip > 0 ? run.messages.sent(matching[skip] ?? matching[0]) : window[0];
  const next = matching[skip + most];
  const stretch = [from, next === undefined ? window[1] : run.messages.sent(next)];
  const operations = operationsOf(run, wanted, stretch);
  const faults = faultsOf(run, value, messages, operations, stretch);
  const cutOff = Math.min(pageCutOff(run, value), next === undefined ? Infinity : stretch[1]);
  return { value, allReplies, optionalReplies, messages, repeats: repeats.filter(({ first }) => stretch[0] <= first && first <= stretch[1]), matching: matching.length, operations, faults, stretch, cutOff };
}

/** The time from which the page may lack messages with the value, or any messages if it is null; Infinity if it has them all. */
export function pageCutOff({ messages, followed = Infinity }, value) {
  const { fullAt = -1, kept = [] } = messages?.columns ?? {};
  const time = new Map(kept).get(value) ?? fullAt;
  return Math.min(followed, time < 0 ? Infinity : time);
}

/** Fewer repeats than these have a row each. */
const FEW = 3;

/** Takes out the messages that were lost like an earlier one on their link. */
function folded(messages, all) {
  const seen = new Set();
  const again = all.filter((i) => {
    const key = `${messages.src(i)} ${messages.dest(i)} ${messages.lostBy(i)} ${messages.isReply(i)}`;
    return messages.lostBy(i) !== null && (seen.has(key) || !seen.add(key));
  });
  const alike = d3.groups(again, (i) => messages.lostBy(i)).filter(([, some]) => some.length >= FEW);
  const out = new Set(alike.flatMap(([, some]) => some));
  const repeats = alike.map(([cause, some]) => ({ cause, count: some.length, first: messages.sent(some[0]), last: messages.sent(some[some.length - 1]) }));
  return { matching: all.filter((i) => !out.has(i)), repeats };
}

/** The indices of all messages that match, in the order in which they were sent. */
function matchingMessages(run, { value, node = null, type = null, window: [from, to] }) {
  const m = run.messages;
  if (!m) {
    return [];
  }
  const types = m.types.map((name) => type === null || name === type);
  const matches = (i) =>
    m.sent(i) <= to && m.arrived(i) >= from && types[m.columns.template[i]] && (node === null || m.src(i) === node || m.dest(i) === node);
  return Array.from(messagesAbout(run, value).filter(matches));
}

/** A value's messages, their replies, and the messages that its trace names, in the order in which they were sent. For null, all messages. */
function messagesAbout(run, value) {
  const m = run.messages;
  return value === null ? m.inOrder : m.bySending([...new Set([...m.of(value), ...m.repliesTo(value), ...tracedMessages(run, value)])]);
}

/** A value's broadcasts, and the broadcasts that its trace names. For null, all operations. */
function operationsAbout(run, value) {
  const { operations } = run;
  const isTold = inTrace(run, value);
  return d3.range(operations.count).filter((i) => value === null || (!operations.isRead(i) && (operations.value(i) === value || (run.trace && isTold(operations.node(i), run.timeOf(i))))));
}

/** Returns a test of whether the trace of a value has an event of a node at a time. A trace's times are rounded to milliseconds. */
function inTrace(run, value) {
  const told = run.trace && value === run.example ? run.trace.events.filter(([, , , isTold]) => isTold) : [];
  return (node, time) => told.some(([name, seconds]) => name === run.nodes[node] && Math.abs(parseFloat(seconds) * 1e6 - run.afterPauses(node, time)) <= 501);
}

/** The messages that the trace's events receive or send, and the requests that these answer. */
function tracedMessages(run, value) {
  const m = run.messages;
  const isTold = inTrace(run, value);
  const all = d3.range(run.trace ? m.count : 0);
  const ids = new Set(all.filter((i) => isTold(m.src(i), m.sent(i)) || isTold(m.dest(i), m.arrived(i))).flatMap((i) => [m.id(i), m.request(i)]));
  return all.filter((i) => ids.has(m.id(i)));
}

function operationsOf(run, { value = null, node = null, allOperations = false, noOperations = false }, [from, to]) {
  if (noOperations) {
    return [];
  }
  const { operations } = run;
  const end = (i) => (operations.end(i) === Infinity ? operations.begin(i) : operations.end(i));
  const matches = (i) => operations.begin(i) <= to && end(i) >= from && (node === null || operations.node(i) === node);
  const about = operationsAbout(run, allOperations ? null : value);
  const reads = value === null || allOperations ? [] : keyReads(run, value, about, matches);
  return [...about.filter(matches), ...reads].slice(0, MOST_OPERATIONS);
}

/** Each node's first read with a value, its last read without it, and its last read. Reads that precede the value's broadcast are left out. */
function keyReads(run, value, broadcasts, matches) {
  const { operations } = run;
  const first = d3.least(broadcasts.filter((i) => operations.value(i) === value), (i) => run.timeOf(i));
  const begun = first === undefined ? -1 : run.timeOf(first);
  const shows = (i) => operations.shows(i, value);
  const follows = (i) => (run.isNeverBroadcast(value) ? shows(i) : run.timeOf(i, value) === begun ? i > first || shows(i) : run.timeOf(i, value) > begun);
  const reads = d3.range(operations.count).filter((i) => matches(i) && shows(i) !== undefined && follows(i));
  // For a missing value, a node that has it at the end needs only its last read.
  const isSettled = (own) => run.values.fate(value) === "missing" && shows(own.at(-1));
  const ofNodes = d3.groups(reads, (i) => operations.node(i)).flatMap(([, own]) => (isSettled(own) ? [own.at(-1)] : [own.find(shows), own.findLast((i) => !shows(i)), own.at(-1)]));
  return new Set(ofNodes.filter((i) => i !== undefined));
}

/** The faults during the messages; for a value, from its broadcast to its last message, and the crashes that took it from a node. */
function faultsOf(run, value, messages, operations, stretch) {
  if (run.isNeverBroadcast(value)) {
    return [];
  }
  let [from, to] = stretch;
  if (value !== null && messages.length > 0) {
    from = Math.max(from, Math.min(run.values.begun(value), run.messages.sent(messages[0])));
    to = Math.min(to, Math.max(...messages.map((i) => run.afterPauses(run.messages.dest(i), run.messages.lastTime(i)))));
  }
  const took = (fault) => value !== null && stretch[0] <= fault.begin && fault.begin <= stretch[1] && run.tookValue(fault, value);
  return d3.range(run.faults.length).filter((f) => (run.faults[f].begin <= to && run.faults[f].end >= from) || took(run.faults[f])).slice(0, MOST_FAULTS);
}
