// The run once more, as a film: it plays, steps event by event, and can be dragged to any time.
import { choice, h, section } from "glomers/dom";
import { onWidth, Part, soon } from "glomers/parts";
import { playerInSteps } from "glomers/replay-player";
import { Stage } from "glomers/replay-stage";
import { View } from "glomers/replay-view";

/** How much faster than normal it can play. */
const SPEEDS = [0.25, 0.5, 1, 2, 4, 16, 64];

export function replay(run, selection) {
  const stage = new Stage(run);
  const parts = {
    slider: h("input", { type: "range", step: 1, min: 0, max: run.end, value: 0, "aria-label": "Replay position", input: () => player().seek(Number(parts.slider.value)) }),
    strip: h("div", { class: "replay-bands", "aria-hidden": "true" }),
    clock: h("output", { class: "clock" }),
    now: h("p", { class: "now said" }),
    spoken: h("p", { class: "off-screen", "aria-live": "polite" }),
    faults: h("ul", { class: "in-force" }),
    counts: h("dl", { class: "counts" }),
    note: h("p", { class: "note" }),
    play: h("button", { type: "button", class: "play", click: () => player().toggle() }, "Play"),
    stage: stage.box,
  };
  const view = new View(run, selection, stage, parts);
  // Made when the replay comes into sight or is used for the first time, because it puts all messages in order.
  let made = null;
  const making = playerInSteps(run, selection, () => view.render(made));
  const makeMore = () => (made ??= making.next().value ?? null);
  const player = () => {
    while (makeMore() === null);
    return made;
  };
  const motion = window.matchMedia("(prefers-reduced-motion: reduce)");
  const still = () => {
    made?.pause();
    parts.play.disabled = motion.matches;
    parts.motion.hidden = !motion.matches;
  };
  parts.motion = h("span", { class: "hint" }, "Playback is off because your system is set to reduce motion. Use the Step buttons.");
  motion.addEventListener("change", still);
  const element = section(
    "replay",
    "Replay",
    h("p", { class: "hint" }, "Click the replay to use the keyboard: Space plays or pauses, the left and right arrow keys step, and Home and End jump to the start and the end."),
    h(
      "div",
      { class: "replay", tabindex: 0, role: "group", "aria-label": "Replay", keydown: (event) => press(event, player, parts) },
      controls(player, stage, parts),
      h("div", { class: "timebar" }, parts.strip, parts.slider),
      h("div", { class: "scene" }, parts.stage, beside(run, parts)),
    ),
    parts.note,
  );
  // Without a focus, the keys that scroll the page still do.
  document.addEventListener("keydown", (event) => {
    if (event.target === document.body && ["ArrowLeft", "ArrowRight"].includes(event.key) && isInTheMiddle(element)) {
      press(event, player, parts);
    }
  });
  still();
  element.setAttribute("aria-busy", "true");
  const changed = new Set();
  const draw = () => {
    if (makeMore() === null) {
      soon(draw);
      return;
    }
    made.follow([...changed]);
    changed.clear();
    view.render(made);
    element.removeAttribute("aria-busy");
  };
  const part = new Part(element, draw, { whenSeen: true });
  selection.onChange((names) => {
    names.forEach((name) => changed.add(name));
    part.change();
  });
  onWidth(element, () => part.change());
  return element;
}

function controls(player, stage, parts) {
  const button = (text, label, click) => h("button", { type: "button", "aria-label": label, click }, text);
  const places = [["circle", "on a circle"], ["topology", "in the suggested topology"]];
  const skips = h("input", { type: "checkbox", checked: true, change: () => player().skip(skips.checked) });
  return h(
    "div",
    { class: "controls" },
    parts.play,
    button("◀ Step", "Step back", () => player().step(-1)),
    button("Step ▶", "Step forward", () => player().step(1)),
    choice("Speed", { class: "speed" }, SPEEDS.map((speed) => [speed, `${speed}×`, speed === 1]), (speed) => (player().speed = Number(speed))),
    stage.layouts.topology === null
      ? null
      : choice("Nodes", { class: "layout" }, places, (layout) => {
          stage.layout = layout;
          player().onChange();
        }),
    h("label", {}, skips, " Skip quiet stretches"),
    parts.motion,
  );
}

function beside(run, parts) {
  const entries = [
    ["message", "a message, labelled with its values or type"],
    ["reply", "a reply"],
    ["cross", "lost here"],
    ["cut", "a link that is cut"],
    ["paused", "a node that is paused, or has crashed"],
    ["share", "how many of the broadcast values a node has"],
    ...(run.topology.length > 0 ? [["link", "a link in the suggested topology"]] : []),
  ];
  const keys = entries.map(([type, text]) => h("li", {}, h("span", { class: `replay-key ${type}`, "aria-hidden": "true" }), text));
  return h(
    "div",
    { class: "beside" },
    parts.clock,
    parts.now,
    parts.spoken,
    h("h3", {}, "Active faults"),
    parts.faults,
    parts.counts,
    h("ul", { class: "legend" }, keys),
  );
}

/** Whether an element covers the middle of the screen. */
function isInTheMiddle(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return top < window.innerHeight / 2 && window.innerHeight / 2 < bottom;
}

/** The keys work wherever the focus is in the replay, but for those that a control needs itself. */
function press(event, player, parts) {
  const { target, key } = event;
  const actions = {
    " ": () => parts.play.disabled || player().toggle(),
    ArrowLeft: () => player().step(-1),
    ArrowRight: () => player().step(1),
    Home: () => player().seek(player().selection.window[0]),
    End: () => player().seekEnd(),
  };
  const isOwn = target.tagName === "SELECT" || (key === " " && ["BUTTON", "INPUT"].includes(target.tagName) && target !== parts.slider);
  if (actions[key] && !isOwn && !event.ctrlKey && !event.altKey && !event.metaKey) {
    event.preventDefault();
    actions[key]();
  }
}
