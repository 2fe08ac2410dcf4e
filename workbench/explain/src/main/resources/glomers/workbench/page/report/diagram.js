// The section with the space-time diagram: filters, zoom, and what is known about the chosen value beside it.
import { choice, h, section } from "glomers/dom";
import { keep, recall } from "glomers/address";
import { colour, kinds } from "glomers/bands";
import { legendOf } from "glomers/chart";
import { choose, MOST_MESSAGES } from "glomers/choose";
import { onWidth, Part } from "glomers/parts";
import { LEGEND } from "glomers/marks";
import { spaceTime } from "glomers/spacetime";
import { valuePanel } from "glomers/valuepanel";
import { whyEmpty } from "glomers/words";
import { windowControls, zoomable } from "glomers/zoom";

export function diagram(run, selection) {
  let skip = 0;
  const hint = h("p", { class: "hint" });
  const plot = h("div", { class: "diagram-plot" });
  const panel = h("div", { class: "panel", "aria-live": "polite" });
  const note = h("p", { class: "note", role: "status" });
  const pages = h("span", { class: "pages" });
  const filter = (label, name, options) => {
    const element = choice(label, { id: `pick-${name}` }, options, () => turnTo(0));
    keep(name, element.control);
    return element;
  };
  const lists = [
    filter("Node", "node", [["", "all"], ...run.nodes.entries()]),
    filter("Type", "type", [["", "all"], ...d3.sort(new Set(run.messages.types)).map((type) => [type, type])]),
    filter("Operations", "operations", [["", "for this value"], ["all", "all"], ["none", "none"]]),
    filter("Replies", "replies", [["", "all, if there are few"], ["all", "all"], ["lost", "lost ones"]]),
    filter("Spacing", "scale", [["", "one row per event"], ["time", "to scale"]]),
  ];
  const wantedNow = () => {
    const [node, type, operations, replies, scale] = lists.map(({ control }) => control.value || null);
    const allReplies = { all: true, lost: false }[replies];
    return { node: node && Number(node), type, allOperations: operations === "all", noOperations: operations === "none", allReplies, fold: scale === null, skip };
  };
  const chosenIn = (window) => choose(run, { value: selection.value, window, ...wantedNow() });
  let followed;

  const draw = () => {
    if (selection.value !== followed) {
      followed = selection.value;
      // Unless the reader has chosen a node, a duplicate is shown on the node that repeated it.
      lists[0].control.value = recall("node") ?? (run.opening.values.includes(followed) ? run.repeatingNode : null) ?? "";
      lists[0].control.selectedIndex = Math.max(0, lists[0].control.selectedIndex);
      panel.replaceChildren(...valuePanel(run, followed));
      element.classList.toggle("follows", followed !== null);
    }
    const wanted = wantedNow();
    const toScale = !wanted.fold;
    const chosen = chosenIn(selection.window);
    const drawn = spaceTime(plot, run, { value: selection.value, chosen, toScale });
    hint.textContent = `Each node has a lane, and time runs downwards. To read a message, hover over it, or select it with Tab and the arrow keys.${toScale ? " Drag to pan, and Ctrl+scroll to zoom." : ""} To jump to a value, type its number in the Value list.`;
    if (toScale) {
      zoomable(drawn.svg, run, drawn.scale, (window) => selection.set({ window }));
    }
    note.textContent = crossing(run, chosen) + noteOf(run, chosen, wanted, selection);
    const focused = pages.querySelector(":focus")?.id;
    pages.replaceChildren(...pageButtons(chosen, wanted, turnTo));
    (focused && (document.getElementById(focused) ?? pages.firstChild))?.focus({ preventScroll: true });
  };
  const turnTo = (first) => {
    skip = first;
    part.change();
  };

  const filters = h(
    "form",
    { id: "filters", class: "controls", hidden: lists.every(({ control }) => !recall(control.id.replace("pick-", ""))), submit: (event) => event.preventDefault(), "aria-label": "What the diagram shows" },
    lists,
    run.isSmall ? null : windowControls(run, selection, chosenIn),
  );
  const element = section(
    "diagram",
    "Space-time diagram",
    filters,
    legendOf([...LEGEND, ...kinds(run).map((kind) => [`band ${kind}`, kind, colour(run.faults.find((fault) => fault.kind === kind))])]),
    h("div", { class: "journey" }, h("div", {}, plot, note, pages, hint), h("div", { class: "beside" }, panel)),
  );

  const part = new Part(element, draw);
  selection.onChange(() => turnTo(0));
  onWidth(element, () => part.change());
  return element;
}

/** Says why a message passed through a cut link. Only Maelstrom allows that, because it records a partition's times before it has acted. */
function crossing({ messages: m, faults, nodes }, { messages }) {
  const crosses = (i) => m.isDelivered(i) && faults.some(({ begin, end, links }) => begin < m.sent(i) && m.arrived(i) < end && links.some(([from, to]) => from === m.src(i) && to === m.dest(i)));
  const i = messages.find(crosses);
  return i === undefined ? "" : `A message from ${nodes[m.src(i)]} to ${nodes[m.dest(i)]} crosses the partition, because Maelstrom needs a moment to cut or heal the links. `;
}

/** What the diagram leaves out. */
function noteOf(run, { messages, matching, repeats, stretch, allReplies, optionalReplies }, { skip, node, type }, selection) {
  const more = d3.sum(repeats, (alike) => alike.count);
  const drawn = messages.length < matching
    ? `Showing messages ${skip + 1} to ${skip + messages.length} of ${matching}. The diagram covers ${run.clock(stretch[0])} to ${run.clock(stretch[1])}.`
    : more > 0
      ? `Showing ${matching} of the ${matching + more} messages that match. Repeated losses on the same link are hidden unless Spacing is "to scale".`
      : matching > 1 ? `Showing all ${matching} messages that match.` : matching === 1 ? "Showing the only message that matches." : whyEmpty(run, selection, node, type);
  const { included, total } = run.messages;
  const replies = allReplies || optionalReplies === 0 ? "" : ' To see the replies that were not lost, set Replies to "all" in Filters.';
  const only = node === null || matching === 0 ? "" : ` Only those of ${run.nodes[node]} are drawn; to change that, use Filters.`;
  return drawn + only + replies + (included < total ? ` This page includes only ${included} of the run's ${total} messages between nodes.` : "");
}

function pageButtons({ messages, matching }, wanted, turnTo) {
  const button = (text, skip) => h("button", { type: "button", id: skip < wanted.skip ? "previous-page" : "next-page", click: () => turnTo(skip) }, text);
  return [
    wanted.skip > 0 ? button(`Previous ${MOST_MESSAGES}`, Math.max(0, wanted.skip - MOST_MESSAGES)) : null,
    wanted.skip + messages.length < matching ? button(`Next ${Math.min(MOST_MESSAGES, matching - wanted.skip - messages.length)}`, wanted.skip + messages.length) : null,
  ].filter((each) => each !== null);
}
