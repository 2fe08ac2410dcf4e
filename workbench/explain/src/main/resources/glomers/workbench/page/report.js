// Draws the page of one run. It begins with the value that tells most.
import { Run } from "glomers/run";
import { Selection } from "glomers/selection";
import { selectionBar } from "glomers/selection-bar";
import { reasons, verdict } from "glomers/verdict";
import { timeline } from "glomers/timeline";
import { inside } from "glomers/trace";
import { diagram } from "glomers/diagram";
import { replay } from "glomers/replay";

const run = Run.ofPage();
const selection = new Selection(run);
selection.set({ value: run.values.telling });
const follow = (value) => {
  selection.follow(value);
  document.getElementById("diagram").scrollIntoView();
};
const sections = run.messages === null ? [timeline] : run.isSmall ? [diagram, replay] : [diagram, timeline, replay];
const [first, ...others] = sections.map((section) => section(run, selection));
const why = reasons(run, run.messages && follow, selection.value);
document.getElementById("page").append(verdict(run), selectionBar(run, selection), ...(run.messages === null ? [why, first] : [first, why]), ...inside(run).filter((element) => element !== null), ...others);
