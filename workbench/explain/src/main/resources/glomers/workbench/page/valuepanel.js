// The value that is followed: a picker, and beside the diagram why it was lost or stale, and who had it.
import { h, prose } from "glomers/dom";
import { question } from "glomers/terms";
import { journeyOf, neverGot, neverText, spreadText, tryText } from "glomers/journey";
import { heldText } from "glomers/words";

/** How many lost values, and how many stale ones, can be picked from the list. Any other can be typed. */
const MOST_LISTED = 100;

const EXPLAINED = ["lost", "missing", "stale"];

/** Form controls that choose the value. */
export function picker(run, selection) {
  const { columns } = run.values;
  const latency = (value) => columns.latency[columns.value.indexOf(value)];
  const stale = run.values.withFate("stale").map((value) => [value, latency(value)]).sort((a, b) => b[1] - a[1]);
  const groups = [
    ["Lost", run.values.withFate("lost").map((value) => [value, `${value}`])],
    ["Missing from some nodes at the end", run.values.withFate("missing").map((value) => [value, `${value}`])],
    ["Stale (slowest first)", stale.map(([value, ms]) => [value, `${value}: stable latency ${ms} ms`])],
  ].filter(([, values]) => values.length > 0);
  const select = h(
    "select",
    { id: "pick-value", change: (event) => selection.follow(event.target.value === "" ? null : Number(event.target.value)) },
    h("option", { value: "" }, "all values"),
    groups.map(([name, values]) =>
      h("optgroup", { label: `${name}: ${values.length}` }, values.slice(0, MOST_LISTED).map(([value, text]) => h("option", { value }, text))),
    ),
  );
  const other = h("option", { value: "", hidden: true });
  select.append(other);
  const number = h("input", { id: "type-value", type: "number", step: 1, class: "short", placeholder: "type one", "aria-label": "or type a value" });
  number.addEventListener("change", () => selection.follow(number.value === "" ? null : Number(number.value)));
  const show = () => {
    const { value } = selection;
    number.value = value ?? "";
    const listed = [...select.options].some((option) => option !== other && option.value === String(value ?? ""));
    other.hidden = listed;
    other.value = other.textContent = listed ? "" : String(value);
    select.value = String(value ?? "");
  };
  selection.onChange(show);
  show();
  return [h("label", { for: "pick-value" }, "Value ", select), h("label", { for: "type-value" }, "or ", number)];
}

/** What is known about a value; empty for none. */
export function valuePanel(run, value) {
  if (value === null) {
    return [];
  }
  const fate = run.values.fate(value);
  const title = EXPLAINED.includes(fate) ? question(value, fate) : `How value ${value} spread`;
  return [h("h3", {}, title), ...explanation(run, value, fate)];
}

function explanation(run, value, fate) {
  const { results, values } = run;
  const explained = results.explanations.find((each) => each.value === value);
  const parts = [];
  if (explained) {
    parts.push(h("ol", { class: "facts" }, explained.text.map((sentence) => h("li", { class: "said" }, prose(sentence)))));
  }
  if (fate === "stale") {
    parts.push(h("p", { class: "stable-latency" }, latencyText(run, value)));
  }
  if (!values.has(value)) {
    const begun = values.broadcast.has(value);
    parts.push(h("p", {}, begun ? `This page has details for only ${values.count} of the ${values.total} values, and value ${value} is not among them.` : `This page has no record of a client broadcasting value ${value}.`));
    return parts;
  }
  if (!values.areTraced) {
    parts.push(h("p", {}, "It is not known which messages carried this value."));
    return parts;
  }
  const nodes = journeyOf(run, value);
  if (!explained) {
    parts.push(h("p", { class: "spread" }, spreadText(run, value, nodes)));
    if (!run.steps && EXPLAINED.includes(fate)) {
      parts.push(h("p", { class: "note" }, "The table shows what happened on each node."));
    }
  }
  parts.push(table(run, value, nodes));
  if (run.messages && !run.messages.hasAllOf(value)) {
    parts.push(h("p", { class: "note" }, run.messages.columns.unseen
      ? "The workbench can't always tell how a value reached a node, so other messages may have carried this value too."
      : `This page includes only ${run.messages.count} of the run's ${run.messages.total} messages, so other messages may have carried this value too.`));
  }
  return parts;
}

/** What the number in the list of values means. */
function latencyText(run, value) {
  const { columns } = run.values;
  const i = columns.value.indexOf(value);
  return `The value's stable latency is ${columns.latency[i]} ms. A node first acknowledged or showed the value at ${run.clock(columns.known[i])}, but a read ${columns.latency[i]} ms later still lacked it.`;
}

/** The frontier: who had it, and what stopped it on the way to the others. Nodes that are alike share a row or a paragraph. */
function table(run, value, nodes) {
  const alike = (key) => [...d3.group(nodes, (each) => JSON.stringify(key(each))).values()];
  const state = ({ node }) => (run.values.since(node, value) === Infinity ? "lacked" : "held");
  const cells = (each) => [hadText(run, value, each), each.lastRead === null ? "" : `${each.lastRead.shows ? "shows it" : "lacks it"} at ${run.clock(each.lastRead.time)}`];
  const sendersAndCauses = ({ tries }) => d3.sort(new Set(tries.map((i) => `${run.messages.src(i)} ${run.messages.lostBy(i)}`)));
  const undelivered = alike((each) => [sendersAndCauses(each), each.had === Infinity, neverGot(run, each.node, value)])
    .map((group) => [tryText(run, group), neverText(run, value, group)].join(" ").trim())
    .filter((text) => text !== "");
  return h(
    "table",
    { class: "frontier" },
    h("caption", {}, `Which nodes had value ${value}`),
    h("thead", {}, h("tr", {}, ["Nodes", "Had it", "Last read"].map((name) => h("th", { scope: "col" }, name)))),
    h(
      "tbody",
      {},
      alike((each) => [state(each), cells(each)]).map((group) =>
        h(
          "tr",
          { class: state(group[0]) },
          h("th", { scope: "row" }, group.map((each) => each.name).join(", ")),
          cells(group[0]).map((text) => h("td", {}, prose(text))),
        ),
      ),
    ),
    h("tfoot", {}, undelivered.map((text) => h("tr", {}, h("td", { colspan: 3 }, prose(text))))),
  );
}

function hadText(run, value, { node, had, from }) {
  if (had === Infinity) {
    return neverGot(run, node, value) ? "never" : "unknown (not in any read)";
  }
  const source = from === null ? "" : ` (sent by ${typeof from === "number" ? run.nodes[from] : from})`;
  return heldText(run, node, value, source);
}
