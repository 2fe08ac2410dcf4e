// Draws the page of one run. It begins with the value that tells most.
import { Run } from "glomers/run";
import { Selection } from "glomers/selection";
import { selectionBar } from "glomers/selection-bar";
import { reasons, verdict } from "glomers/verdict";
import { terms } from "glomers/terms";
import { timeline } from "glomers/timeline";
import { inside } from "glomers/trace";
import { diagram } from "glomers/diagram";
import { replay } from "glomers/replay";

const run = Run.ofPage();
const selection = new Selection(run);
selection.set({ value: run.values.telling });
const sections = run.messages
  ? [diagram(run, selection), terms(), ...inside(run), run.isSmall ? null : timeline(run, selection), replay(run, selection)]
  : [reasons(run), terms(), timeline(run, selection), ...inside(run)];
document.getElementById("page").append(verdict(run), selectionBar(run, selection), ...sections.filter(Boolean));
