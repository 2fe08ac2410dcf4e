// Numbers as text.

/** A time or a duration in microseconds, as seconds: 1500000 is "1.500 s". */
export function seconds(micros) {
  return `${(micros / 1e6).toFixed(3)} s`;
}

/** A duration in microseconds, as milliseconds: 1500 is "1.5 ms". */
export function millis(micros) {
  const ms = micros / 1000;
  return `${ms >= 10 || Number.isInteger(ms) ? Math.round(ms) : ms.toFixed(1)} ms`;
}

/** A count with a noun: (1, "message") is "1 message". */
export function count(number, noun) {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}

/** Such as "n0, n1 and n2". More than "max" names become "n0, n1, n2, n3 and 5 more". */
export function list(names, max = 6, conjunction = "and") {
  const some = names.length > max ? [...names.slice(0, 4), `${names.length - 4} more`] : names;
  return some.length < 2 ? some.join() : `${some.slice(0, -1).join(", ")} ${conjunction} ${some.at(-1)}`;
}

/** Names a scenario of a comparison as the grid does. A bare "3b" would look like a program. */
export function scenarioName({ name, heading }, noun = "challenge") {
  return heading && name === "3d" ? heading.join(" ") : name.replace(/^(3[a-e]|crash)$/, `${noun} $1`);
}
