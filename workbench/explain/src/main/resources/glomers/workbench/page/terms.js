// The terms of the page, in words.
import { h } from "glomers/dom";

const TERMS = [
  ["value", "A number that a client asked a node to broadcast. Every node should have it at the end."],
  ["stable", "The last successful read shows the value. Stable latency is how long a value was still missing from some reads after a node first acknowledged or showed it."],
  ["stale", "The value is stable, but reads did not show it consistently at first: its stable latency is at least 1 ms."],
  ["lost", "The value is missing from the last successful read, although it was acknowledged or seen before that read began."],
  ["missing", "The value is lost, or only some nodes show it in their final reads."],
  ["never read", "The value is neither stable nor lost. Either it was never acknowledged, or no successful read began after the acknowledgement."],
  ["nodes quiet", "How long nodes kept sending each other messages after the workload and faults ended."],
  ["fault", "A network or node failure that the test causes on purpose. A fault affects a message by stopping, delaying or duplicating it."],
  ["partition", "A fault that cuts the links between some nodes. Some kinds of partition have names: for example, \"one\" isolates a single node, and \"majorities-ring\" lets each node hear from a different majority of the nodes."],
  ["targets", "The limits that challenges 3d and 3e set on the number of messages and on stable latency."],
];

/** The terms, folded. */
export function terms() {
  return h("details", { id: "terms" }, h("summary", {}, "What the words mean"), h("dl", {}, TERMS.map(([term, text]) => [h("dt", {}, term), h("dd", {}, text)])));
}

/** The question about a value that was lost, missing or stale. */
export function question(value, fate) {
  return `Why was value ${value} ${fate}?`;
}
