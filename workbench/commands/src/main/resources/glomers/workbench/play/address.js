// @ts-check
// Keeps the page and its address in step. The address holds the moves, so Back is undo, and a reload plays them against the program as it is saved.

/** @import { Change, Data } from "./types.js" */

/** @type {Data | undefined} */
let shown;
let latest = 0; // the number of the latest request
let isBusy = false;
/** @type {{ show: (data: Data) => void, fail: (error: string) => void }} */
let listeners;

/** Shows the game of the page's address, and from then on, that of each address that the player goes to. */
export function follow(/** @type {typeof listeners} */ page) {
  listeners = page;
  window.history.scrollRestoration = "manual";
  window.addEventListener("popstate", () => load(location.search));
  load(location.search);
}

/** @param {Change} change */
function queryOf({ puzzle = shown?.number, moves = shown?.moves ?? [], against }) {
  const query = new window.URLSearchParams({
    ...(puzzle && { puzzle: String(puzzle) }),
    ...(moves.length > 0 && { moves: moves.join(";") }),
    ...(against && { against }),
  });
  return `?${query}`;
}

/**
 * Goes to another address. Each entry of the history knows the one before it, so that an undo can return there. If an undo added an entry,
 * Back would redo the move.
 *
 * @param {Change} change
 */
export function go(change) {
  const [query, from] = [queryOf(change), change.replaces ? window.history.state : queryOf({})];
  // A second click would refer to a position that is about to be replaced.
  if (isBusy) {
    return;
  } else if (query === from && change.replaces) {
    document.documentElement.dataset.ready = "false";
    window.history.back();
  } else {
    load(query, () => window.history[change.replaces ? "replaceState" : "pushState"](from, "", query));
  }
}

/** Shows the game of an address, unless a later request overtakes it. If that fails, the previous game stays. */
async function load(/** @type {string} */ query, remember = () => {}) {
  const number = ++latest;
  isBusy = true;
  document.documentElement.dataset.ready = "false";
  const answer = await ask(query);
  if (number !== latest) {
    return;
  }
  isBusy = false;
  if (typeof answer === "string") {
    listeners.fail(answer);
  } else {
    try {
      remember();
    } catch {
      // Safari allows only 100 changes of the address in 30 seconds. Loading the page anew is always allowed.
      location.assign(query);
    }
    listeners.show((shown = answer));
  }
  document.documentElement.dataset.ready = "true";
}

/** Returns the game, or an error for the player. @returns {Promise<Data | string>} */
export async function ask(/** @type {string} */ query) {
  try {
    const response = await window.fetch(`game${query}`);
    return await (response.ok ? response.json() : response.text());
  } catch {
    return `The game's server does not answer. To go on, run this command, and open the address that it prints: ${shown?.command ?? "glomers play"}`;
  }
}
