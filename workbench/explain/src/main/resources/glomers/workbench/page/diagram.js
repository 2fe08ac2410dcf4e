// The section with the space-time diagram: filters, zoom, and what is known about the chosen value beside it.
import { choice, h, section } from "glomers/dom";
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
  const wanted = { node: null, type: null, allOperations: false, noOperations: false, skip: 0 };
  let toScale = false;
  const hint = h("p", { class: "hint" });
  const plot = h("div", { class: "diagram-plot" });
  const panel = h("div", { class: "panel", "aria-live": "polite" });
  const note = h("p", { class: "note", role: "status" });
  const pages = h("span", { class: "pages" });
  const replies = replySwitch((allReplies) => change({ allReplies }));
  const chosenIn = (window) => choose(run, { value: selection.value, window, fold: !toScale, ...wanted });
  let followed;

  const draw = () => {
    if (selection.value !== followed) {
      followed = selection.value;
      panel.replaceChildren(...valuePanel(run, followed));
      element.classList.toggle("follows", followed !== null);
    }
    const chosen = chosenIn(selection.window);
    const drawn = spaceTime(plot, run, { value: selection.value, chosen, toScale });
    replies.hidden = chosen.optionalReplies === 0;
    replies.control.checked = chosen.allReplies;
    hint.textContent = `Each node has a lane, and time runs downwards. To read a message, hover over it, or select it with Tab and the arrow keys.${toScale ? " Drag to pan, and Ctrl+scroll to zoom." : ""} To jump to a value, type its number and a colon in the Value list.`;
    if (toScale) {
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
    "form",
    { id: "filters", class: "controls", hidden: true, submit: (event) => event.preventDefault(), "aria-label": "What the diagram shows" },
    choice("Node", { id: "pick-node" }, [["", "all"], ...run.nodes.entries()], (value) => change({ node: value === "" ? null : Number(value) })),
    choice("Type", { id: "pick-type" }, [["", "all"], ...d3.sort(new Set(run.messages.types)).map((type) => [type, type])], (value) => change({ type: value === "" ? null : value })),
    choice("Operations", { id: "pick-operations" }, [["", "for this value"], ["all", "all"], ["none", "none"]], (value) =>
      change({ allOperations: value === "all", noOperations: value === "none" }),
    ),
    choice("Spacing", { id: "pick-scale" }, [["", "one row per event"], ["time", "to scale"]], (value) => {
      toScale = value === "time";
      part.change();
    }),
    run.isSmall ? null : windowControls(run, selection, chosenIn),
    replies,
  );
  const element = section(
    "diagram",
    "Space-time diagram",
    filters,
    legendOf([...LEGEND, ...kinds(run).map((kind) => [`band ${kind}`, kind, colour(run.faults.find((fault) => fault.kind === kind))])]),
    h("div", { class: "journey" }, h("div", {}, plot, note, pages, hint), h("div", { class: "beside" }, panel)),
  );

  const part = new Part(element, draw);
  selection.onChange(() => change({}));
  onWidth(element, () => part.change());
  return element;
}

/** What the diagram leaves out. */
function noteOf(run, { messages, matching, repeats, stretch, allReplies, optionalReplies }, { skip, node, type }, selection) {
  const more = d3.sum(repeats, (alike) => alike.count);
  const drawn = messages.length < matching
    ? `Showing messages ${whole(skip + 1)} to ${whole(skip + messages.length)} of ${whole(matching)}. The diagram covers ${run.clock(stretch[0])} to ${run.clock(stretch[1])}.`
    : more > 0
      ? `Showing ${whole(matching)} of the ${whole(matching + more)} messages that match. Repeated losses on the same link are hidden unless Spacing is "to scale".`
      : matching > 1 ? `Showing all ${whole(matching)} messages that match.` : matching === 1 ? "Showing the only message that matches." : whyEmpty(run, selection, node, type);
  const { included, total } = run.messages;
  const replies = allReplies || optionalReplies === 0 ? "" : ' To see the replies that were not lost, choose "All replies" in Filters.';
  return drawn + replies + (included < total ? ` This page includes only ${whole(included)} of the run's ${whole(total)} messages between nodes.` : "");
}

function pageButtons({ messages, matching }, wanted, turnTo) {
  const button = (text, skip) => h("button", { type: "button", click: () => turnTo(skip) }, text);
  return [
    wanted.skip > 0 ? button(`Previous ${MOST_MESSAGES}`, Math.max(0, wanted.skip - MOST_MESSAGES)) : null,
    wanted.skip + messages.length < matching ? button(`Next ${Math.min(MOST_MESSAGES, matching - wanted.skip - messages.length)}`, wanted.skip + messages.length) : null,
  ].filter((each) => each !== null);
}
