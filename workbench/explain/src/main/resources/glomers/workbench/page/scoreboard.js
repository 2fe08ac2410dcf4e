// The verdict on each program in each scenario, as a table.
import { h, section } from "glomers/dom";
import { count, scenarioName } from "glomers/format";
import { blockId, hasBlock } from "glomers/costs";
import { verdictOf } from "glomers/verdict";

export function scoreboard({ programs, scenarios, aimsAtTargets }) {
  const showsTargets = aimsAtTargets || scenarios.length === 1;
  return section(
    "scoreboard",
    "Verdicts",
    h("p", { class: "hint" }, `The seed is ${scenarios[0].seed}.`, aimsAtTargets && scenarios.length > 1 ? ` The targets are ${scenarios[0].whoseTargets}.` : null),
    h(
      "div",
      { class: "wide", tabindex: 0, role: "region", "aria-label": "The verdict for each program in each scenario" },
      h(
        "table",
        { class: "scoreboard" },
        h("thead", {}, h("tr", {}, h("th", { scope: "col" }, "program"), scenarios.map(heading))),
        h(
          "tbody",
          {},
          programs.map(({ label, notWrittenFor }, p) => h("tr", {}, h("th", { scope: "row" }, label), scenarios.map(({ name, runs }) => cell(runs[p], notWrittenFor.includes(name), showsTargets)))),
        ),
      ),
    ),
  );
}

function heading(scenario) {
  const [first, second] = scenario.heading ?? [scenarioName(scenario)];
  const words = [first, second ? [" ", h("br"), second] : null];
  return h("th", { scope: "col" }, hasBlock(scenario) ? h("a", { href: `#${blockId(scenario)}` }, ...words) : h("span", {}, ...words));
}

function cell(run, isNotWrittenFor, showsTargets) {
  const [type, word] = verdictOf(run.results["valid?"]);
  const { targets, "missing-count": missing } = run.completed ? run.results : {};
  const isUnread = run.results.findings.some(({ kind }) => kind === "no-final-read"); // values may only seem lost then
  return h(
    "td",
    { class: type },
    h("span", { class: "badge" }, word),
    missing > 0 && !isUnread ? h("span", { class: "losses" }, `${missing} of ${count(run.results.workload["attempt-count"], "value")} missing`) : null,
    targets && showsTargets ? h("span", { class: `targets ${targets.status.replace(/ /g, "-")}` }, `targets ${targets.status}`) : null,
    run.strictFindings.map((kind) => h("span", { class: "strict", title: "With --strict, this finding makes the run invalid." }, kind)),
    run.intended || (isNotWrittenFor && run.results["valid?"] !== true) ? h("span", { class: "note" }, run.intended ? "fails as intended" : "not expected to pass") : null,
  );
}
