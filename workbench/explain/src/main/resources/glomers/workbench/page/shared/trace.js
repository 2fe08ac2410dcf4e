// Shows what happened inside the nodes. A run may have either of these; TraceData.java and LoggedRun.java write them:
//
//   trace   of a compiled program: sentence (about the marked row; missing if there is none), lap (what keeps a message storm going; missing for other
//           failures), sources (the text of each file, by its name), and
//           events: [node, seconds, title, isKey, rows: [file, line (0 if none), text, isMarked], the lines that ran, by file]
//   stderr  of processes: lines: [node, time, text]; messages: [src, dest, sent, arrived, isLost, body]; isCut (there were more)
// @ts-check
import { h, section } from "glomers/dom";

/**
 * @typedef {[string, number, string, boolean]} Row
 * @typedef {[string, string, string, boolean, Row[], Record<string, number[]>]} Event
 * @typedef {{sentence?: string, lap?: string, sources: Record<string, string>, events: Event[]}} Trace
 * @typedef {{lines: [string, number, string][], messages: [string, string, number, number, boolean, string][], isCut: boolean}} Stderr
 * @typedef {{time: number, text: string, isLine: boolean}} Entry
 */

const STORY = "key events";
const ALL = "all nodes";

/** STDOUT and STDERR are two pipes, so what is closer than this may have happened in either order, in microseconds. */
const UNORDERED = 10_000;

/** @param {{nodes: string[], trace?: Trace, stderr?: Stderr}} [data] */
export function inside(data) {
  return [data?.trace?.events.length ? traced(data.trace, data.nodes) : data?.stderr ? logged(data.stderr, data.nodes) : null];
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
function traced({ sentence, lap, sources, events }, nodes) {
  const decisive = events.find((event) => event[4].some((row) => row[3]));
  const marked = decisive?.[4].find((row) => row[3]);
  const list = h("div", { class: "events", tabindex: 0 });
  const source = sourceView(sources, marked);
  const hasFiles = Object.keys(sources).length > 1;
  /** @type {Map<Event, HTMLElement>} */
  const headings = new Map();
  let chosen = decisive ?? events.findLast((event) => event[3]) ?? events[0];
  const choose = (/** @type {Event} */ event, /** @type {Row|undefined} */ row) => {
    chosen = event;
    headings.forEach((heading, of) => heading.setAttribute("aria-pressed", String(of === event)));
    source.show(event, row);
  };
  const effect = (/** @type {Event} */ event, /** @type {Row} */ row) => {
    const [file, line, text, isMarked] = row;
    const place = line > 0 ? h("button", { type: "button", click: () => choose(event, row) }, `${hasFiles ? file.replace(/\.java$/, ":") : ""}${line}`) : h("span");
    return h(isMarked ? "mark" : "div", { class: "effect" }, place, h("span", {}, text));
  };
  const showEvents = (/** @type {string} */ name) => {
    headings.clear();
    const shown = events.filter((event) => (name === STORY ? event[3] : name === ALL || event[0] === name));
    list.replaceChildren(
      ...shown.flatMap((event) => {
        const [node, seconds, title, , rows] = event;
        const heading = h("button", { type: "button", class: "event", click: () => choose(event, undefined) }, h("span", {}, `${seconds} s`), h("strong", {}, `${node}: ${title}`));
        headings.set(event, heading);
        return [heading, ...rows.map((row) => effect(event, row))];
      }),
    );
    choose(shown.includes(chosen) ? chosen : (shown[0] ?? chosen), chosen === decisive && shown.includes(chosen) ? marked : undefined);
    queueMicrotask(() => centre(list, "[aria-pressed=true]")); // when it is in the page
  };
  return section(
    "inside",
    "Inside the program",
    marked ? h("p", {}, "Look at ", h("mark", {}, `${marked[0]}:${marked[1]}`), `, which ran on ${decisive?.[0]}. ${sentence}`) : null,
    lap ? h("p", {}, `The key events show one lap of the storm. ${lap} Only the beginning of the run was recorded.`) : null,
    h("p", { class: "hint" }, `${marked ? "The bug may also be in earlier code, or in code that is missing. " : ""}Click an event to highlight the code that handled it. Click a line number to jump to that line.`),
    choice([STORY, ...nodes, ALL], STORY, showEvents),
    h("div", { class: "with-source" }, list, source.element),
  );
}

/**
 * All files of the program, one below the other.
 *
 * @param {Record<string, string>} sources
 * @param {Row|undefined} marked
 */
function sourceView(sources, marked) {
  const files = Object.entries(sources).map(([name, text]) => {
    const lines = text.replace(/\r?\n$/, "").split(/\r\n|\r|\n/).map((code, i) => {
      const tag = marked?.[0] === name && marked[1] === i + 1 ? "mark" : "div";
      return h(tag, { class: "line" }, h("span", { class: "number" }, String(i + 1)), h("span", { class: "text" }, code));
    });
    return { name, lines };
  });
  const listing = h("div", { class: "listing", tabindex: 0 }, files.flatMap(({ name, lines }) => [h("div", { class: "file" }, name), ...lines]));
  const caption = h("figcaption");
  const find = (/** @type {string} */ name, /** @type {number} */ number) => {
    files.forEach((file) => file.lines.forEach((line, i) => line.classList.toggle("chosen", file.name === name && i + 1 === number)));
    queueMicrotask(() => centre(listing, ".chosen"));
  };
  const show = (/** @type {Event} */ event, /** @type {Row|undefined} */ row) => {
    const [node, seconds, , , rows, ran] = event;
    files.forEach(({ name, lines }) => lines.forEach((line, i) => line.classList.toggle("ran", ran[name]?.includes(i + 1) ?? false)));
    const links = Object.entries(ran).map(([name, numbers]) => h("button", { type: "button", click: () => find(name, numbers[0]) }, `${name} (${numbers.length})`));
    caption.replaceChildren(links.length ? `Lines that ran in ${node} at ${seconds} s: ` : `None of your code ran in ${node} at ${seconds} s.`, ...links);
    const [name, numbers] = Object.entries(ran)[0] ?? ["", [0]];
    const first = row ?? rows.find((one) => one[1] > 0);
    find(first?.[0] ?? name, first?.[1] ?? numbers[0]);
  };
  return { element: h("figure", { class: "excerpt" }, caption, listing), show };
}

/**
 * Scrolls a box, but not the page, to one of its elements.
 *
 * @param {HTMLElement} box
 * @param {string} selector
 */
function centre(box, selector) {
  const element = /** @type {HTMLElement|null} */ (box.querySelector(selector));
  box.scrollTop = element ? element.offsetTop - box.clientHeight / 2 : box.scrollTop;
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
    h("p", { class: "hint" }, `Messages and STDERR use separate pipes. As a result, a log line may appear slightly too early or too late among the messages.${isCut ? " Only the first lines and messages are shown." : ""}`),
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
