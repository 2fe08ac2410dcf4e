// Draws the page of a comparison. The page has its data as one JSON object; ComparisonPage.java writes it:
//
//   format     the version of this format: 1
//   valid?     the verdict; text says what it is about; notes say which failures it leaves out; command repeats the comparison
//   programs   {label, idea (empty for the user's), args, isOurs, notWrittenFor, before, file, newer, lines, changes}; notWrittenFor names the scenarios in which it
//              does not count; before is the index of the program that it is compared with, or -1; changes say how its lines differ from those of
//              ours, and of the user's previous program, in its language, by index; split.js describes a line and a change; without source, the
//              last four are missing, and whyNoCode says why; learn is the command that tests a Java program of the user step by step
//   panes      the indices of the two programs whose code is shown first
//   aimsAtTargets  whether a program is written for a challenge with targets
//   scenarios  {name, heading, settings, seed, targets, runs, journeys}; heading is the two lines above its column, or null for a single scenario;
//              runs are what --json prints, one a program, with "completed" (false if aborted), "example" (the missing value that "why" is about),
//              "intended" (true if our program fails as intended), and "strictFindings" with the kinds of findings for which --strict would fail a valid run;
//              journeys are null, or {values, telling, runs}: these runs have the format of run.js, with the messages of
//              the values and no others
//              whoseTargets says which challenge judges which program; isSwept is true for the scenario of the sweeps
//   detour     the journeys of the run in Detour.java, or null
//   sweeps     for each program, its runs with many seeds, as spread.js describes them; missing if there is only one seed
import { commandLine, h } from "glomers/dom";
import { list } from "glomers/format";
import { soon } from "glomers/parts";
import { verdictOf } from "glomers/verdict";
import { scoreboard } from "glomers/scoreboard";
import { costs } from "glomers/costs";
import { code } from "glomers/code";
import { sameValue } from "glomers/samevalue";

const data = JSON.parse(document.getElementById("data").textContent);
const names = data.programs.map((program) => program.label);

/** Whether a program has an invalid run that counts. */
function fails({ notWrittenFor }, p) {
  return data.scenarios.some(({ name, runs, isSwept }) => !notWrittenFor.includes(name) && (runs[p].results["valid?"] === false || (isSwept && data.sweeps[p].valid < data.sweeps[p].runs)));
}

function heading(sections) {
  const [type, word] = verdictOf(data["valid?"]);
  return h(
    "header",
    { id: "verdict" },
    h("h1", {}, `${list(names, Infinity)}, compared`),
    h("p", { class: `verdict ${type}` }, h("span", { class: "badge" }, word), h("span", { class: "said" }, data.text)),
    data.notes.map((note) => h("p", { class: "uncounted" }, note)),
    data.programs.filter((program, p) => program.learn && fails(program, p)).map(({ learn }) => commandLine(learn, "To look for the line with the mistake")),
    h("nav", { class: "controls", "aria-label": "Sections" }, sections.map((section) => h("a", { href: `#${section.id}` }, section.querySelector("h2").textContent))),
  );
}

const value = sameValue(data);
const sections = [scoreboard(data, value?.follow), value?.element, code(data), costs(data)].filter(Boolean);
document.getElementById("page").append(heading(sections), ...sections, commandLine(data.command, "To repeat it"));
soon(() => value?.draw());
