// Shows where the replay is: in the picture, and in words beside it.
import { h } from "glomers/dom";
import { count, whole } from "glomers/format";
import { describe, kinds, tracks } from "glomers/bands";
import { SHORTEST_FLIGHT, SLOW_MOTION } from "glomers/replay-clock";
import { Teller } from "glomers/replay-teller";

/** The height of the row of a kind of fault. */
const TRACK = 6;

/** Shows where the player is. */
export class View {
  #shown = new Teller(400, 1500);
  #spoken = new Teller(3000, 3000);
  #tracksShown = null;

  constructor(run, selection, stage, parts) {
    Object.assign(this, { run, selection, stage, parts });
  }

  /** Draws the faults above the slider, which has the same scale of time. */
  #drawTracks() {
    const width = this.parts.strip.clientWidth;
    const shown = [width, ...this.selection.window].join();
    if (shown === this.#tracksShown) {
      return;
    }
    this.#tracksShown = shown;
    const height = TRACK * kinds(this.run).length;
    const svg = d3.select(this.parts.strip).selectAll("svg").data([0]).join("svg").attr("width", width).attr("height", height);
    svg.selectAll("*").remove();
    tracks(svg, this.run, d3.scaleLinear(this.selection.window, [0, width]), TRACK);
  }

  render(player) {
    const { parts, stage, selection } = this;
    const { cursor, clock, events, isPlaying, time } = player;
    const [from, to] = selection.window;
    this.#drawTracks();
    stage.render({ cursor, clock, events, isPlaying, now: player.moment, value: selection.value });
    parts.play.textContent = isPlaying ? "Pause" : "Play";
    Object.assign(parts.slider, { min: from, max: to, value: time });
    parts.clock.textContent = this.run.clock(time);
    this.#say(player);
    replaceList(parts.faults, [...cursor.faults].map((fault) => describe(fault).join("; ")));
    const drawn = stage.drawn < cursor.inFlight.size ? ` (${stage.drawn} drawn)` : "";
    const counts = [
      ["values broadcast", whole(cursor.broadcast)],
      ["messages in flight", whole(cursor.inFlight.size) + drawn],
      ["delivered", whole(cursor.delivered)],
      ["lost", whole(cursor.lost)],
    ];
    parts.counts.replaceChildren(...counts.flatMap(([name, text]) => [h("dt", {}, name), h("dd", { "data-count": name }, text)]));
    parts.note.textContent = this.#note(player);
  }

  #say(player) {
    const { parts } = this;
    const time = this.run.clock(player.time);
    const words = this.#shown.next(player);
    if (words !== null) {
      parts.now.textContent = words;
      parts.slider.setAttribute("aria-valuetext", time);
    }
    const spoken = this.#spoken.next(player);
    if (spoken !== null) {
      parts.spoken.textContent = `${time}: ${spoken}`;
    }
  }

  #note({ events }) {
    const { messages, values } = this.run;
    const notes = [
      `Playback is not to scale. At normal speed, events play at least ${SLOW_MOTION} times slower than in the run, and a message takes at least ${SHORTEST_FLIGHT / 1000} s.`,
    ];
    if (events.value !== null) {
      notes.push(`The replay follows value ${events.value}.`);
    }
    if (messages.included < messages.total) {
      notes.push(`This page includes only ${whole(messages.included)} of the run's ${count(messages.total, "message")}.`);
    }
    if (values.count < values.total) {
      notes.push(`Only ${whole(values.count)} of the ${count(values.total, "value")} are counted.`);
    }
    return notes.join(" ");
  }
}

function replaceList(list, texts) {
  const shown = texts.length > 0 ? texts : ["none"];
  if (list.dataset.shown !== shown.join("\n")) {
    list.dataset.shown = shown.join("\n");
    list.replaceChildren(...shown.map((text) => h("li", { class: "said" }, text)));
  }
}
