// Draws the page of one run: what decided the verdict, the diagram of that value, and then the figures, findings and charts.
import { Run } from "glomers/run";
import { Selection } from "glomers/selection";
import { selectionBar } from "glomers/selection-bar";
import { figures, findings, reasons, verdict } from "glomers/verdict";
import { timeline } from "glomers/timeline";
import { inside } from "glomers/trace";
import { diagram } from "glomers/diagram";

const run = Run.ofPage();
const selection = new Selection(run);
const bar = selectionBar(run, selection);
const sections = run.messages
  ? [bar, diagram(run, selection), ...inside(run), figures(run), findings(run), run.isSmall ? null : timeline(run, selection)]
  : [reasons(run), figures(run), findings(run), bar, timeline(run, selection), ...inside(run)];
document.getElementById("page").append(verdict(run), ...sections.filter(Boolean));
