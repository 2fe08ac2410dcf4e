// @ts-check
// The end of a game: who has won and why, and what to do next.
import { ask } from "./address.js";
import { exceptions } from "./board.js";
import { eventItems } from "./diagram.js";
import { h, prose } from "./dom.js";
import { linesOf } from "./listing.js";
import { giveUp } from "./search.js";

/** @import { Cause, Data, Ending, Go, Puzzle } from "./types.js" */

/**
 * Why one of the games ended as it did. A puzzle's own texts take the place of the caveats.
 *
 * @type {(data: Data, index: number) => string}
 */
function reasons({ puzzle, games }, index) {
  const { verdict, rows } = games[index].position;
  const skipped = rows.filter((row) => row.kind === "SKIPPED").length;
  const remark = skipped === 0 ? [] : `${skipped} of your moves ${skipped === 1 ? "was" : "were"} impossible here, and so skipped.`;
  return [verdict?.sentences, puzzle === null ? verdict?.caveats : [], remark].flat().join(" ");
}

/** @type {(data: Data, index: number) => HTMLElement} */
export function outcome(data, index) {
  const { headline, position } = data.games[index];
  return h("div", { class: "outcome" }, h("p", {}, h("strong", {}, headline), " ", reasons(data, index)), exceptions(position));
}

/** @param {Puzzle} puzzle */
export function hint(puzzle) {
  return h("details", { id: "hint" }, h("summary", {}, "Show a hint"), h("p", {}, prose(puzzle.hint)));
}

/** @type {(data: Data, go: Go) => HTMLElement} */
export function ending(data, go) {
  const { puzzle, number, moves, isFinished } = data;
  const [game] = data.games;
  const { verdict } = game.position;
  const told = isFinished ? (puzzle?.ending ?? null) : null;
  const headline = told === null ? game.headline : `${verdict?.result === "WON" ? "You win. " : ""}${told.lesson}.`;
  const retry = [
    h("button", { id: "undo", class: told === null && "primary", click: () => go({ moves: moves.slice(0, -1), replaces: true }) }, `Undo ${moves.at(-1) ?? ""}`),
    h("button", { id: "restart", click: () => go({ moves: [] }) }, "Start again"),
  ];
  return h(
    "section",
    { class: `ending ${isFinished || verdict?.result === "WON" ? "finished" : ""}` },
    h("p", { class: "note" }, puzzle === null ? `A free game against ${game.name}` : `Puzzle ${number}: ${puzzle.title}`, ". Your moves: ", h("code", {}, moves.join("; "))),
    h("h2", { id: "heading", tabindex: -1 }, headline),
    h("p", { class: "said" }, reasons(data, 0)),
    exceptions(game.position),
    told === null ? null : lesson(data, told, go),
    data.cause === null ? null : events(data.cause, told !== null),
    data.remark === null ? null : h("p", { id: "remark" }, prose(data.remark)),
    told === null ? advice(data, go) : null,
    h("p", { class: "buttons" }, moves.length > 0 ? retry : null, verdict?.result === "WON" && moves.length > (puzzle?.shortest ?? 0) + 1 ? shrink(go) : null),
  );
}

/** The events that explain a win. A puzzle folds them, because its lesson says the same in words. @type {(cause: Cause, isFolded: boolean) => HTMLElement} */
function events({ value, node, tries, rows }, isFolded) {
  const title = rows.length === 0 ? null : h(isFolded ? "summary" : "h3", {}, `The events that concern ${value} and ${node}`);
  return h(isFolded ? "details" : "div", { id: "cause" }, title, h("p", { id: "tries" }, tries), h("ol", { class: "events" }, eventItems(rows, 0)));
}

/** A button that goes to a shorter win, which is a game of its own. Back returns to the longer one. @param {Go} go */
function shrink(go) {
  const status = h("span", { id: "shrinking", role: "status" });
  const click = async () => {
    status.textContent = "The workbench is replaying the game with fewer moves.";
    const answer = await ask(`${location.search}&shrink`);
    status.textContent = typeof answer === "string" ? answer : answer.moves.length === 0 ? "The workbench found no move to leave out." : "";
    if (typeof answer !== "string" && answer.moves.length > 0 && status.isConnected) {
      go({ moves: answer.moves });
    }
  };
  return [h("button", { id: "shrink", click }, "Replay without the needless moves"), status];
}

/** A button for each program that the same moves can be played against. @type {(data: Data, go: Go) => HTMLElement} */
export function others(data, go) {
  const buttons = Object.entries(data.others).map(([against, idea]) =>
    h("button", { id: `against-${against}`, "aria-pressed": String(against === data.games[1]?.name), click: () => go({ against, replaces: true }) }, `${against}, which ${idea}`),
  );
  return h("p", { class: "buttons others" }, "Play the same moves against:", buttons);
}

/** What to try after a game that did not finish a puzzle. */
function advice(/** @type {Data} */ { puzzle, games: [{ position, isSolution }] }, /** @type {Go} */ go) {
  if (puzzle !== null) {
    return [h("p", { class: "goal" }, h("strong", {}, "Your goal: "), puzzle.goal), hint(puzzle)];
  }
  const isKept = position.verdict?.result === "NOT_WON";
  return isKept
    ? [h("p", {}, "One game proves little, because other moves may still win."), giveUp(go)]
    : isSolution ? null : h("p", {}, "Change the program, save it, and reload this page to play the same moves again.");
}

/** @type {(data: Data, told: Ending, go: Go) => HTMLElement} */
function lesson({ launcher, number, titles, puzzle, games: [game, other] }, told, go) {
  const quotes = game.sources.flatMap(({ text }) =>
    linesOf(text).filter(({ code }) => code.includes(told.code)).map(({ code, line }) => h("p", { class: "quote cause" }, `Line ${line}: `, h("code", {}, code.trim()))),
  );
  const next =
    number < titles.length
      ? h("button", { id: "next", class: "primary", click: () => go({ puzzle: number + 1, moves: [] }) }, `Next puzzle: ${titles[number]}`)
      : h("p", {}, prose(`Once you have solved chapter 5, run \`${launcher} play my-3c\`. Or try every weapon on our solution with a disk: \`${launcher} play crash-disk\``));
  const hasCure = puzzle?.cure !== "";
  return h(
    "div",
    { class: "lesson" },
    h("div", {}, h("h3", {}, hasCure ? "Why it worked" : "Why no attack works"), h("p", {}, prose(told.cause)), quotes),
    h(
      "div",
      {},
      h("h3", {}, hasCure ? "The cure" : "What this proves"),
      h("p", {}, prose(told.remedy), other?.name === puzzle?.cure ? " Below, the cure faces your moves." : ""),
      h("p", { class: "note" }, prose(`Read on in chapter ${told.chapter}, "${told.section}": \`${launcher} manual ${told.chapter}\``)),
    ),
    h("div", {}, h("h3", {}, "What comes next"), h("p", {}, prose(told.next)), next),
  );
}
