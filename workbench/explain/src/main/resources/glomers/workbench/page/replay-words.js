// The steps of the replay in words.
import { list } from "glomers/format";
import { KIND } from "glomers/replay-events";
import { faultText } from "glomers/words";

/** What happens in a step, in one sentence. */
export function sentence(events, step) {
  const { run, kind, ref } = events;
  const k = step[step.length - 1];
  const i = ref[k];
  const { operations, messages } = run;
  switch (kind[k]) {
    case KIND.FAULT_BEGIN:
      return `${faultText(run, run.faults[i], false)}.`;
    case KIND.FAULT_END:
      return `${faultText(run, run.faults[i], true)}.`;
    case KIND.INVOKE:
      return operations.isRead(i) ? `A client reads from ${on(run, i)}.` : `A client asks ${on(run, i)} to broadcast value ${operations.value(i)}.`;
    case KIND.COMPLETE:
      return operations.outcome(i) === "ok"
        ? `${on(run, i)} answers the ${asked(operations, i)}.`
        : `The ${asked(operations, i)} ${operations.isRead(i) ? "does not succeed" : "is not acknowledged"}: ${on(run, i)} ${operations.outcome(i)}.`;
    case KIND.SEND:
      return `${run.nodes[messages.src(i)]} sends ${sendsText(run, step.map((s) => ref[s]))}.`;
    default:
      return arrival(events, k, i);
  }
}

/** Names the receivers of each type of message, such as "broadcast_ok to n1, and broadcast (value 7) to n2 and n3". */
function sendsText(run, sent) {
  const { messages, nodes } = run;
  const receivers = (some) => list([...new Set(some.map((i) => nodes[messages.dest(i)]))]);
  return d3.groups(sent, (i) => messages.type(i)).map(([, some]) => `${contents(run, some)} to ${receivers(some)}`).join(", and ");
}

function arrival(events, k, i) {
  const { run } = events;
  const { messages, nodes } = run;
  const what = contents(run, [i]);
  if (messages.lostBy(i) !== null) {
    return `The message "${what}" from ${nodes[messages.src(i)]} to ${nodes[messages.dest(i)]} is lost due to ${messages.lostBy(i)}.`;
  }
  const gains = d3.range(events.firstGain[k], events.firstGain[k + 1]).filter((g) => events.gainNode[g] === messages.dest(i) && events.gainSign[g] > 0);
  const gained = gains.map((g) => events.gainValue[g]);
  const isHeld = (value) => run.values.held(messages.dest(i), value).some(([from, until]) => from <= messages.arrived(i) && messages.arrived(i) <= until);
  const isKnown = !messages.isReply(i) && messages.values(i).some((value) => value === (events.value ?? value)) && messages.values(i).every(isHeld);
  const news = gained.length > 0 ? `, and now has ${valueList(gained)}` : isKnown ? `, but ${events.value === null ? "learns nothing new" : `already has value ${events.value}`}` : "";
  return `${nodes[messages.dest(i)]} receives ${what} from ${nodes[messages.src(i)]}${news}.`;
}

/** Describes messages of one type: with their values if these are the same, or else with their number. */
function contents(run, ids) {
  const { messages } = run;
  const type = messages.type(ids[0]);
  const values = messages.values(ids[0]);
  const alike = ids.every((i) => messages.values(i).join() === values.join());
  if (!alike || new Set(ids.map((i) => messages.dest(i))).size < ids.length) {
    return `${ids.length} ${type} messages`;
  }
  return values.length === 0 ? type : `${type} (${valueList(values)})`;
}

function valueList(values) {
  return `${values.length === 1 ? "value" : "values"} ${list(values)}`;
}

/** A short text for a message in flight: its values, or else its type. */
export function label(messages, i) {
  const values = messages.values(i);
  return values.length === 0 ? messages.type(i) : values.length <= 3 ? values.join(" ") : `${values.length} values`;
}

/** What a client wants of a node, or got, for a moment of the replay. */
export function tag(events, k) {
  const { operations } = events.run;
  const i = events.ref[k];
  const what = operations.isRead(i) ? "read" : `broadcast ${operations.value(i)}`;
  return events.kind[k] === KIND.INVOKE ? what : `${what}: ${operations.outcome(i)}`;
}

function asked(operations, i) {
  return operations.isRead(i) ? "read" : `request to broadcast value ${operations.value(i)}`;
}

function on(run, i) {
  return run.nodes[run.operations.node(i)];
}
