// The text of a report: the verdict with its cause, the figures, and the findings.
import { commandLine, facts, h, prose, section } from "glomers/dom";
import { question, terms } from "glomers/terms";

const VERDICTS = { true: ["valid", "Valid"], false: ["invalid", "Invalid"], unknown: ["unknown", "Unknown"] };

/** The class and the word of a verdict, as results.json has it. */
export function verdictOf(valid) {
  return VERDICTS[String(valid)];
}

export function verdict({ results, title, opening, links }) {
  const isMissed = results["valid?"] === true && results.targets?.status === "missed";
  const [type, word] = isMissed ? ["unknown", "Misses its targets"] : verdictOf(results["valid?"]);
  const both = [["invalid", "Invalid by our rules"], ["valid", "Valid by Maelstrom's rules"]].map(([kind, text]) => h("span", { class: kind }, h("span", { class: "badge" }, text)));
  return h(
    "header",
    { id: "verdict" },
    h("h1", { class: `verdict ${opening.isDisputed ? "" : type}` }, opening.isDisputed ? both : h("span", { class: "badge" }, word), h("span", {}, title)),
    h("p", { class: "sentence said" }, prose(opening.sentence)),
    lines(opening.rows, "lines told"),
    links.length === 0 ? null : h("p", { class: "links" }, links.map(({ file, text }) => h("a", { href: file }, text))),
  );
}

export function figures(run) {
  return section("figures", "Figures", lines(run.lines, "lines"), commandLine(run.results.command, "To repeat it"), terms());
}

function lines(rows, type) {
  return h("dl", { class: type }, rows.map(({ name, text }) => h("div", {}, h("dt", {}, name), h("dd", { class: "said" }, prose(text)))));
}

/** The findings that the opening has not told; null if there are none. */
export function findings({ results, opening, isSmall }) {
  // The row "got" of a step tells all that went wrong in its smallest run.
  const untold = isSmall && opening.sentence === "" ? [] : results.findings.filter(({ message }) => message !== opening.finding);
  if (untold.length === 0) {
    return null;
  }
  const said = (finding) => h("span", { class: "said" }, prose(finding.message));
  return section(
    "findings",
    opening.finding ? "More findings" : "Findings",
    h(
      "ul",
      {},
      d3.groups(untold, ({ kind }) => kind).map(([kind, [first, ...others]]) =>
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

/** The stories, for a page that has no diagram to show them beside; null if there are none. */
export function reasons({ stories, values, opening }) {
  const story = ([value, sentences]) => h("details", { open: opening.values.includes(Number(value)) }, h("summary", {}, question(value, values.fate(Number(value)))), facts(sentences));
  return Object.keys(stories).length === 0 ? null : section("why", "Why", Object.entries(stories).map(story));
}
