// How one value spread, as far as the records show: who had it from when, and from whom.
import { list } from "glomers/format";

/**
 * The way of a value.
 *
 * @returns for each node {name, node, had, from, lastRead}: when it first had the value (Infinity for never), and which node (or "a client", or
 *     null if that is not known) it got the value from
 */
export function journeyOf(run, value) {
  return run.nodes.map((name, node) => ({ name, node, had: run.values.had(node, value), from: source(run, node, value), lastRead: lastRead(run, node, value) }));
}

function source(run, node, value) {
  const had = run.values.had(node, value);
  if (had === Infinity) {
    return null;
  }
  const { operations, messages } = run;
  const message = messages.of(value).find((i) => messages.dest(i) === node && run.isHandledAt(i, had));
  // A request that repeats the value may still be waiting when a peer's message arrives.
  const isOvertaken = (i) => message !== undefined && operations.begin(i) > run.values.begun(value) && operations.begin(i) < had;
  for (let i = 0; i < operations.count; i++) {
    if (!operations.isRead(i) && operations.value(i) === value && operations.node(i) === node && operations.begin(i) <= had && !isOvertaken(i)) {
      return "a client";
    }
  }
  return message === undefined ? null : messages.src(message);
}

/** The last read of a node: when it began, and whether it showed the value. */
function lastRead(run, node, value) {
  const { operations } = run;
  for (let i = operations.count - 1; i >= 0; i--) {
    if (operations.isRead(i) && operations.node(i) === node && operations.shows(i, value) !== undefined) {
      return { time: run.timeOf(i, value), shows: operations.shows(i, value) };
    }
  }
  return null;
}

/** Whether the records prove that a value never reached a node. */
export function neverGot({ values, messages, operations }, node, value) {
  const brings = (i) => messages.dest(i) === node && messages.isDelivered(i);
  const asks = (i) => !operations.isRead(i) && operations.value(i) === value && operations.node(i) === node;
  return values.had(node, value) === Infinity && messages.hasAllOf(value) && !messages.of(value).some(brings) && !d3.range(operations.count).some(asks);
}

/** Says how often a node received a value, and from whom. */
export function deliveries(run, node, value) {
  const { operations, messages, nodes } = run;
  const isRequest = (i) => !operations.isRead(i) && operations.value(i) === value && operations.node(i) === node && operations.outcome(i) === "ok";
  const arrivals = [
    ...d3.range(operations.count).filter(isRequest).map((i) => ["a client", run.timeOf(i)]),
    ...messages.of(value).filter((i) => messages.dest(i) === node && messages.isDelivered(i)).map((i) => [nodes[messages.src(i)], messages.arrived(i)]),
  ];
  const sources = d3.sort(arrivals, ([, time]) => time).map(([from, time]) => `from ${from} at ${run.clock(time)}`);
  const times = `${messages.hasAllOf(value) ? "" : "at least "}${sources.length === 1 ? "once" : `${sources.length} times`}`;
  return `${nodes[node]} received the value ${times}${sources.length > 0 ? `: ${list(sources)}` : ""}.`;
}
