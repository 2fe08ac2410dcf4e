// @ts-check
// The nodes, the messages in flight, and a button for each move. A button has the words of its move.
import { h } from "./dom.js";
import { lineLink } from "./listing.js";

/** @import { Data, Go, NodeState, Position, Value } from "./types.js" */

const MAX_LISTED = 60;
const LINKS = ["n0-n1", "n0-n2", "n1-n2"];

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

/**
 * The three nodes. They have buttons if the game goes on.
 *
 * @type {(position: Position, data?: Data, go?: Go) => HTMLElement}
 */
export function nodes(position, data, go) {
  const moves = ["give", ...(data?.rules.attacks.includes("crash") ? ["crash"] : [])];
  const cards = position.nodes.map((node) =>
    h(
      "div",
      { class: "node-card" },
      h("h3", {}, node.name, " ", holdings(node, position.values)),
      data && go ? h("p", { class: "buttons" }, moves.map((move) => button(data, go, `${move} ${node.name}`))) : null,
      node.fields.map(({ name, text, before }) =>
        data && text !== before ? h("p", { class: "field changed" }, `${name} = ${text}`, h("small", {}, `was ${before}`)) : h("p", { class: "field" }, `${name} = ${text}`),
      ),
    ),
  );
  return h("div", { class: "node-cards" }, cards);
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
    return times === 0 ? chip("absent", `lacks ${value}`) : times === 1 ? chip("present", `has ${value}`) : chip("absent", `has ${value} × ${times}`);
  });
}

/** Says where the game stands, and which moves are at hand. */
function prompt(/** @type {Data} */ { rules, games: [{ position }] }) {
  const { values, flight, rows } = position;
  const heard = values.filter((each) => each.isAcknowledged).map((each) => each.value);
  const left = rules.values - values.length;
  const last = rows.findLast((row) => row.move !== "");
  return [
    last?.kind === "SKIPPED" ? `${last.move}: ${last.title}.` : "",
    values.length === 0 ? "Your move. Start with a give button: a client then gives the value 101 to that node." : "",
    heard.length > 0 ? `The client has heard "ok" for ${heard.join(", ")}.` : "",
    values.length > 0 && left > 0 ? `You can give ${left} more ${left === 1 ? "value" : "values"}.` : "",
    values.length > 0 && flight.length > 0 ? "Messages stay in flight, and the clock stands still, until you act." : "",
    values.length > 0 && flight.length === 0 ? "Nothing is in flight, but a timer may send something if you wait." : "",
  ].join(" ");
}

/** @type {(data: Data, go: Go) => HTMLElement} */
export function controls(data, go) {
  const { attacks } = data.rules;
  const { possible, exceptions } = data.games[0].position;
  /** @type {(buttons: HTMLElement[], text: string) => HTMLElement} */
  const row = (buttons, text) => h("li", {}, h("span", { class: "buttons" }, buttons), h("span", {}, text));
  const links = LINKS.map((link) => button(data, go, `${possible.includes(`heal ${link}`) ? "heal" : "cut"} ${link}`));
  /** @type {(id: string, text: string, moves: string[]) => HTMLElement} */
  const back = (id, text, moves) => h("button", { id, "aria-disabled": data.moves.length === 0 && "true", click: () => data.moves.length > 0 && go({ moves }) }, text);
  return h(
    "div",
    {},
    exceptions.map((text) => h("p", { class: "problem" }, text)),
    h("p", { class: "prompt" }, prompt(data)),
    h(
      "ul",
      { class: "actions" },
      attacks.includes("cut") ? row(links, "A cut link loses all messages, in both directions, even those in flight.") : null,
      attacks.includes("crash") ? row([h("strong", {}, "crash")], "The node restarts at once, with its disk but without its memory. Messages in flight stay.") : null,
      row([button(data, go, "wait")], "Time passes until a timer sends something. Messages in flight stay."),
      row([button(data, go, "end")], "All links heal, and all messages arrive. The program gets two minutes to recover, and then you see who has won."),
    ),
    flight(data, go),
    h("p", { class: "buttons" }, back("undo", "Undo", data.moves.slice(0, -1)), back("restart", "Start again", []), h("span", { class: "note" }, data.moves.join("; "))),
  );
}

/** @type {(data: Data, go: Go) => HTMLElement} */
function flight(data, go) {
  const { flight: messages, possible } = data.games[0].position;
  const moves = ["deliver", ...data.rules.attacks.filter((move) => move === "drop")];
  const items = messages.slice(0, MAX_LISTED).map(({ name, src, dest, text, line }) =>
    h(
      "li",
      {},
      h("span", {}, h("strong", {}, `${src} → ${dest}`), ` ${text} `, lineLink(line, 0)),
      h("span", { class: "buttons" }, moves.map((move) => button(data, go, `${move} ${name}`, possible.includes("deliver all")))),
    ),
  );
  return h(
    "section",
    { id: "flight", tabindex: -1 },
    h("div", { class: "buttons" }, h("h3", {}, `Messages in flight: ${messages.length}`), button(data, go, "deliver all")),
    h("ul", {}, items, messages.length > MAX_LISTED ? h("li", {}, `and ${messages.length - MAX_LISTED} more`) : null),
    possible.includes("wait") ? null : h("p", { class: "problem" }, "You have used all the moves of a game. You can still end it, or undo."),
  );
}
