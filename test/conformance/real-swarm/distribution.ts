// Compares the distribution of each observation over many seeds with its recordings. An observation is a line
// `WHAT: VALUE`, and VALUE is a duration such as `12 s`, or any other text.

type Lines = readonly string[];

/** A real daemon takes 1 to 3 s to start, and the scripts poll once a second. */
const SLACK_SECONDS = 3;
/** From this many recorded values on, their odds are compared too. */
const ENOUGH_FOR_ODDS = 10;
const MAX_STANDARD_ERRORS = 2.5;

/** One line for each observation that disagrees, with the reason and the values of both sides. */
export function compareDistributions(recorded: Lines, simulated: Lines): string[] {
  if (recorded.length === 0) throw new Error('there is no recording');
  const [real, ours] = [valuesOf(recorded), valuesOf(simulated)];
  return [...new Set([...real.keys(), ...ours.keys()])].flatMap((what) => {
    const [realValues, ourValues] = [real.get(what) ?? [], ours.get(what) ?? []];
    const reason = disagreement(realValues, ourValues);
    return reason === undefined
      ? []
      : `${what}: ${reason}. Real: ${tally(realValues)}. Ours: ${tally(ourValues)}`;
  });
}

export function countObservations(lines: Lines): number {
  return valuesOf(lines).size;
}

function valuesOf(lines: Lines): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const line of lines) {
    const [, what = line, value = ''] = /^(.*?): (.*)/.exec(line) ?? [];
    values.set(what, [...(values.get(what) ?? []), value]);
  }
  return values;
}

function disagreement(real: Lines, ours: Lines): string | undefined {
  if (real.length === 0) return 'never recorded';
  const outside = real.find((value) => !isWithin(value, ours));
  if (outside !== undefined) return `no seed gives "${outside}"`;
  const outcomes = [...new Set(real.map(outcomeOf))];
  const [only = ''] = outcomes;
  const isRarer = ours.some((other) => shareOf(outcomeOf(other), ours) > shareOf(only, ours));
  // Durations on both sides of the outcomes' threshold may still be close.
  const median = ours.toSorted(inOrder).slice(ours.length >> 1, (ours.length >> 1) + 1);
  const isClose = real.every((value) => secondsOf(value) !== undefined && isWithin(value, median));
  if (real.length > 1 && outcomes.length === 1 && isRarer && !isClose)
    return `"${only}" is not the usual outcome`;
  if (real.length < ENOUGH_FOR_ODDS) return undefined;
  const unlikely = outcomes.find((outcome) => {
    const share = shareOf(outcome, ours);
    const standardError = Math.sqrt((share * (1 - share)) / real.length);
    return Math.abs(shareOf(outcome, real) - share) > MAX_STANDARD_ERRORS * standardError;
  });
  return unlikely && `"${unlikely}" has other odds`;
}

function isWithin(value: string, values: Lines): boolean {
  const seconds = secondsOf(value);
  if (seconds === undefined) return values.includes(value);
  const durations = values.flatMap((each) => secondsOf(each) ?? []);
  return (
    seconds >= Math.min(...durations) - SLACK_SECONDS && seconds <= Math.max(...durations) + SLACK_SECONDS
  );
}

function secondsOf(value: string): number | undefined {
  return /^\d+ s$/.test(value) ? Number.parseInt(value, 10) : undefined;
}

/** The outcome of a duration is whether there was a delay worth mentioning. */
function outcomeOf(value: string): string {
  const seconds = secondsOf(value);
  if (seconds === undefined) return value;
  return `${seconds > 2 * SLACK_SECONDS ? 'over' : 'up to'} ${2 * SLACK_SECONDS} s`;
}

function shareOf(outcome: string, values: Lines): number {
  return values.filter((value) => outcomeOf(value) === outcome).length / values.length;
}

function tally(values: Lines): string {
  const distinct = [...new Set(values)].sort(inOrder);
  const counted = distinct.map((value) => `${value} (${values.filter((each) => each === value).length})`);
  return counted.join(', ') || 'none';
}

function inOrder(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}
