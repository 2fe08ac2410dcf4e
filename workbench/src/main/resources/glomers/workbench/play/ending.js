// @ts-check
// The end of a game: who has won and why, and what to do next.
import { h } from "./dom.js";
import { lineLink, linesOf } from "./listing.js";

/** @import { Data, Ending, Game, Go } from "./types.js" */

/** The verdict of one game, in one paragraph. */
export function outcome(/** @type {Game} */ { headline, position: { verdict } }) {
  return h("p", { class: "outcome" }, h("strong", {}, headline), " ", verdict?.sentences.join(" "));
}

/** @type {(data: Data, go: Go) => HTMLElement} */
export function ending(data, go) {
  const { puzzle, number, moves, isFinished } = data;
  const [game, other] = data.games;
  const { verdict, exceptions } = game.position;
  const told = isFinished ? (puzzle?.ending ?? null) : null;
  const headline = told === null ? game.headline : `${verdict?.result === "WON" ? "You win. " : ""}${told.lesson}.`;
  const others = data.others.map((against) =>
    h("button", { id: `against-${against}`, "aria-pressed": String(against === other?.name), click: () => go({ against }) }, against),
  );
  const retry = [
    h("button", { id: "undo", class: told === null && "primary", click: () => go({ moves: moves.slice(0, -1) }) }, `Undo ${moves.at(-1) ?? ""}`),
    h("button", { id: "restart", click: () => go({ moves: [] }) }, "Start again"),
  ];
  return h(
    "section",
    { class: `ending ${isFinished || verdict?.result === "WON" ? "finished" : ""}` },
    h("p", { class: "note" }, puzzle === null ? `A free game against ${game.name}` : `Puzzle ${number}: ${puzzle.title}`, ". Your moves: ", h("code", {}, moves.join("; "))),
    h("h2", { id: "heading", tabindex: -1 }, headline),
    h("p", { class: "said" }, [...(verdict?.sentences ?? []), ...exceptions].join(" ")),
    told === null ? advice(data) : lesson(data, told, go),
    h("p", { class: "buttons" }, moves.length > 0 ? retry : null),
    h("p", { class: "buttons others" }, "Play the same moves against:", others),
  );
}

/** What to try after a game that did not finish a puzzle. */
function advice(/** @type {Data} */ { puzzle, games: [{ position }] }) {
  if (puzzle !== null) {
    return [h("p", { class: "goal" }, h("strong", {}, "Your goal: "), puzzle.goal), h("p", {}, h("strong", {}, "Hint: "), puzzle.hint)];
  }
  const isKept = position.verdict?.result === "NOT_WON";
  return h("p", {}, isKept ? "One game proves little, because other moves may still win." : "Change the program, save it, and reload this page to play the same moves again.");
}

/** @type {(data: Data, told: Ending, go: Go) => HTMLElement} */
function lesson({ launcher, number, titles, puzzle, games: [game] }, told, go) {
  const quotes = game.sources.flatMap(({ file, text }) =>
    linesOf(text).filter(({ code }) => code.includes(told.code)).map(({ code, line }) => h("p", { class: "quote cause" }, lineLink({ file, line }, 0), " ", h("code", {}, code.trim()))),
  );
  const next =
    number < titles.length
      ? h("button", { id: "next", class: "primary", click: () => go({ puzzle: number + 1, moves: [] }) }, `Next puzzle: ${titles[number]}`)
      : h("p", {}, "Write one in chapter 5, and then run ", h("code", {}, `${launcher} play my-3c`), ".");
  const hasCure = puzzle?.cure !== "";
  return h(
    "div",
    { class: "lesson" },
    h("div", {}, h("h3", {}, hasCure ? "Why it worked" : "Why no attack works"), h("p", {}, told.cause), quotes),
    h(
      "div",
      {},
      h("h3", {}, hasCure ? "The cure" : "What this proves"),
      h("p", {}, told.remedy, hasCure ? " Below, it faces your moves." : ""),
      h("p", { class: "note" }, `Read on in chapter ${told.chapter}, "${told.section}": `, h("code", {}, `${launcher} manual ${told.chapter}`)),
    ),
    h("div", {}, h("h3", {}, "What comes next"), h("p", {}, told.next), next),
  );
}
