// Runs in a report, for DrawnOrderTest: draws each value, and throws if the drawing contradicts window.journal.
const { Run } = await import("glomers/run");
const { spaceTime } = await import("glomers/spacetime");
const run = Run.ofPage();
const crashes = run.faults.filter(({ down }) => down.length > 0);
const records = window.journal.trim().split("\n").map((line) => JSON.parse(line));
const isBetweenNodes = ({ src, dest }) => src[0] === "n" && dest[0] === "n";
const requests = new Map(records.map((it) => [`${it.src} ${it.body.msg_id}`, it]));
const requestOf = (it) => (it.body.in_reply_to === undefined ? undefined : requests.get(`${it.dest} ${it.body.in_reply_to}`));
const ids = (some) => some.map(({ id }) => id).sort().join();
const problems = [];

function resumed(node, time) {
  const pause = run.faults.find(({ paused, begin, end }) => paused.includes(node) && begin <= time && time < end);
  return pause ? resumed(node, pause.end) : time;
}

/** The id of a drawn message, and the heights at which it begins and ends. */
function arrowOf(element) {
  const line = element.querySelector(".arrow");
  const path = line.getAttribute("d")?.match(/[\d.-]+/g);
  const [from, to] = (path ? [path[1], path[5]] : [line.getAttribute("y1"), line.getAttribute("y2")]).map(Number);
  return { id: Number(element.dataset.message), from, to, isLost: element.querySelector(".cross") !== null };
}

const number = (element, name) => Number(element.getAttribute(name));

/** The heights of the operations that a selector finds. */
function heightsOf(plot, selector) {
  return [...plot.querySelectorAll(selector)].map((mark) => parseFloat(mark.getAttribute("transform").split(",")[1]));
}

const drawings = run.values.columns.value.flatMap((value) =>
  [{ allReplies: true }, { allReplies: false }, { allReplies: true, toScale: true }].map((options) => {
    const plot = document.createElement("div");
    const { faults } = spaceTime(plot, run, { value, width: 900, texts: false, ...options });
    return { value, plot, faults, ...options };
  }),
);
while (document.documentElement.dataset.ready !== "true") {
  await new Promise(requestAnimationFrame);
}

for (const { value, plot, faults, allReplies, toScale } of drawings) {
  const check = (holds, problem) => holds || problems.push([problem, value]);
  const carries = (it) => it?.body.type !== "read_ok" && [it?.body.message, it?.body.messages, it?.body.values].flat().includes(value);
  const expected = records.filter((it) => isBetweenNodes(it) && (carries(it) || carries(requestOf(it))));
  const arrows = new Map([...plot.querySelectorAll(".message")].map(arrowOf).map((arrow) => [arrow.id, arrow]));

  check(!allReplies || ids([...arrows.values()]) === ids(expected), "the arrows are not the value's messages and their replies");
  const lost = ids(expected.filter((it) => it.lost !== undefined));
  check(ids([...arrows.values()].filter(({ isLost }) => isLost)) === lost, "the crosses are not the losses");
  for (const reply of expected.filter((it) => requestOf(it) && arrows.has(it.id))) {
    check(arrows.get(reply.id).from >= arrows.get(requestOf(reply).id).to, "a reply is drawn before its request");
  }

  check(heightsOf(plot, ".mark.without").every((y) => y >= d3.min(heightsOf(plot, ".mark.broadcast"))), "a read lacks the value before its broadcast");

  for (const crash of crashes.filter(({ begin, end }) => begin < end)) {
    const f = run.faults.indexOf(crash);
    const band = plot.querySelectorAll(".fault .band")[faults.indexOf(f)];
    const isAtCrash = (node, nanos) => crash.down.includes(run.nodes.indexOf(node)) && Math.floor(nanos / 1000) === crash.begin;
    for (const it of expected.filter(({ id }) => band && arrows.has(id))) {
      const [arrow, y] = [arrows.get(it.id), number(band, "y")];
      check(!isAtCrash(it.dest, it.received) || arrow.to <= y, "a message arrives at a crashed node");
      check(!isAtCrash(it.src, it.sent) || arrow.from <= y, "a crashed node sends a message");
      check(it.by !== crash.name || arrow.to >= y, "a message is lost to a crash that is still to come");
    }
  }

  run.nodes.forEach((node, n) => {
    // The remaining checks assume that a node keeps the value.
    if (crashes.some(({ down }) => down.includes(n))) {
      return;
    }
    const first = records.find((it) => it.dest === node && it.received !== undefined && carries(it));
    check(run.values.had(n, value) === (first ? resumed(n, Math.floor(first.received / 1000)) : Infinity), "a node has the value at another time");
    const bar = Number(plot.querySelector(`.had[data-node="${node}"]`)?.getAttribute("y1") ?? Infinity);
    const lane = plot.querySelectorAll(".lane")[n].getAttribute("x1");
    const heights = (kind) => heightsOf(plot, `.mark.${kind}[transform^="translate(${lane},"]`);
    check(heights("without").every((y) => y < bar || (toScale && y === bar)), "a read without the value is on the bar");
    check(heights("with").every((y) => y >= bar), "a read with the value is before the bar");
    const own = expected.filter((it) => it.src === node && carries(it));
    check(own.every((it) => arrows.get(it.id).from >= bar), "a send is before the bar");
    const relays = own.filter((it) => arrows.has(first.id) && it.sent === first.received);
    check(relays.every((it) => arrows.get(it.id).from === arrows.get(first.id).to), "a relay does not begin at the first arrival");
  });
}

// In a chosen period, a node has a bar if it had the value then. It has none if it had the value only before or after everything that is drawn.
const periods = d3.pairs(d3.range(5).map((quarter) => (quarter * run.workloadEnd) / 4));
for (const [value, window, toScale] of d3.cross(run.values.columns.value.filter((value) => value % 3 === 0), periods, [false, true])) {
  const plot = document.createElement("div");
  const { messages, operations, faults } = spaceTime(plot, run, { value, window, toScale, width: 900, texts: false });
  const times = [
    ...messages.flatMap((i) => [run.messages.sent(i), run.messages.lastTime(i)]),
    ...operations.map((i) => run.timeOf(i, value)),
    ...faults.flatMap((f) => [run.faults[f].begin, run.faults[f].end]),
  ];
  run.nodes.forEach((node, n) => {
    const heldIn = ([begin, end]) => run.values.held(n, value).filter(([from, until]) => from <= end && begin <= until).length;
    const bars = plot.querySelectorAll(`.had[data-node="${node}"]`).length;
    if (bars < heldIn(window) || bars > heldIn(d3.extent([...window, ...times]))) {
      problems.push(["the bars do not match the chosen period", value]);
    }
  });
}

if (drawings.length === 0 || problems.length > 0) {
  throw new Error(d3.groups(problems, ([problem]) => problem).map(([problem, all]) => `${problem}: values ${[...new Set(all.map(([, value]) => value))].slice(0, 8)}`).join("\n"));
}
