// The journey of one value through each program, side by side, from the same seed; and where the programs part.
import { h, section } from "glomers/dom";
import { count, seconds } from "glomers/format";
import { legendOf } from "glomers/chart";
import { choose } from "glomers/choose";
import { eventsOf, Steps } from "glomers/events";
import { sentences } from "glomers/parting";
import { Rows } from "glomers/rows";
import { Run } from "glomers/run";
import { LEGEND, replySwitch } from "glomers/marks";
import { spaceTime } from "glomers/spacetime";

/** How many messages of a program are drawn at most, and how many rows if each step has its own. */
const MOST_MESSAGES = 600;
const MOST_ROWS = 150;
const TOO_MANY = "There are too many events to give each one its own row.";

/** @returns null if there is nothing to show; else the element, and what draws it when it is in the page */
export function sameValue({ programs, scenarios }) {
  const all = scenarios.filter((scenario) => scenario.journeys !== null);
  if (all.length === 0) {
    return null;
  }
  const names = programs.map((program) => program.label);
  const pairs = programs.map(({ before }, r) => [before, r]).filter(([before]) => before >= 0);
  const failsUser = ({ name, runs }) => programs.some((program, r) => !program.isOurs && !program.notWrittenFor.includes(name) && runs[r].results["valid?"] === false);
  const chosen = { scenario: all.find(failsUser) ?? all.find((scenario) => scenario.journeys.telling) ?? all[0], value: null, toScale: false, allReplies: false };
  const parts = h("ul", { id: "parting" });
  const note = h("p", { class: "note" });
  const faults = h("p", { class: "note", id: "other-faults" });
  const columns = h("div", { class: "columns journey-columns", tabindex: 0, role: "region", "aria-label": "How the value spreads in each program" });
  const pickValue = h("select", { id: "pick-value", class: "long", "aria-label": "Value", change: () => show({ value: Number(pickValue.value) }) });
  const pickScenario = h(
    "select",
    { id: "pick-scenario", class: "long", "aria-label": "Scenario", change: () => show({ scenario: all[pickScenario.selectedIndex], value: null }) },
    all.map((scenario) => h("option", { value: scenario.name, selected: scenario === chosen.scenario }, `${scenario.name}: ${scenario.settings}`)),
  );
  const scale = h("button", { type: "button", "aria-pressed": "false", click: () => show({ toScale: !chosen.toScale }) }, "Draw time to scale");
  const replies = replySwitch((allReplies) => show({ allReplies }));
  const runsOf = cached((scenario) => scenario.journeys.runs.map((data) => new Run(data)));

  function show(changes) {
    Object.assign(chosen, changes);
    const { scenario } = chosen;
    const runs = runsOf(scenario);
    if (chosen.value === null) {
      chosen.value = scenario.journeys.values[0];
      pickValue.replaceChildren(...scenario.journeys.values.map((value) => h("option", { value }, `${value}: ${fates(names, runs, value)}`)));
    }
    scale.setAttribute("aria-pressed", String(chosen.toScale));
    faults.textContent = haveSameFaults(runs) ? "" : whyFaultsDiffer(runs);
    parts.replaceChildren(...pairs.map((pair) => h("li", {}, sentences(pair.map((r) => names[r]), pair.map((r) => runs[r]), chosen.value).join(" "))));
    draw(runs);
  }

  function draw(runs) {
    const { value, toScale, allReplies } = chosen;
    const stretch = stretchOf(runs, value);
    const picks = runs.map((run) => ({ ...choose(run, { value, window: stretch, allReplies }, MOST_MESSAGES), stretch }));
    replies.hidden = !picks.some((pick) => pick.hasManyReplies);
    const rows = new Rows(picks.map((pick, r) => new Steps(eventsOf(runs[r], pick))));
    const scaled = toScale || rows.count > MOST_ROWS;
    scale.disabled = rows.count > MOST_ROWS;
    scale.title = scale.disabled ? TOO_MANY : "";
    const places = runs.map(() => h("div", { class: "place" }));
    columns.replaceChildren(...runs.map((run, r) => h("article", { "data-program": names[r] }, h("h3", {}, names[r]), h("p", { class: "hint" }, about(run, value, picks[r])), places[r])));
    runs.forEach((run, r) => spaceTime(places[r], run, { value, window: stretch, toScale: scaled, texts: false, chosen: picks[r], rows: scaled ? null : rows }));
    note.textContent = noteOf(scaled, rows.count > MOST_ROWS);
  }

  window.addEventListener("resize", () => draw(runsOf(chosen.scenario)));
  const element = section(
    "journeys",
    "How one value spreads",
    h(
      "p",
      { class: "hint" },
      "Each node has a lane, and time runs downwards. Only messages that carry the value, and their replies, are drawn. Shaded bands mark faults.",
    ),
    h("p", { class: "controls" }, h("label", {}, "Scenario ", pickScenario), h("label", {}, "Value ", pickValue), scale),
    note,
    faults,
    parts,
    legendOf(LEGEND),
    replies,
    columns,
  );
  return { element, draw: () => show({}) };
}

/** The times of a fault differ by less, in microseconds, if the programs ran as processes. */
const SAME_TIME = 200_000;

function haveSameFaults(runs) {
  const [{ faults }] = runs;
  const isSame = (one, other) => one.name === other.name && one.detail === other.detail && ["begin", "end"].every((time) => Math.abs(one[time] - other[time]) < SAME_TIME);
  return runs.every((run) => run.faults.length === faults.length && run.faults.every((fault, f) => isSame(fault, faults[f])));
}

function whyFaultsDiffer(runs) {
  const hasCrashes = runs.some((run) => run.faults.some((fault) => fault.down.length > 0));
  const crashes = hasCrashes ? " In a simulation, the nemesis may also delay a crash until the node is running a handler." : "";
  return `The faults differ between columns. The nemesis may prolong a fault that has not yet affected any message.${crashes}`;
}

function cached(make) {
  const made = new Map();
  return (key) => made.get(key) ?? made.set(key, make(key)).get(key);
}

/** What became of a value in each program: such as "lost by 3a, 3b; kept by 3c". */
function fates(names, runs, value) {
  return d3
    .groups(d3.range(runs.length), (r) => runs[r].values.fate(value))
    .map(([fate, which]) => `${fate} in ${which.map((r) => names[r]).join(", ")}`)
    .join("; ");
}

/** From the value's broadcast to the last message with it, or the last time that a node got or lost it, in any run. */
function stretchOf(runs, value) {
  const begin = Math.min(...runs.map((run) => run.values.begun(value)));
  const ends = runs.flatMap((run) => [...run.messages.of(value), ...run.messages.repliesTo(value)].map((i) => run.messages.lastTime(i)));
  const changes = runs.flatMap((run) => run.nodes.flatMap((node, n) => run.values.held(n, value).flat())).filter((time) => time < Infinity);
  const end = Math.max(begin + 1000, ...ends, ...changes);
  const room = (end - begin) / 20;
  return [Math.max(0, begin - room), end + room];
}

function about(run, value, pick) {
  const drawn = pick.messages.length < pick.matching ? " (not all are drawn)" : "";
  const read = run.followed ? `; messages after ${seconds(run.followed)} are not shown` : "";
  return `${run.values.fate(value)}, carried by ${count(run.messages.of(value).length, "message")}${drawn}${read}`;
}

function noteOf(toScale, tooMany) {
  return toScale
    ? `All columns have the same time scale.${tooMany ? ` ${TOO_MANY}` : ""}`
    : "Time is not to scale, but events in the same row happened at about the same time.";
}
