// @ts-check
// The page of the game.
import { follow, go } from "./address.js";
import { controls, nodes, summary } from "./board.js";
import { diagram } from "./diagram.js";
import { h, prose } from "./dom.js";
import { ending, hint, others, outcome } from "./ending.js";
import { listing } from "./listing.js";
import { giveUp, keepFor } from "./search.js";

/** @import { Data } from "./types.js" */

const FREE_STORY =
  "You decide what happens to each message between these nodes, and when time passes. " +
  "After you change the program, reload this page, and your moves are played against the new version.";
const FREE_GOAL = 'Make a node lack a value for which a client has heard "ok", list a value twice, or leave a client without an answer.';

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const root = byId("game");
/** The buttons that players click many times in a row. */
const REPEATABLE = ["move-wait", "undo"];
/** The puzzles that were finished in this tab. */
const finished = new Set(withStorage((storage) => JSON.parse(storage.getItem("finished") ?? "[]")));
/** @type {Data} */
let shown;
let clicked = "";

/** If cookies are blocked, the storage throws, and the ticks last only until a reload. */
function withStorage(/** @type {(storage: Storage) => number[] | void} */ use) {
  try {
    return use(window.sessionStorage) ?? [];
  } catch {
    return [];
  }
}

/** Ignores the second half of a double click, which may hit another button that has moved under the mouse. */
function filterClick(/** @type {MouseEvent} */ event) {
  const id = /** @type {Element} */ (event.target).closest("button")?.id ?? "";
  if (event.detail <= 1) {
    clicked = id;
  } else if (id !== clicked || !REPEATABLE.includes(id)) {
    event.stopPropagation();
    byId("ignored").hidden = id === "";
    setTimeout(() => (byId("ignored").hidden = true), 2500);
  }
}

/** @param {string} error */
function fail(error) {
  complain([error]);
  window.scrollTo(0, 0);
}

/** @param {string[]} errors */
function complain(errors) {
  byId("errors").replaceChildren(...errors.map((text) => h("pre", { class: "problem" }, text)));
}

/** Replaces the page's content. From move to move, the scroll position, the open folds and the focus stay. */
function show(/** @type {Data} */ data) {
  const isSameGame = shown?.number === data.number;
  const { problem, position } = data.games[0];
  const staysInPlace = isSameGame && (position.verdict === null) === (shown.games[0].position.verdict === null);
  const [focused, scrolled] = [document.activeElement?.id ?? "", window.scrollY];
  const folds = [...root.querySelectorAll("details[open]")].map((fold) => fold.id).filter(Boolean);
  shown = data;
  keepFor(data);
  if (data.isFinished) {
    finished.add(data.number);
    withStorage((storage) => storage.setItem("finished", JSON.stringify([...finished])));
  }
  complain([...data.errors, ...(problem === null ? [] : [`${problem}\n\nThe game goes on with the last version that worked.`])]);
  // A page that got shorter would pull the scroll position up.
  root.style.minHeight = staysInPlace ? `${scrolled + window.innerHeight - root.offsetTop}px` : "";
  root.replaceChildren(header(data), ...(position.verdict === null ? playing(data) : ended(data)));
  folds.filter(() => isSameGame).forEach((id) => byId(id)?.setAttribute("open", ""));
  byId("spoken").textContent = position.rows.findLast((row) => row.move !== "")?.title ?? "";
  root.querySelector(".follows")?.scrollTo(0, root.querySelector(".diagram")?.scrollHeight ?? 0);
  window.scrollTo(0, staysInPlace ? scrolled : 0);
  if (focused !== "") {
    ((staysInPlace && (byId(focused) ?? byId("flight"))) || byId("heading")).focus({ preventScroll: true });
  }
}

/** @param {Data} data */
function header({ own, titles, number }) {
  /** @type {(puzzle: number, text: string) => HTMLElement} */
  const tab = (puzzle, text) =>
    h("button", { id: `puzzle-${puzzle}`, "aria-current": puzzle === number && "page", click: () => go({ puzzle, moves: [] }) }, text);
  const puzzles = titles.map((title, i) => tab(i + 1, `${finished.has(i + 1) ? "✓" : ""}${i + 1}. ${title}`));
  return h("header", {}, h("h1", {}, "You are the network"), h("nav", { "aria-label": "Games" }, own === "" ? null : tab(0, own), puzzles));
}

/** @param {Data} data */
function playing(data) {
  const { puzzle, number, games } = data;
  const [game] = games;
  const task = h(
    "section",
    { class: "task" },
    h("h2", { id: "heading", tabindex: -1 }, puzzle === null ? `A free game against ${game.name}` : `Puzzle ${number}: ${puzzle.title}`),
    h("p", {}, prose(puzzle?.story ?? FREE_STORY)),
    h("p", { class: "goal" }, h("strong", {}, "Your goal: "), puzzle?.goal ?? FREE_GOAL),
    puzzle === null ? null : hint(puzzle),
  );
  const history = h("div", { class: "follows", tabindex: 0, role: "region", "aria-label": "What has happened" }, diagram(game.position, 0));
  const world = h("section", { class: "world" }, h("h2", {}, "The nodes"), nodes(game.position), history);
  return [summary(game.position), h("div", { class: "columns playing" }, h("div", { class: "moves" }, task, controls(data, go), puzzle === null ? giveUp(go) : null), world, code(data))];
}

/** @param {Data} data */
function ended(data) {
  const { puzzle, isFinished, games: [first, second] } = data;
  /** @type {(index: number, title: string) => HTMLElement} */
  const side = (index, title) => {
    const { position } = data.games[index];
    return h("section", { id: index === 0 ? "own" : "other", class: "side" }, h("h2", {}, title), outcome(data, index), nodes(position), diagram(position, index, data.games[1 - index]?.position.rows));
  };
  const left = side(0, `Your moves against ${puzzle === null ? first.name : "the puzzle's program"}`);
  // A win has its cause above, so the whole game waits in a fold, unless another program stands beside it.
  if (second === undefined) {
    const whole = data.cause === null ? left : h("details", { id: "whole-game" }, h("summary", {}, "Show the whole game"), left);
    return [ending(data, go), others(data, go), h("div", { class: "columns alone" }, whole, code(data))];
  }
  const right = side(1, `The same moves against ${isFinished && second.name === puzzle?.cure ? "the cure, " : ""}${second.name}`);
  const label = `Show the code of ${second.name}${second.isSolution ? ", which solves a task of the book" : ""}`;
  const fold = h("details", { id: "other-code" }, h("summary", {}, label), listing(second, 1));
  return [ending(data, go), others(data, go), h("div", { class: "columns" }, left, right, code(data), fold)];
}

/** @param {Data} data */
function code({ puzzle, isFinished, games: [game] }) {
  const whole = puzzle === null ? null : h("details", { id: "whole" }, h("summary", {}, "Show the whole file"));
  const lines = listing(game, 0, puzzle?.methods, isFinished ? puzzle?.ending.code : undefined);
  return h("section", { class: "code" }, h("h2", {}, "The program on each node"), lines, whole);
}

root.addEventListener("click", filterClick, true);
follow({ show, fail });
