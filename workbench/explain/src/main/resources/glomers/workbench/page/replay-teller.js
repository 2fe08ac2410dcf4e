// Says in words where the replay is. While it plays, the words stay so long that one can read or hear them, and tell what was lost in between.
import { count } from "glomers/format";
import { KIND } from "glomers/replay-events";
import { sentence } from "glomers/replay-words";
import { whyEmpty } from "glomers/words";

export class Teller {
  #until = 0;
  #told = 0; // how many events had happened

  /**
   * @param stays how long words stay while it plays, in milliseconds
   * @param lossStays how long they stay that tell of a loss
   */
  constructor(stays, lossStays) {
    Object.assign(this, { stays, lossStays });
  }

  /** The words for where the player is; null if those from before stay. */
  next({ cursor, events, first, last, isPlaying, time, selection }) {
    const now = performance.now();
    if (isPlaying && now < this.#until) {
      return null;
    }
    const lost = isPlaying ? losses(events, Math.max(first, this.#told), cursor.position) : [];
    this.#told = cursor.position;
    this.#until = now + (lost.length > 0 ? this.lossStays : this.stays);
    if (cursor.position <= first) {
      const hasMessages = cursor.inFlight.size > 0 || events.kind.subarray(first, last).includes(KIND.SEND);
      return hasMessages ? "The replay is at the start of the period." : whyEmpty(events.run, selection);
    }
    if (lost.length === 0) {
      return when(events, cursor, time) + sentence(events, cursor.lastStep());
    }
    const more = lost.length > 1 ? ` ${count(lost.length - 1, "other message")} ${lost.length === 2 ? "was" : "were"} lost earlier.` : "";
    return sentence(events, lost.slice(-1)) + more;
  }
}

/** When the last step was, if that is not now. */
function when(events, cursor, time) {
  const last = events.run.clock(events.time[cursor.position - 1]);
  return last === events.run.clock(time) ? "" : `${last}: `;
}

/** The events between two places that are losses of messages. */
function losses(events, from, to) {
  return d3.range(from, to).filter((k) => events.kind[k] === KIND.ARRIVE && !events.run.messages.isDelivered(events.ref[k]));
}
