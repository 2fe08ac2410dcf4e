// Where two programs part: what they do alike with a value, and the first thing that they do differently. Only what the records show.
import { list, seconds } from "glomers/format";
import { neverGot } from "glomers/journey";

/**
 * The messages with a value, in the order in which they were sent. Of two copies of a message, one that arrived counts.
 *
 * @returns {{src: number, dest: number, nth: number, sent: number, arrived: number, lostBy: string|null}[]} nth counts the messages with the
 *     value on the same link from 1
 */
export function sends(run, value) {
  const m = run.messages;
  const byId = new Map();
  for (const i of m.of(value)) {
    if (!byId.has(m.id(i)) || m.isDelivered(i)) {
      byId.set(m.id(i), i);
    }
  }
  const onLink = new Map();
  return [...byId.values()]
    .sort((a, b) => m.sent(a) - m.sent(b) || m.id(a) - m.id(b))
    .map((i) => {
      const link = `${m.src(i)} ${m.dest(i)}`;
      const nth = (onLink.get(link) ?? 0) + 1;
      onLink.set(link, nth);
      return { src: m.src(i), dest: m.dest(i), nth, sent: m.sent(i), arrived: m.arrived(i), lostBy: m.lostBy(i) };
    });
}

/** A message that was sent so much later than its match, in microseconds, was not sent at the same point. */
const LATER = 50_000;

/** Identifies a message across runs. */
const key = ({ src, dest, nth }) => `${src} ${dest} ${nth}`;

/**
 * Compares what two runs did with a value. Messages are matched by link and by their number on the link; small differences of time count for
 * nothing.
 *
 * @returns {{alike: object[], first: null | {in: 0|1, message: object, other: object|undefined}}} the messages that are in both runs, with the
 *     same fate, before the first that is not; and that one, with its match in the other run
 */
export function part(one, other) {
  const maps = [one, other].map((messages) => new Map(messages.map((message) => [key(message), message])));
  const both = [one.map((message) => ({ in: 0, message })), other.map((message) => ({ in: 1, message }))].flat();
  both.sort((a, b) => a.message.sent - b.message.sent || a.in - b.in);
  const alike = [];
  for (const event of both) {
    const match = maps[1 - event.in].get(key(event.message));
    if (match === undefined || fate(match) !== fate(event.message) || isLater(match, event.message)) {
      return { alike, first: { ...event, other: match } };
    }
    if (event.in === 0) {
      alike.push(event.message);
    }
  }
  return { alike, first: null };
}

/** How many of a value's messages two runs have in common until they part; Infinity if they never do. */
export function alikeFor(one, other, value) {
  const { alike, first } = part(sends(one, value), sends(other, value));
  return first === null ? Infinity : alike.length;
}

function isLater(message, other) {
  return message.sent > other.sent + LATER;
}

function fate({ arrived, lostBy }) {
  return lostBy !== null ? `lost by ${lostBy}` : arrived === Infinity ? "in flight" : "arrived";
}

/** Where two runs part, in sentences. */
export function sentences(labels, runs, value) {
  const names = labels.map((label) => `"${label}"`);
  const all = runs.map((run) => sends(run, value));
  const { alike, first } = part(...all);
  const texts = [];
  const origins = runs.map((run) => origin(run, value));
  const begun = origins.map((it) => (it ? `to ${it.node} at ${seconds(it.time)}` : "at an unknown time"));
  // If the value starts at different nodes, even equal programs send different messages.
  const isComparable = origins[0]?.node === origins[1]?.node;
  if (begun[0] !== begun[1]) {
    texts.push(`In ${names[0]}, a client sends the value ${begun[0]}. In ${names[1]}, a client sends it ${begun[1]}.`);
  }
  if (isComparable && alike.length > 0) {
    texts.push(`Programs "${labels[0]}" and "${labels[1]}" ${first ? "start the same way" : "spread this value the same way"}: ${alikeText(alike, runs[0].nodes)}.`);
  }
  if (isComparable && first) {
    texts.push(`The programs first differ at ${seconds(first.message.sent)}: ${partText(first, names, runs, all)}.`);
  } else if (!first && alike.length === 0) {
    texts.push(`Neither ${names[0]} nor ${names[1]} appears to send the value.`);
  }
  runs.forEach((run, r) => {
    if (run.messages.columns.unseen) {
      texts.push(`For ${names[r]}, the workbench can't always tell how a value reached a node.`);
    }
  });
  const ends = runs.map((run) => ending(run, value));
  texts.push(ends[0] === ends[1] ? `In both programs, ${ends[0]}.` : `In ${names[0]}, ${ends[0]}. In ${names[1]}, ${ends[1]}.`);
  return texts;
}

function origin(run, value) {
  const { operations } = run;
  for (let i = 0; i < operations.count; i++) {
    if (!operations.isRead(i) && operations.value(i) === value) {
      return { node: run.nodes[operations.node(i)], time: operations.begin(i) };
    }
  }
  return null;
}

/** Such as: n2 sends the value to n0 and n1 at 0.179 s. Partition 1 stops both messages. */
function alikeText(alike, nodes) {
  const groups = d3.groups(alike, ({ src, sent }) => `${src} ${sent}`).map(([, messages]) => messages);
  const [group] = groups;
  const begin = `${nodes[group[0].src]} sends the value to ${list(group.map(({ dest }) => nodes[dest]))} at ${seconds(group[0].sent)}`;
  const more = alike.length - group.length;
  const stopped = d3.rollups(alike.filter(({ lostBy }) => lostBy !== null), (messages) => messages.length, ({ lostBy }) => lostBy);
  const all = alike.length === 1 ? "the message" : alike.length === 2 ? "both messages" : `all ${alike.length} messages`;
  const fates = stopped.map(([cause, number]) => `${cause} stops ${number === alike.length ? all : `${number} of the ${alike.length} messages`}`);
  const arrived = alike.filter(({ arrived, lostBy }) => lostBy === null && arrived < Infinity).length;
  if (arrived === alike.length) {
    fates.push(`${all} ${arrived === 1 ? "arrives" : "arrive"}`);
  }
  return [begin + (more > 0 ? `, and ${more} more ${more === 1 ? "message follows" : "messages follow"}` : ""), ...fates.map((text) => text[0].toUpperCase() + text.slice(1))].join(". ");
}

function partText({ in: which, message, other }, names, runs, all) {
  const { nodes } = runs[which];
  const matches = new Map(all[1 - which].map((one) => [key(one), one]));
  const differs = (group) =>
    `in ${names[which]}, ${nodes[message.src]} ${message.nth > 1 ? "resends" : "sends"} the value to ${list(group.map(({ dest }) => nodes[dest]))}. In ${names[1 - which]}, ${nodes[message.src]} does not`;
  if (other !== undefined && isLater(other, message)) {
    const group = all[which].filter((one) => one.src === message.src && one.sent === message.sent && matches.has(key(one)) && isLater(matches.get(key(one)), one));
    return `${differs(group)} ${runs[1 - which].messages.columns.unseen ? "appear to " : ""}do so until ${seconds(other.sent)}`;
  }
  if (other !== undefined) {
    const texts = [message, other].map((one) => (one.lostBy !== null ? `is stopped by ${one.lostBy}` : one.arrived === Infinity ? "is still in flight at the end" : `arrives at ${seconds(one.arrived)}`));
    return `in ${names[which]}, ${message.nth === 1 ? "the message" : "a retry"} from ${nodes[message.src]} to ${nodes[message.dest]} ${texts[0]}, but in ${names[1 - which]} it ${texts[1]}`;
  }
  const again = message.nth > 1;
  const group = all[which].filter(
    (one) => one.src === message.src && one.sent === message.sent && one.nth > 1 === again && !matches.has(key(one)),
  );
  const until = runs[1 - which].followed ? ` in the messages shown (up to ${seconds(runs[1 - which].followed)})` : "";
  return `${differs(group)}${all[1 - which].length === 0 || runs[1 - which].messages.columns.unseen ? " appear to send it" : until && " do so"}${until}`;
}

/** Which nodes have the value in their final reads, and since when if the page shows that. */
function ending(run, value) {
  const { unread } = run.values.columns;
  const since = run.nodes.map((node, n) => run.values.since(n, value));
  const say = (some, conjunction) => list(some.map((n) => run.nodes[n]), undefined, conjunction);
  const without = d3.range(since.length).filter((n) => since[n] === Infinity && (!unread.includes(n) || neverGot(run, n, value)));
  if (without.length > 0) {
    return without.every((n) => neverGot(run, n, value)) ? `the value never reaches ${say(without, "or")}` : `the value is missing from ${say(without)} at the end`;
  }
  if (unread.length > 0) {
    return `there is no final read for ${say(unread)}${unread.length < since.length ? ", but every other node has the value at the end" : ""}`;
  }
  return `all nodes have the value at ${since.every((time, n) => run.showsArrival(n, value, time)) ? seconds(Math.max(...since)) : "the end"}`;
}
