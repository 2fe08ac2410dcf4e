// When the parts of a page are drawn: what is on the screen at once, and the rest afterwards, a piece at a time. So the page answers a choice
// fast, however much of it depends on the choice. The page is ready when nothing is left to draw.

/** So long, in milliseconds, the page draws before it lets the browser show a frame. */
const SLICE = 16;

const root = document.documentElement;
const left = [];
let isPlanned = false;

/** A part of the page that is drawn anew when something changes that it shows. */
export class Part {
  #isOnScreen = false;
  #isUnseen;
  #draw;

  /** It is drawn for the first time as soon as it is in the page, or only when it comes into sight. */
  constructor(element, draw, { whenSeen = false } = {}) {
    this.#draw = draw;
    this.#isUnseen = whenSeen;
    const observer = new IntersectionObserver((entries) => {
      this.#isOnScreen = entries[entries.length - 1].isIntersecting;
      if (this.#isOnScreen && (this.#isUnseen || left.includes(draw))) {
        this.#isUnseen = false;
        run(draw);
      }
    });
    if (whenSeen) {
      // Until what stands above it is drawn, it may seem to be on the screen.
      left.push(() => observer.observe(element));
      plan();
    } else {
      observer.observe(element);
    }
    this.change();
  }

  /** Something changed that the part shows. */
  change() {
    if (this.#isUnseen) {
      return;
    }
    if (this.#isOnScreen) {
      run(this.#draw);
    } else if (!left.includes(this.#draw)) {
      left.push(this.#draw);
      plan();
    }
  }
}

/** Draws the rest of something after the next frame, before all else that is left. */
export function soon(draw) {
  remove(draw);
  left.unshift(draw);
  plan();
}

function run(draw) {
  remove(draw);
  draw();
  root.dataset.ready = String(left.length === 0);
}

function remove(draw) {
  const at = left.indexOf(draw);
  if (at >= 0) {
    left.splice(at, 1);
  }
}

function plan() {
  root.dataset.ready = "false";
  if (!isPlanned) {
    isPlanned = true;
    requestAnimationFrame(() => setTimeout(next));
  }
}

function next() {
  isPlanned = false;
  const end = performance.now() + SLICE;
  while (left.length > 0 && performance.now() < end) {
    run(left[0]);
  }
  if (left.length > 0) {
    plan();
  }
}

/** Calls back when the width of an element has changed, in the next frame: a redraw may change the size of what is observed. */
export function onWidth(element, callback) {
  let width = null;
  new ResizeObserver(([entry]) =>
    requestAnimationFrame(() => {
      const before = width;
      width = entry.contentRect.width;
      if (before !== null && width !== before) {
        callback();
      }
    }),
  ).observe(element);
}
