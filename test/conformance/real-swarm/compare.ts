// Compares the outcomes of real engines with those of many seeds, in both directions: each recorded outcome
// must occur in the simulator, and the simulator's usual outcome must be a recorded one.

type Values = readonly string[];

export interface Observation {
  readonly what: string;
  /** A duration such as `12 s`, or any other text. */
  readonly value: string;
}

export interface Criteria {
  /** Whether the odds of the outcomes are compared too, where enough values were recorded. */
  readonly comparesOdds?: boolean;
  /** The recorded outcomes also count as usual if together they have this share of the simulated ones. */
  readonly usualShare?: number;
}

/** All values of one observation. */
export interface Comparison {
  readonly what: string;
  readonly real: Values;
  readonly ours: Values;
  /** The distinct recorded values that no seed gives. */
  readonly missing: Values;
  /** Whether the simulator's usual outcome is a recorded one. */
  readonly isUsual: boolean;
  /** Empty if the observation agrees. */
  readonly reasons: readonly string[];
}

/** A real daemon takes 1 to 3 s to start, and the scripts poll once a second. */
const SLACK_SECONDS = 3;
/** From this many recorded values on, their odds are compared too. */
const ENOUGH_FOR_ODDS = 10;
const MAX_STANDARD_ERRORS = 2.5;

/** @throws Error if nothing was recorded */
export function compareOutcomes(
  recorded: readonly Observation[],
  simulated: readonly Observation[],
  { comparesOdds = false, usualShare = 1 / 2 }: Criteria,
): Comparison[] {
  if (recorded.length === 0) throw new Error('there is no recording');
  return [...new Set([...recorded, ...simulated].map(({ what }) => what))].map((what) => {
    const [real, ours] = [valuesOf(what, recorded), valuesOf(what, simulated)];
    const missing = [...new Set(real)].filter((value) => !isWithin(value, ours));
    const isUsual = hasUsualOutcome(real, ours, usualShare);
    const reasons = [
      ...missing.map((value) => `no seed gives "${value}"`),
      ...(isUsual ? [] : ['the usual outcome was never recorded']),
      ...(comparesOdds ? unlikelyOutcomes(real, ours) : []).map((outcome) => `"${outcome}" has other odds`),
    ];
    return { what, real, ours, missing, isUsual, reasons };
  });
}

export function formatComparison({ what, reasons, real, ours }: Comparison): string {
  return [`${what}: ${reasons.join('; ')}`, ...tally('real', real), ...tally('ours', ours)]
    .join('\n')
    .replaceAll('\n', '\n        ');
}

function valuesOf(what: string, observations: readonly Observation[]): Values {
  return observations.filter((each) => each.what === what).map(({ value }) => value);
}

function hasUsualOutcome(real: Values, ours: Values, usualShare: number): boolean {
  if (real.length === 0 || ours.length === 0) return false;
  const recorded = outcomesOf(real);
  const highestShare = (outcomes: Values): number => Math.max(...outcomes.map((each) => shareOf(each, ours)));
  // Durations on both sides of the outcomes' threshold may still be close.
  const median = ours.toSorted(inOrder).slice(ours.length >> 1, (ours.length >> 1) + 1);
  return (
    highestShare(recorded) > highestShare(outcomesOf(ours).filter((each) => !recorded.includes(each))) ||
    ours.filter((value) => recorded.includes(outcomeOf(value))).length / ours.length >= usualShare ||
    real.every((value) => secondsOf(value) !== undefined && isWithin(value, median))
  );
}

function unlikelyOutcomes(real: Values, ours: Values): Values {
  if (real.length < ENOUGH_FOR_ODDS) return [];
  return outcomesOf(real).filter((outcome) => {
    const share = shareOf(outcome, ours);
    const standardError = Math.sqrt((share * (1 - share)) / real.length);
    return Math.abs(shareOf(outcome, real) - share) > MAX_STANDARD_ERRORS * standardError;
  });
}

function isWithin(value: string, values: Values): boolean {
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

function shareOf(outcome: string, values: Values): number {
  return values.filter((value) => outcomeOf(value) === outcome).length / values.length;
}

function outcomesOf(values: Values): Values {
  return [...new Set(values.map(outcomeOf))];
}

function tally(side: string, values: Values): string[] {
  const distinct = [...new Set(values)].sort(inOrder);
  return distinct.map((value) => `${side} (${values.filter((each) => each === value).length}): ${value}`);
}

function inOrder(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}
