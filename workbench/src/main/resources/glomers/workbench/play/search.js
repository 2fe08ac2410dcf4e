// @ts-check
// The button that looks for a win in a free game, and what the search has found. Both stay while the player goes on playing.
import { h } from "./dom.js";

/** @import { Go, Search } from "./types.js" */

const status = h("div", { id: "found", role: "status" });
let isSearching = false;

/** @param {Go} go */
export function giveUp(go) {
  return h("div", {}, h("button", { id: "search", click: () => isSearching || search(go) }, "I give up: look for a win"), status);
}

/** @param {Go} go */
async function search(go) {
  isSearching = true;
  status.replaceChildren(h("p", {}, "The workbench is playing all short games. If none of them wins, that can take minutes."));
  try {
    const response = await window.fetch("search");
    status.replaceChildren(...(response.ok ? found(await response.json(), go) : [h("p", { class: "problem" }, await response.text())]));
  } catch {
    status.replaceChildren(h("p", { class: "problem" }, "The game's server does not answer."));
  } finally {
    isSearching = false;
  }
}

/** @type {(search: Search, go: Go) => HTMLElement[]} */
function found({ "valid?": verdict, counterexample, bound, coverage }, go) {
  const [isWon, moves] = [verdict === false, counterexample?.steps];
  const show = moves === undefined ? null : h("button", { id: "show-found", class: "primary", click: () => go({ moves }) }, isWon ? "Show the win" : "Show a game that leaves doubt");
  const length = (moves?.length ?? 0) - 1;
  const text = isWon
    ? `There is a win, and the shortest has ${length} ${length === 1 ? "move" : "moves"} before the end.`
    : `The search found no win. Its task was to play ${bound}. ${coverage.join(" ")}`;
  return [h("p", {}, text, " ", show)];
}
