// What happened, in words: for the labels and tooltips of a space-time diagram.
import { describe } from "glomers/bands";
import { pageCutOff } from "glomers/choose";
import { millis } from "glomers/format";

/** What a step of a diagram is about. */
export function textOf(run, events, value) {
  const [event] = events;
  const { messages, nodes } = run;
  switch (event.kind) {
    case "fault":
      return faultText(run, run.faults[event.i], false);
    case "repeats":
      return `${event.i.count} more lost to ${event.i.cause}, up to ${run.clock(event.i.last)}`;
    case "heal":
      return faultText(run, run.faults[event.i], true);
    case "broadcast":
      return operationText(run, event.i, value);
    case "read": {
      const reads = d3.sort(events.filter(({ kind }) => kind === "read"), ({ node }) => node);
      const alike = d3.groups(reads, ({ i }) => operationText(run, i, value, "it"));
      return alike.map(([, some]) => operationText(run, some[0].i, value, some.map(({ node }) => nodes[node]).join(", "))).join("; ");
    }
    case "arrival":
      return `${linkOf(run, event.i)} ${typeOf(run, event.i, value)} arrives`;
    case "loss":
      return `${linkOf(run, event.i)} ${typeOf(run, event.i, value)} lost to ${messages.lostBy(event.i)}`;
    default: {
      const receivers = ([, sends]) => [...new Set(sends.map(({ i }) => nodes[messages.dest(i)]))].join(", ");
      const byType = (sends) => d3.groups(sends, ({ i }) => typeOf(run, i, value));
      const what = ([, sends]) => d3.groups(byType(sends), receivers).map(([to, types]) => `${types.map(([type]) => type).join(" and ")} to ${to}`).join(", and ");
      const alike = d3.groups(d3.groups(events, ({ node }) => nodes[node]), what);
      return alike.map(([text, senders]) => `${senders.map(([name]) => name).join(", ")} ${senders.length > 1 ? "send" : "sends"} ${text}`).join("; ");
    }
  }
}

/** Why a view has no messages: names each choice that narrows it. */
export function whyEmpty(run, { value, window: [from, to], isWholeRun }, node = null, type = null) {
  if (run.isNeverBroadcast(value)) {
    return "";
  }
  const cutOff = pageCutOff(run, value);
  if (cutOff <= Math.max(from, run.values.begun(value))) {
    return `This page has no room for the messages after ${run.clock(cutOff)}.`;
  }
  const choices = [
    type === null ? "" : ` of type ${type}`,
    node === null ? " between nodes" : ` from or to ${run.nodes[node]}`,
    value === null ? "" : ` for value ${value}`,
    isWholeRun ? "" : ` from ${run.clock(from)} to ${run.clock(to)}`,
  ];
  const buttons = [value === null ? [] : '"all values"', isWholeRun ? [] : '"Whole run"'].flat();
  return `This page has no messages${choices.join("")}.${buttons.length > 0 ? ` To see more, choose ${buttons.join(" or ")}.` : ""}`;
}

/** What begins with a fault, or ends with it. */
function faultText(run, fault, isOver) {
  const nodes = isOver ? fault.back : fault.down;
  if (nodes.length > 0) {
    return `${nodes.map((n) => run.nodes[n]).join(", ")} ${isOver ? "restarted" : "crashed"} (${fault.name})`;
  }
  return isOver ? `${fault.name} ends` : `${fault.name} begins: ${fault.extent}`;
}

/** When a node had a value: such as "0.082 s until n0 crashed at 2.856 s; had the value again from 4.000 s". The source is whom it first had the value from. */
export function heldText(run, node, value, source = "") {
  const begin = (from) => (run.showsArrival(node, value, from) ? run.clock(from) : "an unknown time");
  const crashes = (time) => run.faults.some((fault) => fault.begin === time && fault.down.includes(node));
  const end = (until) => (crashes(until) ? ` until ${run.nodes[node]} crashed at ${run.clock(until)}` : `, but no read after ${run.clock(until)} showed the value`);
  return run.values
    .held(node, value)
    .map(([from, until], i) => `${i === 0 ? "" : "had the value again from "}${begin(from)}${i === 0 ? source : ""}${until === Infinity ? "" : end(until)}`)
    .join("; ");
}

/** The type of a message, and what it carries unless it has the followed value. */
function typeOf(run, i, value) {
  const values = run.messages.values(i).includes(value) ? [] : run.messages.values(i);
  const carried = values.length === 0 ? "" : values.length === 1 ? ` ${values[0]}` : ` (${values.length} values)`;
  return run.messages.type(i) + carried;
}

/** The nodes that a message goes between. */
function linkOf(run, i) {
  return `${run.nodes[run.messages.src(i)]} → ${run.nodes[run.messages.dest(i)]}`;
}

/** A client's operation. Equal operations share a text, which then names all their nodes. */
export function operationText(run, i, value, node = run.nodes[run.operations.node(i)] ?? "a node") {
  const { operations } = run;
  const end = operations.outcome(i) === "ok" ? "" : `, but ${node} ${operations.outcome(i)}`;
  if (!operations.isRead(i)) {
    return `client to ${node}: broadcast ${operations.value(i)}${end || ", acknowledged"}`;
  }
  const shows = value === null ? undefined : operations.shows(i, value);
  return `client to ${node}: read${shows === undefined ? end : shows ? ` shows value ${value}` : ` lacks value ${value}`}`;
}

/** A message, line by line. */
export function messageLines(run, i) {
  const { messages } = run;
  const arrived = messages.arrived(i);
  const lostBy = messages.lostBy(i);
  const took = arrived === Infinity ? "" : ` (${millis(arrived - messages.sent(i))})`;
  const end = arrived === Infinity ? "in flight at the end" : `${lostBy === null ? "arrived" : `lost to ${lostBy}`} at ${run.clock(arrived)}${took}`;
  return [
    `message ${messages.id(i)}: ${linkOf(run, i)}, ${messages.type(i)}`,
    `sent at ${run.clock(messages.sent(i))}, ${end}`,
    messages.body(i),
  ];
}

/** A fault, and whom it kept apart. */
export function faultLines(run, fault) {
  const { nodes } = run;
  const lines = describe(fault);
  for (const [n, node] of nodes.entries()) {
    const others = nodes.filter((other, o) => fault.links.some(([from, to]) => from === n && to === o));
    if (others.length > 0) {
      lines.push(`${node} could not reach ${others.join(", ")}`);
    }
  }
  return lines.slice(0, 14);
}
