// How one value spread, as far as the records show: who had it from when, and at whom tries failed, and what stopped them.
import { count, millis, seconds } from "glomers/format";

/**
 * The way of a value.
 *
 * @returns for each node {name, node, had, from, message, hops, lastRead, tries}: when it first had the value (Infinity for never), which node
 *     (or "a client", or "a read", or null if that is not known) it is known from, and the messages with it that were sent to the node before
 *     it had it and did not arrive, by sender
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
  const message = messages?.of(value).find((i) => messages.dest(i) === node && run.isHandledAt(i, had));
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
  const own = (m?.of(value) ?? []).filter((i) => m.dest(i) === node && m.sent(i) <= had);
  const counted = new Set(own.filter((i) => m.isDelivered(i)).map((i) => m.id(i)));
  const bySource = new Map();
  for (const i of own) {
    if (!counted.has(m.id(i))) {
      counted.add(m.id(i));
      const of = bySource.get(m.src(i)) ?? { from: run.nodes[m.src(i)], count: 0, first: Infinity, last: 0, stoppedBy: new Map() };
      const by = m.lostBy(i); // null if it is still in flight
      of.count++;
      of.first = Math.min(of.first, m.sent(i));
      of.last = Math.max(of.last, m.sent(i));
      of.stoppedBy.set(by, (of.stoppedBy.get(by) ?? 0) + 1);
      bySource.set(m.src(i), of);
    }
  }
  return [...bySource.values()];
}

/** Tries on one link in words: such as "n4 sent the value at 0.179 s. That message was stopped by partition 1.". Several are counted until the node had it. */
export function tryText(run, { from, count: times, first, last, stoppedBy }, { name, had }) {
  const when = times === 1 ? `at ${run.clock(first)}` : `${times} times between ${run.clock(first)} and ${run.clock(last)}${had === Infinity ? "" : `, before ${name} had it`}`;
  const causes = [...stoppedBy].map(
    ([by, number]) => `${stoppedBy.size > 1 ? count(number, "message") : times === 1 ? "That message" : "Those messages"} ${number === 1 ? "was" : "were"} ${by === null ? "still in flight when the run ended" : `stopped by ${by}${during(run, by)}`}`,
  );
  return `${from} sent the value ${when}. ${causes.join(", and ")}.`;
}

function during(run, name) {
  const fault = run.faults.find((each) => each.name === name);
  return fault === undefined || run.steps ? "" : ` (${seconds(fault.begin)} to ${fault.open ? "the end" : seconds(fault.end)})`;
}

/** Whether the records prove that a value never reached a node. */
export function neverGot({ values, messages, operations }, node, value) {
  const brings = (i) => messages.dest(i) === node && messages.isDelivered(i);
  const asks = (i) => !operations.isRead(i) && operations.value(i) === value && operations.node(i) === node;
  return values.had(node, value) === Infinity && messages.hasAllOf(value) && !messages.of(value).some(brings) && !d3.range(operations.count).some(asks);
}

/** What is known about a node that does not have the value in the end; nothing is said that the page can't know. */
export function neverText(run, value, { name, node, tries: failed }) {
  if (!neverGot(run, node, value)) {
    return null;
  }
  if (failed.length === 0) {
    return `Nobody sent the value to ${name}.`;
  }
  const last = Math.max(...failed.map((each) => each.last));
  const stops = failed.flatMap((each) => [...each.stoppedBy.keys()]);
  const over = run.faults.filter((fault) => stops.includes(fault.name) && !fault.open && fault.end > last);
  const ended = over.map((fault) => `${fault.name} ended at ${run.clock(fault.end)}`).join(" and ");
  return `Nobody sent the value to ${name} after ${run.clock(last)}${ended ? `, even though ${ended}` : ""}.`;
}

/** How the value spread, in one line. */
export function spreadText(run, value, nodes) {
  const asked = d3.sort(nodes.filter((each) => each.from === "a client"), (each) => each.had);
  const holders = nodes.filter((each) => each.had < Infinity);
  const begun = asked[0]?.had ?? run.values.begun(value);
  const parts = [asked.length > 0 ? asked.map(({ name, had }) => `${name} got the value from a client at ${run.clock(had)}.`).join(" ") : "This page does not show which node got the value from a client."];
  const last = Math.max(...holders.map((each) => each.had));
  const within = run.steps ? `by ${run.clock(last)}` : `within ${millis(Math.max(0, last - begun))}`;
  const m = run.messages;
  if (holders.length > 1 && m) {
    const all = m.of(value);
    const brought = nodes.filter((each) => each.message !== null).length;
    const lost = all.filter((i) => m.lostBy(i) !== null).length;
    const hops = Math.max(...nodes.map((each) => each.hops));
    const isTraced = holders.every(({ from }) => from === "a client" || (from !== null && nodes[from].had < Infinity));
    parts.push(`The value spread to ${holders.length} of ${nodes.length} nodes${isTraced ? ` ${within}, in at most ${count(hops, "hop")}` : ""}.`);
    parts.push(`${count(all.length, "message")}${m.hasAllOf(value) ? "" : " on this page"} carried the value: ${brought} spread it to a new node, and ${lost} ${lost === 1 ? "was" : "were"} lost.`);
    const replies = m.repliesTo(value).filter((i) => m.lostBy(i) !== null).length;
    parts.push(...(replies > 0 ? [`${replies} of their replies ${replies === 1 ? "was" : "were"} lost.`] : []));
  }
  return parts.join(" ");
}
