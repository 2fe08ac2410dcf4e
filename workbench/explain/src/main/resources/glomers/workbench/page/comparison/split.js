// Puts the lines of two listings in the rows of a split diff.
// @ts-check

/**
 * @typedef {[boolean, number, string]} Line whether it is a comment or an import; its number, or 0 if it is not source; its text
 * @typedef {[number, number, number]} Change where it begins in the older listing, how many lines are gone, and how many are new
 * @typedef {{lines: (Line|undefined)[], isChanged: boolean}} Row the older listing's line and the newer one's; a changed row may lack one
 */

/**
 * @param {Line[]} older
 * @param {Line[]} newer
 * @param {Change[]} changes
 * @param {(line: Line) => boolean} isShown
 * @returns {Row[]}
 */
export function split(older, newer, changes, isShown) {
  const rest = [[...older], [...newer]];
  const take = (/** @type {number[]} */ counts, /** @type {boolean} */ isChanged) => {
    const sides = rest.map((lines, side) => lines.splice(0, counts[side]).filter(isShown));
    const length = Math.max(...sides.map((lines) => lines.length));
    return Array.from({ length }, (_, i) => ({ lines: sides.map((lines) => lines[i]), isChanged }));
  };
  return [...changes, [older.length, 0, 0]].flatMap(([start, gone, added]) => {
    const equal = start - (older.length - rest[0].length);
    return [...take([equal, equal], false), ...take([gone, added], true)];
  });
}
