// @ts-check
// The bar that stays in view, and shows the chosen value and period, each with a button that clears it.
import { h } from "glomers/dom";
import { picker } from "glomers/valuepanel";
import { periodFields } from "glomers/zoom";

/** @type {(run: any, selection: import("glomers/selection").Selection) => HTMLElement} */
export function selectionBar(run, selection) {
  const allValues = h("button", { type: "button", id: "all-values", click: () => selection.follow(null) }, "All values");
  const wholeRun = h("button", { type: "button", id: "whole-run", click: () => selection.set({ window: [0, run.end] }) }, "Whole run");
  const show = () => {
    allValues.disabled = selection.value === null;
    wholeRun.disabled = selection.isWholeRun;
  };
  selection.onChange(show);
  show();
  return h(
    "div",
    { id: "selection", class: "controls", role: "group", "aria-label": "The value and the period that the page shows" },
    run.messages ? h("span", {}, picker(run, selection), allValues) : null,
    run.steps ? null : h("span", {}, periodFields(run, selection), wholeRun),
  );
}
