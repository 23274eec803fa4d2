// The ticks of a time axis, for the playground and the HTML reports.

const second = 1_000_000;
const day = 86_400 * second;

/** In seconds. */
const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 43_200];

/** The shortest round time that divides `range` into at most `most` parts. Times are in microseconds. */
export function tickStep(range: number, most: number): number {
  const step = steps.find((each) => range / (each * second) <= most);
  return step === undefined ? Math.ceil(range / most / day) * day : step * second;
}
