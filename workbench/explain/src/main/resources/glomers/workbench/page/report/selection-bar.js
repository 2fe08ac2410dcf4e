// @ts-check
// The one row of controls, which stays in view: the chosen value and period, and a button that shows the diagram's filters.
import { h } from "glomers/dom";
import { picker } from "glomers/valuepanel";
import { choosePeriod, periodFields } from "glomers/zoom";

/** @type {(run: any, selection: import("glomers/selection").Selection) => HTMLElement} */
export function selectionBar(run, selection) {
  const wholeRun = h("button", { type: "button", id: "whole-run", disabled: true, click: () => choosePeriod(selection, [0, run.end]) }, "Whole run");
  selection.onChange(() => (wholeRun.disabled = selection.isWholeRun));
  const toggle = h("button", { type: "button", id: "show-filters", "aria-controls": "filters", "aria-expanded": "false" }, "Filters");
  queueMicrotask(() => toggle.setAttribute("aria-expanded", !document.getElementById("filters")?.hidden));
  toggle.addEventListener("click", () => {
    const filters = /** @type {HTMLElement} */ (document.getElementById("filters"));
    // Filters that have scrolled out of view come back instead of closing.
    filters.hidden = filters.getBoundingClientRect().top > 0;
    toggle.setAttribute("aria-expanded", !filters.hidden);
    filters.scrollIntoView({ block: "nearest" });
  });
  return h(
    "div",
    { id: "selection", class: "controls", role: "group", "aria-label": "The value and the period that the page shows" },
    run.messages && picker(run, selection),
    h("span", {}, periodFields(run, selection), wholeRun),
    run.messages && toggle,
  );
}
