// Formats durations in the messages of a stack check.

export function seconds(time: number): string {
  return `${rounded(time)} s`;
}

/** Rounds seconds to a tenth below 10, and to a whole number from there. */
export function rounded(time: number): number {
  return time < 10 ? Math.round(time * 10) / 10 : Math.round(time);
}
