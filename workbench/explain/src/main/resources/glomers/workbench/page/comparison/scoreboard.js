// Who fails, and why: the verdict on each program in each scenario, as a table.
import { h, prose, section } from "glomers/dom";
import { scenarioName } from "glomers/format";
import { verdictOf } from "glomers/verdict";

/** @param follow shows the diagram of a value in a scenario */
export function scoreboard({ programs, scenarios, aimsAtTargets, sweeps }, follow) {
  const showsTargets = aimsAtTargets || scenarios.length === 1;
  const cell = (scenario, p) => {
    const run = scenario.runs[p];
    const [type, word] = verdictOf(run.results["valid?"]);
    const isExcused = programs[p].notWrittenFor.includes(scenario.name) && type !== "valid";
    const seeds = scenario.isSwept && (scenarios.length === 1 || (type === "valid" && sweeps[p].valid < sweeps[p].runs));
    return h(
      "td",
      { class: type },
      h("span", { class: "badge" }, word),
      run.intended || isExcused ? h("span", { class: "note" }, run.intended ? " as intended" : " not expected to pass") : null,
      seeds ? h("span", { class: "note seeds-valid" }, ` with this seed; ${sweeps[p].valid} of ${sweeps[p].runs} runs are valid`) : null,
      why(run, scenario, follow),
      showsTargets ? targets(run) : null,
      run.strictFindings.map((kind) => h("p", { class: "strict", title: "With --strict, this finding makes the run invalid." }, kind)),
    );
  };
  return section(
    "scoreboard",
    "Who fails, and why",
    h("p", { class: "hint" }, `The seed is ${scenarios[0].seed}.`, aimsAtTargets && scenarios.length > 1 ? ` The targets are ${scenarios[0].whoseTargets}.` : null),
    h(
      "div",
      { class: "wide", tabindex: 0, role: "region", "aria-label": "The verdict for each program in each scenario" },
      h(
        "table",
        { class: "scoreboard" },
        h("thead", {}, h("tr", {}, h("th", { scope: "col" }, "program"), scenarios.map(heading))),
        h("tbody", {}, programs.map(({ label, idea }, p) => h("tr", {}, h("th", { scope: "row" }, h("span", {}, label), h("p", { class: "note" }, idea)), scenarios.map((scenario) => cell(scenario, p))))),
      ),
    ),
  );
}

function heading(scenario) {
  const [first, second] = scenario.heading ?? [scenarioName(scenario), scenario.settings];
  return h("th", { scope: "col" }, first, " ", h("br"), second);
}

/** The reason for a verdict, with a link to the value's diagram if there is one. A quoted log is folded. */
function why({ why: text, example }, scenario, follow) {
  const [first, ...log] = text.split("\n");
  const isDrawn = scenario.journeys?.values.includes(example);
  const link = isDrawn ? h("a", { href: "#journeys", click: () => follow(scenario, example) }, `See value ${example}`) : null;
  return [
    text === "" ? null : h("p", { class: "why" }, h("span", { class: "said" }, prose(link ? `${first}. ` : first)), link),
    log.length === 0 ? null : h("details", {}, h("summary", {}, "More"), h("p", { class: "said" }, log.join("\n"))),
  ];
}

function targets({ completed, results }) {
  const { status, reasons } = results.targets ?? {};
  const text = reasons?.length > 0 && results["valid?"] === true ? `: ${reasons.join("; ")}` : "";
  return completed && status ? h("p", { class: `targets ${status.replace(/ /g, "-")}` }, `targets ${status}${text}`) : null;
}
