// The journey of one value through each program, side by side, from the same seed; and where the programs part.
import { choice, h, section } from "glomers/dom";
import { recall, remember } from "glomers/address";
import { count, scenarioName, seconds } from "glomers/format";
import { legendOf } from "glomers/chart";
import { choose } from "glomers/choose";
import { eventsOf, Steps } from "glomers/events";
import { alikeFor, sentences } from "glomers/parting";
import { Rows } from "glomers/rows";
import { Run } from "glomers/run";
import { LEGEND } from "glomers/marks";
import { spaceTime } from "glomers/spacetime";

/** How many messages of a program are drawn at most. */
const MOST_MESSAGES = 60;

/** With more rows than these, only lost replies are drawn. */
const MOST_ROWS = 40;

const DETOUR = {
  name: "detour",
  settings: "3 nodes, 1 value, 1 cut link",
  intro: "A client gives n0 a value while the link between n0 and n2 is cut. Both can still reach n1, and the link heals at 1 s. A program that floods can take that detour, but no program could if both of n2's links were cut. This run does not count towards the verdict.",
};

/** @returns null if there is nothing to show; else the element, what draws it when it is in the page, and what shows a scenario's value */
export function sameValue({ programs, scenarios, detour, "valid?": valid }) {
  const judged = scenarios.filter((scenario) => scenario.journeys !== null);
  const all = detour ? [{ ...DETOUR, journeys: detour }, ...judged] : judged;
  if (all.length === 0) {
    return null;
  }
  const names = programs.map((program) => program.label);
  const isAllOurs = programs.every(({ isOurs }) => isOurs);
  const pairs = programs.map(({ before }, r) => [before, r]).filter(([before, r]) => before >= 0 && (isAllOurs || !programs[before].isOurs || !programs[r].isOurs));
  const failsUser = ({ name, runs }) => programs.some((program, r) => !program.isOurs && !program.notWrittenFor.includes(name) && runs[r].results["valid?"] === false);
  const opensWithDetour = detour && (valid !== false || isAllOurs);
  const telling = opensWithDetour ? null : (judged.find((scenario) => scenario.journeys.telling) ?? judged[0]);
  const chosen = { scenario: all.find(({ name }) => name === recall("scenario")) ?? judged.find(failsUser) ?? telling ?? all[0], value: parseInt(recall("value")) };
  const intro = h("p", { id: "scenario-intro" });
  const parts = h("ul", { id: "parting" });
  const note = h("p", { class: "note" });
  const faults = h("p", { class: "note", id: "other-faults" });
  // The names are outside the columns, because nothing inside a box that scrolls sideways can stick to the window.
  const heads = h("div", { class: "columns heads", wheel: ({ deltaX, deltaY, shiftKey }) => columns.scrollBy(deltaX || (shiftKey ? deltaY : 0), 0) });
  const columns = h("div", { class: "columns", tabindex: 0, role: "region", "aria-label": "How the value spreads in each program", scroll: () => (heads.scrollLeft = columns.scrollLeft) });
  const pickValue = h("select", { id: "pick-value", class: "long", change: () => follow(chosen.scenario, Number(pickValue.value)) });
  const options = all.map((scenario) => [scenario.name, `${scenarioName(scenario)}: ${scenario.settings}`]);
  const pickScenario = choice("Scenario", { id: "pick-scenario", class: "long" }, options, () => follow(all[pickScenario.control.selectedIndex], null));
  const runsOf = ({ journeys }) => (journeys.parsed ??= journeys.runs.map((data) => new Run(data)));

  function follow(scenario, value) {
    Object.assign(chosen, { scenario, value });
    show();
    remember({ scenario: scenario.name, value: chosen.value });
  }

  function show() {
    const { scenario } = chosen;
    const { values } = scenario.journeys;
    const runs = runsOf(scenario);
    chosen.value = values.includes(chosen.value) ? chosen.value : values[0];
    pickScenario.control.value = scenario.name;
    pickValue.replaceChildren(...values.map((value) => h("option", { value, selected: value === chosen.value }, `${value}${fates(names, runs, value)}`)));
    intro.textContent = scenario.intro ?? "";
    faults.textContent = haveSameFaults(runs) ? "" : whyFaultsDiffer(runs);
    // A program of the user is compared with the valid one that stays alike for longest, because that one shares its harmless choices.
    const valid = d3.range(runs.length).filter((r) => programs[r].isOurs && (scenario.runs?.[r].results["valid?"] ?? runs[r].values.fate(chosen.value) !== "missing") === true);
    const closest = (own, ours) => (valid.length === 0 ? ours : d3.greatest([...valid.filter((r) => r === ours), ...valid], (r) => alikeFor(runs[own], runs[r], chosen.value)));
    const compared = pairs.map(([one, other]) => (programs[one].isOurs === programs[other].isOurs ? [one, other] : programs[one].isOurs ? [closest(other, one), other] : [one, closest(one, other)]));
    parts.replaceChildren(...d3.groups(compared, String).map(([, [pair]]) => h("li", {}, sentences(pair.map((r) => names[r]), pair.map((r) => runs[r]), chosen.value).join(" "))));
    draw(runs);
  }

  function draw(runs) {
    const { value } = chosen;
    const stretch = stretchOf(runs, value);
    const pick = (run, allReplies) => ({ ...choose(run, { value, window: stretch, allReplies, fold: true }, MOST_MESSAGES), stretch, operations: operationsOf(run, value) });
    const picksOf = (allReplies) => runs.map((run) => pick(run, allReplies));
    const rowsOf = (picks) => new Rows(picks.map((pick, r) => new Steps(eventsOf(runs[r], pick))));
    // One choice holds for all columns, or else a program would seem not to reply.
    const allReplies = rowsOf(picksOf(true)).count <= MOST_ROWS;
    const picks = picksOf(allReplies);
    const rows = rowsOf(picks);
    const places = names.map((name) => h("article", { "data-program": name, "aria-label": name }));
    element.style.setProperty("--lanes", runs[0].nodes.length);
    columns.replaceChildren(...places);
    runs.forEach((run, r) => spaceTime(places[r], run, { value, window: stretch, texts: false, chosen: picks[r], rows }));
    heads.replaceChildren(...runs.map((run, r) => h("div", {}, h("h3", {}, names[r]), h("p", { class: "hint" }, about(run, value, picks[r])), places[r].querySelector(".lane-names"))));
    note.textContent = `Each node has a lane, and time runs downwards. Events in the same row happened at the same time. Only the value's messages and their ${allReplies ? "" : "lost "}replies are drawn.`;
  }

  window.addEventListener("resize", () => draw(runsOf(chosen.scenario)));
  const element = section(
    "journeys",
    "How one value spreads",
    h("p", { class: "controls" }, pickScenario, h("label", {}, "Value ", pickValue)),
    intro,
    note,
    faults,
    legendOf([...LEGEND, ["band", "a fault", "var(--amber)"]]),
    h("div", { class: "side-by-side" }, heads, columns),
    parts,
  );
  return { element, draw: show, follow };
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

/** Names the programs in which a value is missing or was delayed, such as ": missing in 3a, 3b; delayed in 3c origin". */
function fates(names, runs, value) {
  const groups = Object.entries({ missing: "missing", stale: "delayed" }).map(([fate, word]) => [word, names.filter((name, r) => runs[r].values.fate(value) === fate)]);
  const text = groups.filter(([, some]) => some.length > 0).map(([word, some]) => `${word} in ${some.join(", ")}`).join("; ");
  return text && `: ${text}`;
}

/** A value's broadcasts and the reads since then. Unless a run is tiny, the page has only its final reads, which decide the verdict. */
function operationsOf({ operations, values }, value) {
  const isRead = (i) => operations.isRead(i) && operations.begin(i) >= values.begun(value);
  return d3.range(operations.count).filter((i) => isRead(i) || operations.value(i) === value);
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
  return `${run.values.fate(value) === "missing" ? "missing; " : ""}carried by ${count(run.messages.of(value).length, "message")}${drawn}${read}`;
}
