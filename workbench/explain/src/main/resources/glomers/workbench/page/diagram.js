// The section with the space-time diagram: filters, zoom, and what is known about the chosen value beside it.
import { h, section } from "glomers/dom";
import { whole } from "glomers/format";
import { colour, kinds } from "glomers/bands";
import { legendOf } from "glomers/chart";
import { choose, MOST_MESSAGES } from "glomers/choose";
import { onWidth, Part } from "glomers/parts";
import { LEGEND, replySwitch } from "glomers/marks";
import { spaceTime } from "glomers/spacetime";
import { valuePanel } from "glomers/valuepanel";
import { whyEmpty } from "glomers/words";
import { windowControls, zoomable } from "glomers/zoom";

export function diagram(run, selection) {
  const wanted = { node: null, type: null, allOperations: false, noOperations: false, allReplies: false, skip: 0 };
  const view = { toScale: false };
  const plot = h("div", { class: "diagram-plot" });
  const panel = h("div", { class: "panel", "aria-live": "polite" });
  const note = h("p", { class: "note", role: "status" });
  const pages = h("span", { class: "pages" });
  const replies = replySwitch((allReplies) => change({ allReplies }));
  const chosenIn = (window) => choose(run, { value: selection.value, window, fold: !view.toScale, ...wanted });
  let followed = null;

  const draw = () => {
    if (selection.value !== followed) {
      followed = selection.value;
      panel.replaceChildren(...valuePanel(run, followed));
      element.classList.toggle("follows", followed !== null || run.steps !== null);
    }
    const chosen = chosenIn(selection.window);
    const drawn = spaceTime(plot, run, { value: selection.value, chosen, toScale: view.toScale });
    replies.hidden = !chosen.hasManyReplies;
    if (view.toScale) {
      zoomable(drawn.svg, run, drawn.scale, (window) => selection.set({ window }));
    }
    note.textContent = noteOf(run, chosen, wanted, selection);
    pages.replaceChildren(...pageButtons(chosen, wanted, (skip) => change({ skip })));
  };
  const change = (changes) => {
    Object.assign(wanted, { skip: 0 }, changes);
    part.change();
  };

  const filters = h(
    "details",
    {},
    h("summary", {}, "Filters and spacing"),
    h(
      "form",
      { class: "controls", submit: (event) => event.preventDefault(), "aria-label": "What the diagram shows" },
      choice("Node", "pick-node", [["", "all"], ...run.nodes.map((node, n) => [n, node])], (value) => change({ node: value === "" ? null : Number(value) })),
      choice("Type", "pick-type", [["", "all"], ...typesOf(run).map((type) => [type, type])], (value) => change({ type: value === "" ? null : value })),
      choice("Operations", "pick-operations", [["", "for this value"], ["all", "all"], ["none", "none"]], (value) =>
        change({ allOperations: value === "all", noOperations: value === "none" }),
      ),
      run.steps
        ? null
        : choice("Spacing", "pick-scale", [["", "one row per event"], ["time", "to scale"]], (value) => {
            view.toScale = value === "time";
            part.change();
          }),
    ),
    run.steps || run.isSmall ? null : windowControls(run, selection, chosenIn),
  );
  const element = section(
    "diagram",
    "Space-time diagram",
    h("p", { class: "hint" }, `Each node has a lane, and ${run.steps ? "each step has a row" : "time runs downwards"}. To read a message, hover over it, or select it with Tab and the arrow keys.`),
    h("div", { class: "filters" }, filters, replies),
    legendOf([...LEGEND, ...kinds(run).map((kind) => [`band ${kind}`, kind, colour(run.faults.find((fault) => fault.kind === kind))])]),
    h("div", { class: "journey" }, h("div", {}, plot, note, pages), h("div", { class: "beside" }, run.steps ? stepList(run) : null, panel)),
  );

  const part = new Part(element, draw);
  selection.onChange(() => change({}));
  onWidth(element, () => part.change());
  return element;
}

/** The steps of a counterexample in full. */
function stepList(run) {
  return h("ol", { class: "facts steps" }, run.steps.map((text) => h("li", { class: "said" }, text)));
}

function typesOf(run) {
  return run.messages ? [...new Set(run.messages.types)].sort() : [];
}

function choice(name, id, options, onChange) {
  const select = h("select", { id, change: (event) => onChange(event.target.value) }, options.map(([value, text]) => h("option", { value }, text)));
  return h("label", { for: id }, `${name} `, select);
}

/** What the diagram leaves out. */
function noteOf(run, { messages, matching, repeats, stretch }, { skip, node, type }, selection) {
  if (!run.messages) {
    return "This run's messages are not available, so the diagram shows only operations and faults.";
  }
  const more = d3.sum(repeats, (alike) => alike.count);
  const drawn = messages.length < matching
    ? `Showing messages ${whole(skip + 1)} to ${whole(skip + messages.length)} of ${whole(matching)}. The diagram covers ${run.clock(stretch[0])} to ${run.clock(stretch[1])}. At most ${MOST_MESSAGES} messages are drawn at once.`
    : more > 0
      ? `Showing ${whole(matching)} of the ${whole(matching + more)} messages that match. Repeated losses on the same link are hidden.${run.steps ? "" : ' To see them, set Spacing to "to scale".'}`
      : matching > 1 ? `Showing all ${whole(matching)} messages that match.` : matching === 1 ? "Showing the only message that matches." : whyEmpty(run, selection, node, type);
  const { count, total } = run.messages;
  return count < total ? `${drawn} This page includes only ${whole(count)} of the run's ${whole(total)} messages between nodes.` : drawn;
}

function pageButtons({ messages, matching }, wanted, turnTo) {
  const button = (text, skip) => h("button", { type: "button", click: () => turnTo(skip) }, text);
  return [
    wanted.skip > 0 ? button(`Previous ${MOST_MESSAGES}`, Math.max(0, wanted.skip - MOST_MESSAGES)) : null,
    wanted.skip + messages.length < matching ? button(`Next ${Math.min(MOST_MESSAGES, matching - wanted.skip - messages.length)}`, wanted.skip + messages.length) : null,
  ].filter((each) => each !== null);
}
