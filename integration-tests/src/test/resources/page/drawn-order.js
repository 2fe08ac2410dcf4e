// Runs in a report, for DrawnOrderTest: draws each value, and throws if the drawing or the replay contradicts window.journal.
const { Run } = await import("glomers/run");
const { spaceTime } = await import("glomers/spacetime");
const { Events, KIND } = await import("glomers/replay-events");
const run = Run.ofPage();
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

const drawings = run.values.columns.value.flatMap((value) =>
  [{ allReplies: true }, { allReplies: false }, { allReplies: true, toScale: true }].map((options) => {
    const plot = document.createElement("div");
    spaceTime(plot, run, { value, width: 900, texts: false, ...options });
    return { value, plot, ...options };
  }),
);
while (document.documentElement.dataset.ready !== "true") {
  await new Promise(requestAnimationFrame);
}

for (const { value, plot, allReplies, toScale } of drawings) {
  const check = (holds, problem) => holds || problems.push([problem, value]);
  const carries = (it) => it?.body.type !== "read_ok" && [it?.body.message, it?.body.messages, it?.body.values].flat().includes(value);
  const expected = records.filter((it) => isBetweenNodes(it) && (carries(it) || carries(requestOf(it))));
  const arrows = new Map([...plot.querySelectorAll(".message")].map(arrowOf).map((arrow) => [arrow.id, arrow]));
  const replay = Events.inOrder(run, value);
  const played = (kind) => d3.range(replay.count).filter((k) => replay.kind[k] === kind).map((k) => ({ k, id: run.messages.id(replay.ref[k]), isLost: !run.messages.isDelivered(replay.ref[k]) }));
  const [sends, ends] = [KIND.SEND, KIND.ARRIVE].map((kind) => d3.index(played(kind), ({ id }) => id));

  check(!allReplies || ids([...arrows.values()]) === ids(expected), "the arrows are not the value's messages and their replies");
  const lost = ids(expected.filter((it) => it.lost !== undefined));
  check(ids([...arrows.values()].filter(({ isLost }) => isLost)) === lost, "the crosses are not the losses");
  check(ids([...ends.values()].filter(({ isLost }) => isLost)) === lost, "the replay has other losses");
  for (const reply of expected.filter((it) => requestOf(it) && arrows.has(it.id))) {
    check(arrows.get(reply.id).from >= arrows.get(requestOf(reply).id).to, "a reply is drawn before its request");
    check(sends.get(reply.id).k > ends.get(requestOf(reply).id).k, "a reply is played before its request");
  }

  run.nodes.forEach((node, n) => {
    const first = records.find((it) => it.dest === node && it.received !== undefined && carries(it));
    check(run.values.had(n, value) === (first ? resumed(n, Math.floor(first.received / 1000)) : Infinity), "a node has the value at another time");
    const bar = Number(plot.querySelector(`.had[data-node="${node}"]`)?.getAttribute("y1") ?? Infinity);
    const lane = plot.querySelectorAll(".lane")[n].getAttribute("x1");
    const heights = (kind) => [...plot.querySelectorAll(`.mark.${kind}[transform^="translate(${lane},"]`)].map((mark) => parseFloat(mark.getAttribute("transform").split(",")[1]));
    check(heights("without").every((y) => y < bar || (toScale && y === bar)), "a read without the value is on the bar");
    check(heights("with").every((y) => y >= bar), "a read with the value is before the bar");
    const own = expected.filter((it) => it.src === node && carries(it));
    check(own.every((it) => arrows.get(it.id).from >= bar), "a send is before the bar");
    const relays = own.filter((it) => arrows.has(first.id) && it.sent === first.received);
    check(relays.every((it) => arrows.get(it.id).from === arrows.get(first.id).to), "a relay does not begin at the first arrival");
    check(relays.every((it) => sends.get(it.id).k > ends.get(first.id).k), "a relay is played before the first arrival");
  });
}
if (drawings.length === 0 || problems.length > 0) {
  throw new Error(d3.groups(problems, ([problem]) => problem).map(([problem, all]) => `${problem}: values ${[...new Set(all.map(([, value]) => value))].slice(0, 8)}`).join("\n"));
}
