// @ts-check
// The button that looks for a win in a free game, and what the search has found. Both stay while the player goes on playing the same version.
import { h } from "./dom.js";

/** @import { Data, Go, Report, Search } from "./types.js" */

const status = h("div", { id: "found", role: "status" });
/** @type {AbortController | undefined} */
let running;
/** @type {number | undefined} the version of the program that the status is about */
let version;

/** Ends the search, and forgets its result, if the page has got another version of the program. */
export function keepFor(/** @type {Data} */ { number, games: [game] }) {
  if (number === 0 && game.version !== version) {
    running?.abort();
    status.replaceChildren();
    version = game.version;
  }
}

/** @param {Go} go */
export function giveUp(go) {
  return h("div", {}, h("button", { id: "search", click: () => running || search(go) }, "I give up: look for a win"), status);
}

/** The server ends a search when its request ends, and so when the player stops it, or leaves the page. */
async function search(/** @type {Go} */ go) {
  const { signal } = (running = new window.AbortController());
  const stop = () => {
    running?.abort();
    status.replaceChildren(h("p", {}, "You have stopped the search."));
  };
  const [progress, note] = [h("span", { id: "progress", "aria-hidden": "true" }), h("p", { class: "note" })];
  status.replaceChildren(h("p", {}, "The workbench is playing all short games, which can take minutes. ", h("button", { id: "stop", click: stop }, "Stop"), progress), note);
  try {
    for await (const report of reports(await window.fetch("search", { signal }))) {
      if (report.version !== undefined && report.version !== version) {
        version = report.version;
        go({ replaces: true }); // the player has saved, so the page must show that version, too
      }
      note.append(report.slow ?? "");
      progress.textContent = report.progress ? ` It has played ${report.progress}.` : "";
      if (report.error ?? report.result) {
        status.replaceChildren(report.result ? found(report.result, go) : h("p", { class: "problem said" }, report.error), note);
      }
    }
  } catch {
    if (!signal.aborted) {
      status.replaceChildren(h("p", { class: "problem" }, "The game's server does not answer."));
    }
  } finally {
    running = undefined;
  }
}

/** Reads a report from each line, as the lines arrive. @returns {AsyncGenerator<Report>} */
async function* reports(/** @type {Response} */ response) {
  const reader = /** @type {ReadableStream} */ (response.body).pipeThrough(new window.TextDecoderStream()).getReader();
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop() ?? "";
    yield* lines.map((line) => JSON.parse(line));
  }
}

/** @type {(search: Search, go: Go) => HTMLElement} */
function found({ "valid?": verdict, counterexample, unfinished, bound, coverage }, go) {
  const [isWon, moves] = [verdict === false, counterexample?.steps];
  const show = moves === undefined ? null : h("button", { id: "show-found", class: "primary", click: () => go({ moves }) }, isWon ? "Show the win" : "Show a game that leaves doubt");
  const length = (moves?.length ?? 0) - 1;
  const doubt = unfinished === undefined ? "The search found no win, but could not judge every game." : `The search could not finish. ${unfinished}`;
  const text = isWon
    ? `There is a win, and the shortest has ${length} ${length === 1 ? "move" : "moves"} before the end.`
    : verdict === true
      ? `The search found no win. Its task was to play ${bound}. ${coverage.join(" ")}`
      : `${doubt} ${counterexample?.problem ?? ""}`;
  return h("p", {}, text, " ", show);
}
