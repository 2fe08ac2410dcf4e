// The terms of the page, in words.
import { h } from "glomers/dom";

const TERMS = [
  ["value", "A number that a client asked a node to broadcast. Every node should have it at the end."],
  ["stable", "The last read that shows the value began after the last read that lacks it. Its stable latency is how long reads lacked it after it was known."],
  ["stale", "Stable, but some read lacked the value although it was known: its stable latency is 1 ms or more."],
  ["lost", "The value was known, and the last read that lacks it began after the last read that shows it."],
  ["missing", "The value is lost, or one node's final read has it and another's lacks it."],
  ["never read", "No read shows the value."],
  ["nodes quiet", "How long nodes kept sending each other messages after the last request and the last fault."],
  ["fault", "What the test does to the network or to nodes. It affected a message if it stopped, delayed or duplicated it."],
  ["partition", "A fault that cuts the network into parts: no message gets from one part to another. Its shape is its first word: \"one\" cuts off one node, and \"majorities-ring\" lets each node reach a majority, but no two nodes the same one."],
  ["targets", "The limits of challenges 3d and 3e on the number of messages and on stable latency."],
];

/** The terms, folded. */
export function terms() {
  return h("details", { id: "terms" }, h("summary", {}, "What the words mean"), h("dl", {}, TERMS.map(([term, text]) => [h("dt", {}, term), h("dd", {}, text)])));
}

/** The question about a value that was lost, missing or stale. */
export function question(value, fate) {
  return `Why was value ${value} ${fate}?`;
}
