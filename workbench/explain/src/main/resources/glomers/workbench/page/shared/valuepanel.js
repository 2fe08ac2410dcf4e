// The value that is followed: a picker, and beside the diagram why it is missing or was delayed, and who had it.
import { facts, h, prose } from "glomers/dom";
import { question } from "glomers/terms";
import { deliveries, journeyOf, neverGot } from "glomers/journey";
import { heldText } from "glomers/words";

/** A longer list would make the page slow. Any other value can be typed. */
const MAX_LISTED = 2000;

/** Digits that are typed within this many milliseconds of each other form one number. */
const TYPING_PAUSE = 1000;

const EXPLAINED = ["missing", "stale"];

/** The control that chooses a value. It lists first the missing ones, then the stale ones from the slowest, then the others. */
export function picker(run, selection) {
  const { values } = run;
  const all = new Set([...EXPLAINED.flatMap((fate) => d3.sort(values.withFate(fate), (value) => fate === "stale" && -values.latency(value))), ...values.broadcast.keys(), ...values.columns.value]);
  const option = (value, fate = isRepeated(run, value) ? "duplicate" : values.fate(value) ?? (run.isNeverBroadcast(value) ? "not broadcast" : "no details")) => new Option(`${value}: ${fate === "stale" ? `delay ${values.latency(value)} ms` : { stable: "no delay" }[fate] ?? fate}`, value);
  const select = h(
    "select",
    { id: "pick-value", change: () => selection.follow(select.value === "" ? null : Number(select.value)) },
    new Option("all values", ""),
    [...all].slice(0, MAX_LISTED).map((value) => option(value)),
    all.size > MAX_LISTED ? h("option", { disabled: true }, "for more, close this list and type a number") : null,
  );
  // A browser's own search would stop at 82 when the reader types 8.
  let [typed, typedAt] = ["", 0];
  select.addEventListener("keypress", (event) => {
    if (/^\d$/.test(event.key)) {
      event.preventDefault();
      [typed, typedAt] = [(event.timeStamp - typedAt < TYPING_PAUSE ? typed : "") + event.key, event.timeStamp];
      selection.follow(Number(typed));
    } else {
      typed = "";
    }
  });
  const listed = select.length;
  const show = () => {
    select.length = listed; // a typed value is in the list only while it is chosen
    const chosen = select.querySelector(`[value="${selection.value ?? ""}"]`) ?? select.appendChild(option(selection.value));
    chosen.selected = true;
  };
  selection.onChange(show);
  show();
  return h("label", {}, "Value ", select);
}

/** A numbered explanation of a value, and the table of nodes. */
export function valuePanel(run, value) {
  if (value === null) {
    return [];
  }
  const fate = run.values.fate(value);
  const title = run.stories[value] && !isRepeated(run, value) ? question(value, fate) : run.values.has(value) ? `How value ${value} spread` : `Value ${value}`;
  return [h("h3", {}, title), ...explanation(run, value)];
}

function explanation(run, value) {
  const { values, messages } = run;
  const explained = run.stories[value];
  if (run.isNeverBroadcast(value)) {
    return [h("p", {}, `Nobody broadcast value ${value}.`)];
  }
  if (!values.has(value) || !values.areTraced) {
    const why = values.has(value) ? "It is not known which messages carried this value." : `This page has no details for value ${value}.`;
    return [explained ? facts(explained) : h("p", {}, why)];
  }
  const nodes = journeyOf(run, value);
  const parts = [facts(isRepeated(run, value) ? [deliveries(run, run.repeatingNode, value)] : (explained ?? [])), table(run, value, nodes)];
  if (values.fate(value) === "missing" && !explained) {
    parts.push(h("p", { class: "note" }, "This page does not explain why this value is missing. The diagram shows its messages."));
  }
  if (!messages.hasAllOf(value)) {
    const why = messages.columns.unseen ? "The workbench can't always tell how a value reached a node" : `This page includes only ${messages.included} of the run's ${messages.total} messages`;
    parts.push(h("p", { class: "note" }, `${why}, so other messages may have carried this value too.`));
  }
  return parts;
}

/** Groups the nodes for which a function returns equal data. */
function alike(nodes, key) {
  return [...d3.group(nodes, (each) => JSON.stringify(key(each))).values()];
}

/** Whether the verdict is about a read that shows the value twice. */
function isRepeated(run, value) {
  return run.repeatingNode !== null && run.opening.values.includes(value);
}

/** Which nodes had the value, and since when. Nodes that are alike share a row. */
function table(run, value, nodes) {
  const state = ({ node }) => (run.values.since(node, value) === Infinity ? "lacked" : "held");
  const cells = (each) => [hadText(run, value, each), each.lastRead === null ? "" : `${each.lastRead.shows ? "shows it" : "lacks it"} at ${run.clock(each.lastRead.time)}`];
  return h(
    "table",
    { class: "frontier" },
    h("caption", {}, `Which nodes had value ${value}`),
    h("thead", {}, h("tr", {}, ["Nodes", "Had it", "Last read"].map((name) => h("th", { scope: "col" }, name)))),
    h(
      "tbody",
      {},
      alike(nodes, (each) => [state(each), cells(each)]).map((group) =>
        h(
          "tr",
          { class: state(group[0]) },
          h("th", { scope: "row" }, group.map((each) => each.name).join(", ")),
          cells(group[0]).map((text) => h("td", {}, prose(text))),
        ),
      ),
    ),
  );
}

function hadText(run, value, { node, had, from }) {
  if (had === Infinity) {
    return neverGot(run, node, value) ? "never" : "unknown (not in any read)";
  }
  const source = from === null ? "" : ` (sent by ${typeof from === "number" ? run.nodes[from] : from})`;
  return heldText(run, node, value, source);
}
