// How one value spread, as far as the records show: who had it from when, and at whom tries failed, and what stopped them.
import { count, list, millis, seconds } from "glomers/format";

/**
 * The way of a value.
 *
 * @returns for each node {name, node, had, from, message, hops, lastRead, tries}: when it first had the value (Infinity for never), which node
 *     (or "a client", or "a read", or null if that is not known) it is known from, and the messages with it that were sent to the node before
 *     it had it and did not arrive
 */
export function journeyOf(run, value) {
  const nodes = run.nodes.map((name, node) => ({ name, node, had: run.values.had(node, value), ...source(run, node, value), lastRead: lastRead(run, node, value), tries: [] }));
  for (const each of nodes) {
    each.tries = tries(run, value, each);
  }
  const hopsOf = (each, left) => (typeof each.from !== "number" || left === 0 ? 0 : 1 + hopsOf(nodes[each.from], left - 1));
  nodes.forEach((each) => (each.hops = hopsOf(each, nodes.length)));
  return nodes;
}

function source(run, node, value) {
  const had = run.values.had(node, value);
  if (had === Infinity) {
    return { from: null, message: null };
  }
  const { operations, messages } = run;
  const message = messages.of(value).find((i) => messages.dest(i) === node && run.isHandledAt(i, had));
  // A request that repeats the value may still be waiting when a peer's message arrives.
  const isOvertaken = (i) => message !== undefined && operations.begin(i) > run.values.begun(value) && operations.begin(i) < had;
  for (let i = 0; i < operations.count; i++) {
    if (!operations.isRead(i) && operations.value(i) === value && operations.node(i) === node && operations.begin(i) <= had && !isOvertaken(i)) {
      return { from: "a client", message: null };
    }
  }
  return message === undefined ? { from: null, message: null } : { from: messages.src(message), message };
}

/** The last read of a node: when it began, and whether it showed the value. */
function lastRead(run, node, value) {
  const { operations } = run;
  for (let i = operations.count - 1; i >= 0; i--) {
    if (operations.isRead(i) && operations.node(i) === node && operations.shows(i, value) !== undefined) {
      return { time: operations.begin(i), shows: operations.shows(i, value) };
    }
  }
  return null;
}

/** Of a message that the network duplicated, the copies count as one, and only if none of them arrived. */
function tries(run, value, { node, had }) {
  const m = run.messages;
  const own = m.of(value).filter((i) => m.dest(i) === node && m.sent(i) <= had);
  const delivered = new Set(own.filter((i) => m.isDelivered(i)).map((i) => m.id(i)));
  return d3.groups(own.filter((i) => !delivered.has(m.id(i))), (i) => m.id(i)).map(([, [first]]) => first);
}

/** Describes the undelivered messages to some nodes, such as "n4 sent the value to n1 at 0.179 s. That message was stopped by partition 1.". */
export function tryText(run, nodes) {
  const m = run.messages;
  const failed = nodes.flatMap((each) => each.tries);
  if (failed.length === 0) {
    return null;
  }
  const senders = d3.sort(new Set(failed.map((i) => m.src(i)))).map((node) => run.nodes[node]);
  const [first, last] = d3.extent(failed, (i) => m.sent(i)).map((time) => run.clock(time));
  const before = nodes[0].had === Infinity ? "" : `, before ${those(nodes)} had it`;
  const when = first === last ? `at ${first}` : `in ${count(failed.length, "message")} between ${first} and ${last}${before}`;
  const stoppedBy = d3.rollup(failed, (alike) => alike.length, (i) => m.lostBy(i));
  const causes = [...stoppedBy].map(
    ([by, number]) => `${stoppedBy.size > 1 ? count(number, "message") : number === 1 ? "That message" : "Those messages"} ${number === 1 ? "was" : "were"} ${by === null ? "still in flight when the run ended" : `stopped by ${by}${during(run, by)}`}`,
  );
  return `${list(senders, Infinity)} sent the value to ${list(nodes.map((each) => each.name), Infinity)} ${when}. ${causes.join(", and ")}.`;
}

const those = (nodes) => (nodes.length === 1 ? nodes[0].name : "those nodes");

function during(run, name) {
  const fault = run.faults.find((each) => each.name === name);
  return fault === undefined ? "" : ` (${seconds(fault.begin)} to ${fault.open ? "the end" : seconds(fault.end)})`;
}

/** Whether the records prove that a value never reached a node. */
export function neverGot({ values, messages, operations }, node, value) {
  const brings = (i) => messages.dest(i) === node && messages.isDelivered(i);
  const asks = (i) => !operations.isRead(i) && operations.value(i) === value && operations.node(i) === node;
  return values.had(node, value) === Infinity && messages.hasAllOf(value) && !messages.of(value).some(brings) && !d3.range(operations.count).some(asks);
}

/** Says when the attempts to reach some nodes ended; null unless the records prove that the value never reached them. */
export function neverText(run, value, nodes) {
  if (!nodes.every(({ node }) => neverGot(run, node, value))) {
    return null;
  }
  const failed = nodes.flatMap((each) => each.tries);
  if (failed.length === 0) {
    return `Nobody sent the value to ${list(nodes.map((each) => each.name), Infinity, "or")}.`;
  }
  const last = d3.max(failed, (i) => run.messages.sent(i));
  const stops = failed.map((i) => run.messages.lostBy(i));
  const over = run.faults.filter((fault) => stops.includes(fault.name) && !fault.open && fault.end > last);
  const ended = over.map((fault) => `${fault.name} ended at ${run.clock(fault.end)}`).join(" and ");
  return `Nobody sent the value to ${those(nodes)} after ${run.clock(last)}${ended ? `, even though ${ended}` : ""}.`;
}

/** Describes the broadcast of a value that no node is known to have got from a client. */
function requestText(run, value) {
  const { operations } = run;
  const i = d3.range(operations.count).find((k) => !operations.isRead(k) && operations.value(k) === value);
  if (i === undefined) {
    return "This page does not show which node got the value from a client.";
  }
  const [node, time] = [operations.node(i), operations.begin(i)];
  const wasDown = run.faults.some(({ down, begin, end }) => down.includes(node) && begin <= time && time < end);
  return `A client sent the value to ${run.nodes[node]} at ${run.clock(time)}${wasDown ? `, but ${run.nodes[node]} was down` : ""}.`;
}

/** How the value spread, in sentences. The first names its origin, and the second says how far it got. */
export function spreadSentences(run, value, nodes) {
  const asked = d3.sort(nodes.filter((each) => each.from === "a client"), (each) => each.had);
  const holders = nodes.filter((each) => each.had < Infinity);
  const begun = asked[0]?.had ?? run.values.begun(value);
  const parts = [asked.length > 0 ? asked.map(({ name, had }) => `${name} got the value from a client at ${run.clock(had)}.`).join(" ") : requestText(run, value)];
  const last = Math.max(...holders.map((each) => each.had));
  const within = `within ${millis(Math.max(0, last - begun))}`;
  const m = run.messages;
  if (holders.length > 1) {
    const all = m.of(value);
    const brought = nodes.filter((each) => each.message !== null).length;
    const lost = all.filter((i) => m.lostBy(i) !== null).length;
    const hops = Math.max(...nodes.map((each) => each.hops));
    const isTraced = holders.every(({ from }) => from === "a client" || (from !== null && nodes[from].had < Infinity));
    parts.push(`The value spread to ${holders.length} of ${nodes.length} nodes${isTraced ? ` ${within}, in at most ${count(hops, "hop")}` : ""}.`);
    parts.push(`In all, ${count(all.length, "message")}${m.hasAllOf(value) ? "" : " on this page"} carried the value: ${brought} spread it to a new node, and ${lost} ${lost === 1 ? "was" : "were"} lost.`);
    const replies = m.repliesTo(value).filter((i) => m.lostBy(i) !== null).length;
    parts.push(...(replies > 0 ? [`On the way back, ${replies} ${replies === 1 ? "reply was" : "replies were"} lost.`] : []));
  }
  return parts;
}
