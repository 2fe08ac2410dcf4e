// Keeps the reader's choices in the query of the page's address, so that a reload or a shared link shows the same view.
// @ts-check

const query = new window.URLSearchParams(location.search);

/** @type {(name: string) => string | null} */
export function recall(name) {
  return query.get(name);
}

/** @param {Record<string, string | number | null>} choices null removes a choice */
export function remember(choices) {
  for (const [name, value] of Object.entries(choices)) {
    if (value === null) {
      query.delete(name);
    } else {
      query.set(name, String(value));
    }
  }
  // Safari throws if the address changes too often, which must not stop the drawing.
  queueMicrotask(() => window.history.replaceState(null, "", `?${query}${location.hash}`));
}

/**
 * Chooses the option that the address names, if the list has it, and remembers later choices.
 *
 * @type {(name: string, select: HTMLSelectElement) => void}
 */
export function keep(name, select) {
  [...select.options].filter(({ value }) => value === recall(name)).forEach((option) => (option.selected = true));
  select.addEventListener("change", () => remember({ [name]: select.value }));
}
