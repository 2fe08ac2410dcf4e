// The verdict on each program in each scenario, as a table.
import { h, section } from "glomers/dom";
import { count } from "glomers/format";
import { verdictOf } from "glomers/verdict";

export function scoreboard({ programs, scenarios }) {
  return section(
    "scoreboard",
    "Verdicts",
    h("p", { class: "hint" }, `Each row is a challenge, and each column is a program. The seed is ${scenarios[0].seed}.`),
    h(
      "div",
      { class: "wide", tabindex: 0, role: "region", "aria-label": "The verdict for each program in each scenario" },
      h(
        "table",
        { class: "scoreboard" },
        h("thead", {}, h("tr", {}, h("td", {}, "Challenge"), programs.map(({ label }) => h("th", { scope: "col" }, label)))),
        h(
          "tbody",
          {},
          scenarios.map((scenario) => h("tr", {}, h("th", { scope: "row" }, h("a", { href: `#${blockId(scenario)}` }, scenario.name)), scenario.runs.map((run, p) => cell(run, programs[p].notWrittenFor.includes(scenario.name))))),
        ),
      ),
    ),
  );
}

/** The id of the block of a scenario below the table. */
export function blockId(scenario) {
  return `scenario-${scenario.name.replace(/[^\w]/g, "-")}`;
}

function cell(run, isNotWrittenFor) {
  const [type, word] = verdictOf(run.results["valid?"]);
  const { targets, "missing-count": missing } = run.completed ? run.results : {};
  return h(
    "td",
    { class: type },
    h("span", { class: "badge" }, word),
    missing > 0 ? h("span", { class: "losses" }, `${missing} of ${count(run.results.workload["attempt-count"], "value")} missing`) : null,
    targets ? h("span", { class: `targets ${targets.status.replace(/ /g, "-")}` }, `targets ${targets.status}`) : null,
    run.strictFindings.map((kind) => h("span", { class: "strict", title: "With --strict, this finding makes the run invalid." }, kind)),
    isNotWrittenFor && run.results["valid?"] !== true ? h("span", { class: "note" }, "not expected to pass") : null,
  );
}
