// Compares two samples of numbers.

/**
 * The p value of the two-sample Kolmogorov-Smirnov test: how often two samples of one distribution differ this much.
 * It uses the asymptotic distribution, with Stephens's correction for small samples.
 */
export function kolmogorovSmirnov(one: readonly number[], other: readonly number[]): number {
  const shareUpTo = (values: readonly number[], limit: number): number =>
    values.filter((value) => value <= limit).length / values.length;
  const gap = Math.max(
    ...[...one, ...other].map((each) => Math.abs(shareUpTo(one, each) - shareUpTo(other, each))),
  );
  const size = Math.sqrt((one.length * other.length) / (one.length + other.length));
  const z = (size + 0.12 + 0.11 / size) * gap;
  // The series converges too slowly there, and its sum is 1.
  if (z < 0.2) return 1;
  let sum = 0;
  for (let k = 100; k >= 1; k--) sum = Math.exp(-2 * k * k * z * z) - sum;
  return 2 * sum;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}
