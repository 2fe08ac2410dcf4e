// The terms of the page, in words.
import { h } from "glomers/dom";

const TERMS = [
  ["value", "A number that a client asked a node to broadcast. Every node should have it at the end."],
  ["delay", "How long a value was still missing from some reads after a node first acknowledged or showed it. Maelstrom calls it stable latency."],
  ["stable", "Maelstrom's word for a value that the last successful read shows."],
  ["stale", "Maelstrom's word for a stable value with a delay of at least 1 ms."],
  ["lost", "Maelstrom's word for a value that the last successful read lacks, although it was acknowledged or seen before that read began."],
  ["missing", "A node's final read lacks the value, although it was acknowledged or another node shows it."],
  ["never read", "Maelstrom's word for a value that is neither stable nor lost. Either it was never acknowledged, or no successful read began after the acknowledgement."],
  ["nodes quiet", "How long nodes kept sending each other messages after the workload and faults ended."],
  ["fault", "A network or node failure that the test causes on purpose. A fault affects a message by stopping, delaying or duplicating it."],
  ["partition", "A fault that cuts the links between some nodes. Some kinds of partition have names: for example, \"one\" isolates a single node, and \"majorities-ring\" lets each node hear from a different majority of the nodes."],
  ["targets", "The limits that challenges 3d and 3e set on the number of messages and on the delay."],
];

/** The terms, folded. */
export function terms() {
  return h("details", { id: "terms" }, h("summary", {}, "What the words mean"), h("dl", {}, TERMS.map(([term, text]) => [h("dt", {}, term), h("dd", {}, text)])));
}

/** The question about a value that is missing or was delayed. */
export function question(value, fate) {
  return fate === "stale" ? `Why was value ${value} delayed?` : `Why is value ${value} missing?`;
}
