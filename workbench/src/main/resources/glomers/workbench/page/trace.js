// Shows what happened inside the nodes. A run may have either of these; TraceData.java and LoggedRun.java write them:
//
//   trace   of a compiled program: node (the one to show first), sentence (about the marked row; missing if there is none), sources (the
//           text of each file, by its name), and rows: [node, event, seconds, title, file, line (0 if none), text, isMarked]
//   stderr  of processes: lines: [node, time, text]; messages: [src, dest, sent, arrived, isLost, body]; isCut (there were more)
// @ts-check
import { h, section } from "glomers/dom";

/**
 * @typedef {[string, number, string, string, string, number, string, boolean]} Row
 * @typedef {{node: string, sentence?: string, sources: Record<string, string>, rows: Row[]}} Trace
 * @typedef {{lines: [string, number, string][], messages: [string, string, number, number, boolean, string][], isCut: boolean}} Stderr
 * @typedef {{time: number, text: string, isLine: boolean}} Entry
 */

const ALL = "all nodes";

/** STDOUT and STDERR are two pipes, so what is closer than this may have happened in either order, in microseconds. */
const UNORDERED = 10_000;

/** @param {{nodes: string[], trace?: Trace, stderr?: Stderr}} [data] */
export function inside(data) {
  return [data?.trace ? traced(data.trace, data.nodes) : data?.stderr ? logged(data.stderr, data.nodes) : null];
}

/**
 * Buttons of which one is pressed.
 *
 * @param {string[]} names
 * @param {string} first
 * @param {(name: string) => void} show
 */
function choice(names, first, show) {
  const buttons = names.map((name) => h("button", { type: "button", click: () => press(name) }, name));
  const press = (/** @type {string} */ name) => {
    buttons.forEach((button, i) => button.setAttribute("aria-pressed", String(names[i] === name)));
    show(name);
  };
  press(first);
  return h("p", { class: "choice", role: "group", "aria-label": "node" }, buttons);
}

/**
 * @param {Trace} trace
 * @param {string[]} nodes
 */
function traced({ node, sentence, sources, rows }, nodes) {
  const marked = rows.find((row) => row[7]);
  const list = h("div", { class: "events", tabindex: 0 });
  const source = h("figure", { class: "excerpt" });
  const showLine = (/** @type {Row|undefined} */ row) => {
    const file = row?.[4] ?? Object.keys(sources)[0];
    const lines = (sources[file] ?? "").replace(/\r?\n$/, "").split(/\r\n|\r|\n/).map((text, i) => {
      const tag = marked?.[4] === file && marked[5] === i + 1 ? "mark" : "div";
      return h(tag, { class: row?.[5] === i + 1 ? "line chosen" : "line" }, h("span", { class: "number" }, String(i + 1)), h("span", { class: "text" }, text));
    });
    const listing = h("div", { class: "listing", tabindex: 0 }, lines);
    source.replaceChildren(h("figcaption", {}, file), listing);
    queueMicrotask(() => centre(listing, ".chosen")); // when it is in the page
  };
  const hasFiles = new Set(rows.filter((row) => row[5] > 0).map((row) => row[4])).size > 1;
  const showNode = (/** @type {string} */ name) => {
    const shown = rows.filter((row) => name === ALL || row[0] === name);
    list.replaceChildren(
      ...shown.flatMap((row, i) => {
        const [of, event, seconds, title, file, line, text, isMarked] = row;
        const place = line > 0 ? h("button", { type: "button", click: () => showLine(row) }, `${hasFiles ? file.replace(/\.java$/, ":") : ""}${line}`) : h("span");
        return [
          ...(shown[i - 1]?.[1] === event ? [] : [h("div", { class: "event" }, h("span", {}, `${seconds} s`), h("strong", {}, name === ALL ? `${of}: ${title}` : title))]),
          ...(text === "" ? [] : [h(isMarked ? "mark" : "div", { class: "effect" }, place, h("span", {}, text))]),
        ];
      }),
    );
    queueMicrotask(() => centre(list, "mark"));
  };
  showLine(marked ?? rows.find((row) => row[0] === node && row[5] > 0));
  return section(
    "inside",
    "Inside the program",
    marked ? h("p", {}, h("mark", {}, `${marked[4]}:${marked[5]}`), ` in ${node}. ${sentence}`) : null,
    h("p", { class: "hint" }, `${marked ? "The mistake may be in what led to this line, or in code that is missing. " : ""}Press a line's number to see its source.`),
    choice([...nodes, ALL], node, showNode),
    h("div", { class: "with-source" }, list, source),
  );
}

/**
 * Scrolls a box, but not the page, to one of its elements.
 *
 * @param {HTMLElement} box
 * @param {string} selector
 */
function centre(box, selector) {
  const element = /** @type {HTMLElement|null} */ (box.querySelector(selector));
  box.scrollTop = element ? element.offsetTop - box.clientHeight / 2 : 0;
}

/**
 * @param {Stderr} stderr
 * @param {string[]} nodes
 */
function logged({ lines, messages, isCut }, nodes) {
  const list = h("div", { class: "events", tabindex: 0 });
  const showNode = (/** @type {string} */ node) => {
    /** @type {Entry[]} */
    const entries = [
      ...lines.filter(([of]) => of === node).map(([, time, text]) => ({ time, text, isLine: true })),
      ...messages.filter(([src]) => src === node).map(([, dest, time, , isLost, body]) => ({ time, text: `to ${dest}${isLost ? " (lost)" : ""}: ${body}`, isLine: false })),
      ...messages.filter(([, dest, , , isLost]) => dest === node && !isLost).map(([src, , , time, , body]) => ({ time, text: `from ${src}: ${body}`, isLine: false })),
    ].sort((a, b) => a.time - b.time);
    /** @type {Entry[][]} */
    const groups = [];
    entries.forEach((entry, i) => (i > 0 && entry.time - entries[i - 1].time < UNORDERED ? groups[groups.length - 1].push(entry) : groups.push([entry])));
    list.replaceChildren(h("div", { class: "together" }, h("strong", {}, "messages"), h("strong", {}, "STDERR")), ...groups.flatMap(together));
  };
  return section(
    "inside",
    "What the nodes logged",
    h("p", { class: "hint" }, `Messages and STDERR use two pipes. Within a row, each column is in order, but a line may have been written before or after the messages beside it.${isCut ? " Only the first lines and messages are shown." : ""}`),
    choice(nodes, lines[0][0], showNode),
    list,
  );
}

/** @param {Entry[]} group */
function together(group) {
  const times = new Set([group[0], group[group.length - 1]].map(({ time }) => (time / 1e6).toFixed(3)));
  const column = (/** @type {boolean} */ ofLines) => h("div", {}, group.filter(({ isLine }) => isLine === ofLines).map(({ text }) => h("div", {}, text)));
  return [h("div", { class: "event" }, h("span", {}, `${[...times].join(" to ")} s`)), h("div", { class: "together" }, column(false), column(true))];
}
