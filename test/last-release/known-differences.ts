// The last release, and the differences from it that are intended. After a release, name its commit and empty the tables.

export const lastRelease = '6b0fa4c6';

export interface KnownDifference {
  /** Matches the text of a difference, followed by its input. Do not match a seed, because FIRST_SEED moves the sample. */
  readonly pattern: RegExp;
  readonly reason: string;
}

/** The input is what the new build has printed on stderr, and the plan of the workload. The reason names the correction, as docs/upgrading.md lists it. */
export const changedVerdicts: readonly KnownDifference[] = [
  {
    pattern: /fails in swarmlab 1\.2 and passes in 1\.3, and does not say which has exported it/,
    reason: 'both releases export this text, and a failure that 1.2.0 has exported must not pass',
  },
];

/** The reason says which wrong result the call gave, or that docs/upgrading.md lists the call. */
export const refusedCalls: readonly KnownDifference[] = [];
