// The value that is followed: a picker, and beside the diagram why it was lost or stale, and who had it.
import { facts, h, prose } from "glomers/dom";
import { list } from "glomers/format";
import { question } from "glomers/terms";
import { journeyOf, neverGot, neverText, spreadSentences, tryText } from "glomers/journey";
import { heldText } from "glomers/words";

/** A longer list would make the page slow. Any other value can be typed. */
const MAX_LISTED = 2000;

/** Digits that are typed within this many milliseconds of each other form one number. */
const TYPING_PAUSE = 1000;

const EXPLAINED = ["lost", "missing", "stale"];

/** The control that chooses a value. It lists first the lost and missing ones, then the stale ones from the slowest, then the others. */
export function picker({ values }, selection) {
  const all = new Set([...EXPLAINED.flatMap((fate) => d3.sort(values.withFate(fate), (value) => fate === "stale" && -values.latency(value))), ...values.broadcast.keys(), ...values.columns.value]);
  const option = (value, fate = values.fate(value) ?? "no details") => new Option(`${value}: ${fate === "stale" ? `delay ${values.latency(value)} ms` : { lost: "missing", stable: "no delay" }[fate] ?? fate}`, value);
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
  const title = EXPLAINED.includes(fate) ? question(value, fate) : run.values.has(value) ? `How value ${value} spread` : `Value ${value}`;
  return [h("h3", {}, title), ...explanation(run, value)];
}

function explanation(run, value) {
  const { results, values, messages } = run;
  const explained = results.explanations.find((each) => each.value === value)?.text;
  if (!values.has(value) || !values.areTraced) {
    const why = values.has(value) ? "It is not known which messages carried this value." : `This page has no details for value ${value}.`;
    return [explained ? facts(explained) : h("p", {}, why)];
  }
  const nodes = journeyOf(run, value);
  const parts = [facts(explained ?? story(run, value, nodes)), table(run, value, nodes)];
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

/** Explains a value that the results don't explain: how it spread, and what stopped it. Nodes that are alike share a sentence. */
function story(run, value, nodes) {
  const sendersAndCauses = ({ tries }) => d3.sort(new Set(tries.map((i) => `${run.messages.src(i)} ${run.messages.lostBy(i)}`)));
  const groups = alike(nodes, (each) => [sendersAndCauses(each), each.had === Infinity, neverGot(run, each.node, value)]);
  const [origin, reach, ...totals] = spreadSentences(run, value, nodes);
  const crashes = d3.sort(run.faults, ({ begin }) => begin).map(({ down, begin }) => {
    const holders = down.filter((n) => tookValue(run, n, value, begin));
    return holders.length > 0 && `${list(holders.map((n) => run.nodes[n]))} had the value, but crashed at ${run.clock(begin)}.`;
  });
  const stale = run.values.fate(value) === "stale" && `A read still lacked the value ${run.values.latency(value)} ms after a node first acknowledged or showed it.`;
  return [origin, reach, ...groups.flatMap((group) => [tryText(run, group), neverText(run, value, group)]), ...crashes, stale, ...totals].filter(Boolean);
}

/** Whether the crash at a time took the value from a node for good, or for long enough that a read missed it. */
function tookValue({ values, operations }, node, value, time) {
  const missed = ([back]) => operations.columns.begin.some((at, i) => time <= at && at <= back && operations.node(i) === node && operations.shows(i, value) === false);
  return values.held(node, value).some(([, until], k, all) => until === time && (!all[k + 1] || missed(all[k + 1])));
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
