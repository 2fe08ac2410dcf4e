// Follows data that are written anew while the page is open; LivePage.java writes them. A page that was opened as a file can read no other file, but
// it can run scripts: a tiny one with the version, and, when that has changed, one with the data.
// @ts-check
import { h } from "glomers/dom";

/** How often the page looks for a new version, in milliseconds. */
const LOOK = 150;

/** @typedef {{glomersVersion?: string, glomersData?: unknown}} Written what the scripts set */

/**
 * Calls back with the data whenever there is a new version, and once in the beginning.
 *
 * @param {(data: unknown) => void} onData
 */
export async function follow(onData) {
  const written = /** @type {Written} */ (/** @type {unknown} */ (window));
  /** @type {string|undefined} */
  let shown;
  for (;;) {
    await run("version.js");
    const version = written.glomersVersion;
    if (version !== shown && (await run(`data.js`))) {
      shown = version;
      onData(written.glomersData);
    }
    await new Promise((resolve) => setTimeout(resolve, LOOK));
  }
}

/**
 * Runs a script beside the page, as it is at this moment.
 *
 * @param {string} file
 * @returns {Promise<boolean>} whether it exists
 */
function run(file) {
  const script = h("script", { src: `${file}?${performance.now()}` });
  return new Promise((resolve) => {
    const ended = (/** @type {Event} */ { type }) => {
      script.remove();
      resolve(type === "load");
    };
    script.addEventListener("load", ended);
    script.addEventListener("error", ended);
    document.head.append(script);
  });
}
