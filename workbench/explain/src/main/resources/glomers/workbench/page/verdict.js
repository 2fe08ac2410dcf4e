// The first section: is it right, what did it cost, and how to repeat it; and a later one: why values were lost or stale.
import { commandLine, facts, h, prose, section } from "glomers/dom";
import { count } from "glomers/format";
import { question } from "glomers/terms";

const VERDICTS = { true: ["valid", "Valid"], false: ["invalid", "Invalid"], unknown: ["unknown", "Unknown"] };

/** The class and the word of a verdict, as results.json has it. */
export function verdictOf(valid) {
  return VERDICTS[String(valid)];
}

export function verdict(run) {
  const { results } = run;
  const told = run.isSmall ? run.lines.filter(([name]) => name === "expected" || name === "got") : [];
  const isTold = told.length > 0;
  const isMissed = results["valid?"] === true && results.targets?.status === "missed";
  const [type, word] = isMissed ? ["unknown", "Misses its targets"] : verdictOf(results["valid?"]);
  return h(
    "header",
    { id: "verdict" },
    h("h1", { class: `verdict ${type}` }, h("span", { class: "badge" }, word), h("span", {}, run.title)),
    lines(run, isTold ? told : [...run.lines, ...everywhere(run)]),
    links(run),
    isTold ? null : findings(results),
    commandLine(results.command, "To repeat it"),
  );
}

function lines(run, shown) {
  return h(
    "dl",
    { class: "lines" },
    shown.map(([name, text]) => h("div", { class: name === "targets" ? `targets ${status(run)}` : null }, h("dt", {}, name), h("dd", { class: "said" }, prose(text)))),
  );
}

function links(run) {
  return run.links.length === 0 ? null : h("p", { class: "links" }, run.links.map(({ file, text }) => h("a", { href: file }, text)));
}

/** How many values are in the final read of every node, if several nodes have one. */
function everywhere({ nodes, values, faults, isAborted }) {
  const read = d3.range(nodes.length).filter((n) => values.areTraced && !values.columns.unread.includes(n));
  if (read.length < 2 || isAborted) {
    return [];
  }
  const reached = values.columns.value.filter((value) => read.every((n) => values.since(n, value) < Infinity)).length;
  const where = read.length === nodes.length ? "at the end" : `whose final read succeeded (${read.length} of ${nodes.length} nodes)`;
  const isKept = read.length === nodes.length && reached === values.count && faults.every((fault) => fault.down.length === 0);
  const what = isKept ? "reached every node" : `are on every node ${where}`;
  return [["everywhere", `${reached} of ${values.count} values ${what}${values.count < values.total ? `; this count covers only some of the run's ${values.total} values` : ""}`]];
}

function status(run) {
  return run.results.targets?.status.replace(/ /g, "-") ?? "";
}

function findings(results) {
  if (results.findings.length === 0) {
    return null;
  }
  const said = (finding) => h("span", { class: "said" }, prose(finding.message));
  return section(
    "findings",
    "Findings",
    h(
      "ul",
      {},
      d3.groups(results.findings, ({ kind }) => kind).map(([kind, [first, ...others]]) =>
        h(
          "li",
          {},
          h("strong", {}, kind),
          " ",
          said(first),
          others.length === 0 ? null : h("details", {}, h("summary", {}, `${others.length} more of this kind`), h("ul", {}, others.map((other) => h("li", {}, said(other))))),
        ),
      ),
    ),
  );
}

/** The explanations, for a page that has no diagram to show them beside; null if there are none. */
export function reasons({ results: { explanations, workload } }) {
  const explained = explanations.map(({ value, outcome, text }, i) => h("details", { open: i === 0 && outcome !== "stale" }, h("summary", {}, question(value, outcome)), facts(text)));
  const more = (workload["lost-count"] ?? 0) - explanations.filter(({ outcome }) => outcome === "lost").length;
  const note = more > 0 ? h("p", { class: "note" }, `${count(more, "more value")} ${more === 1 ? "is" : "are"} missing.`) : null;
  return explained.length === 0 ? null : section("why", "Why", explained, note);
}
