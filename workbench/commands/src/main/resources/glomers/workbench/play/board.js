// @ts-check
// The nodes, the messages in flight, and a button for each move. A button has the words of its move.
import { h } from "./dom.js";
import { lineLink } from "./listing.js";

/** @import { Data, Go, InFlight, NodeState, Position, Value } from "./types.js" */

const LINKS = ["n0-n1", "n0-n2", "n1-n2"];
/** A field with more characters gets a box that scrolls. */
const LONG_FIELD = 150;
/** How many of the oldest messages are listed, and how many of the newest. */
let listed = 30;

/**
 * A button that adds a move. An impossible one can still have the focus, so that the keyboard does not lose its place.
 *
 * @type {(data: Data, go: Go, move: string, isPossible?: boolean) => HTMLElement}
 */
function button(data, go, move, isPossible = data.games[0].position.possible.includes(move)) {
  const id = `move-${move.replace(/^heal/, "cut").replaceAll(" ", "-")}`;
  const click = () => isPossible && go({ moves: [...data.moves, move] });
  return h("button", { id, class: `move ${move.split(" ")[0]}`, "aria-disabled": !isPossible && "true", click }, move);
}

/** The nodes. While the game goes on, the fields that the last move changed are marked. */
export function nodes(/** @type {Position} */ position) {
  const cards = position.nodes.map((node) =>
    h(
      "div",
      { class: "node-card" },
      h("h3", {}, node.name, " ", holdings(node, position.values)),
      node.fields.map(({ name, text, change }) => {
        const isChanged = position.verdict === null && change !== "";
        const value = h("span", text.length > LONG_FIELD ? { class: "long", tabindex: 0 } : {}, `${name} = ${text}`);
        return h("p", { class: isChanged ? "field changed" : "field" }, value, isChanged ? h("small", {}, change) : null);
      }),
    ),
  );
  return h("div", { class: "node-cards" }, cards);
}

/** What the nodes hold, in one line that stays in view on a narrow screen. It only repeats the nodes' cards. */
export function summary(/** @type {Position} */ position) {
  const held = position.nodes.map(({ name, read }) => h("span", {}, h("strong", {}, name), " ", read === null ? "?" : `[${read.slice(0, 10).join(", ")}${read.length > 10 ? ", …" : ""}]`));
  return h("p", { class: "summary", "aria-hidden": "true" }, held, h("span", {}, `${position.flight.length} in flight`));
}

/** @type {(node: NodeState, values: Value[]) => HTMLElement[]} */
function holdings({ read }, values) {
  /** @type {(kind: string, text: string) => HTMLElement} */
  const chip = (kind, text) => h("span", { class: `chip ${kind}` }, text);
  if (read === null) {
    return [chip("absent", "no answer to a read")];
  }
  return values.map(({ value }) => {
    const times = read.filter((each) => each === value).length;
    return times === 0 ? chip("absent", `lacks ${value}`) : times === 1 ? chip("present", `has ${value}`) : chip("repeated", `has ${value} × ${times}`);
  });
}

/** What the program has thrown. */
export function exceptions(/** @type {Position} */ position) {
  return position.exceptions.map((text) => h("p", { class: "problem" }, text));
}

/** Says what the player might do next. */
function prompt(/** @type {Position} */ { values, nodes: all, flight: messages, rows, hasTimer }) {
  const last = rows.findLast((row) => row.move !== "");
  if (last?.kind === "SKIPPED") {
    return `${last.move}: ${last.title}.`;
  } else if (values.length === 0) {
    return "Your move. Start by giving 101 to one of the nodes.";
  } else if (all.some(({ read }) => read !== null && new Set(read).size < read.length)) {
    return "A node has a duplicate. End the game to see the verdict.";
  } else if (messages.length === 0 && hasTimer) {
    return "Nothing is in flight, but a timer is set. Wait to see whether it sends anything, or end the game.";
  }
  return `${messages.length > 0 ? "The messages below wait for you." : "Nothing is in flight."} When your trap is set, end the game.`;
}

/**
 * All moves. What can change its height comes last, so that no button moves away under the mouse.
 *
 * @type {(data: Data, go: Go) => HTMLElement}
 */
export function controls(data, go) {
  const { attacks, values } = data.rules;
  const { position } = data.games[0];
  /** @type {(moves: string[], text: string) => HTMLElement} */
  const row = (moves, text) => h("li", {}, h("span", { class: "buttons" }, moves.map((move) => button(data, go, move))), h("span", {}, text));
  const each = (/** @type {string} */ move) => position.nodes.map((node) => `${move} ${node.name}`);
  const links = LINKS.filter((link) => position.nodes.some(({ name }) => link.endsWith(name))).map((link) => `${position.possible.includes(`heal ${link}`) ? "heal" : "cut"} ${link}`);
  const left = values - position.values.length;
  /** @type {(id: string, text: string, moves: string[]) => HTMLElement} */
  const back = (id, text, moves) => h("button", { id, "aria-disabled": data.moves.length === 0 && "true", click: () => data.moves.length > 0 && go({ moves, replaces: id === "undo" }) }, text);
  return h(
    "div",
    { class: "controls" },
    h("div", { class: "prompt" }, h("strong", {}, prompt(position)), back("undo", "Undo", data.moves.slice(0, -1)), back("restart", "Start again", [])),
    h(
      "ul",
      { class: "actions" },
      row(each("give"), left === 0 ? "You have nothing left to give." : `A client gives ${101 + position.values.length} to that node (${left} left).`),
      attacks.includes("crash") ? row(each("crash"), "It restarts at once, without its memory. Its disk and the messages in flight stay.") : null,
      attacks.includes("cut") && links.length > 0 ? row(links, "A cut link loses messages both ways, even those in flight.") : null,
      row(["wait"], "Time passes until a timer sends something. Messages in flight stay."),
      attacks.includes("cut") ? row(["wait long"], "Two minutes pass. Meanwhile, every message on an uncut link arrives at once.") : null,
      row(["end"], "All links heal, and all messages arrive. The program gets at least two minutes to recover, and then you see who has won."),
    ),
    exceptions(position),
    flight(data, go),
  );
}

/** @type {(data: Data, go: Go) => HTMLElement} */
function flight(data, go) {
  const { flight: messages, possible, rows } = data.games[0].position;
  const moves = ["deliver", ...data.rules.attacks.filter((move) => move === "drop")];
  const drops = data.rules.drops - rows.filter(({ kind }) => kind === "DROP").length;
  const item = (/** @type {InFlight} */ { name, src, dest, text, line }) =>
    h(
      "li",
      {},
      h("span", {}, h("strong", {}, `${src} → ${dest}`), ` ${text} `, lineLink(line, 0)),
      h("span", { class: "buttons" }, moves.map((move) => button(data, go, `${move} ${name}`, possible.includes("deliver all") && (move !== "drop" || drops > 0)))),
    );
  const between = messages.length - 2 * listed;
  const showMore = () => {
    listed *= 2;
    document.getElementById("flight")?.replaceWith(flight(data, go));
    (document.getElementById("more") ?? document.getElementById("flight"))?.focus();
  };
  const more = h("li", {}, `${between} more in between`, h("button", { id: "more", click: showMore }, "Show more"));
  const items = between > 0 ? [messages.slice(0, listed).map(item), more, messages.slice(-listed).map(item)] : messages.map(item);
  return h(
    "section",
    { id: "flight", tabindex: -1 },
    h("div", { class: "buttons" }, h("h3", {}, `Messages in flight: ${messages.length}`), button(data, go, "deliver all")),
    h("ul", {}, items),
    drops < 10 && moves.includes("drop") ? h("p", { class: "note" }, `Drops left: ${drops}.`) : null,
    messages.some(({ name }) => name.includes(".")) ? h("p", { class: "note" }, "A name that ends in .2 means the second oldest message on its link.") : null,
    possible.includes("wait") ? null : h("p", { class: "problem" }, "You have used all the moves of a game. You can still end it, or undo."),
  );
}
