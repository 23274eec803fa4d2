// The last release, and the differences from it that are intended. After a release, name its commit and empty the tables.

export const lastRelease = '9d9c88fd';

/** The removed names that its examples use, with their replacements from the list in docs/upgrading.md. */
export const renames: Readonly<Record<string, string>> = {};

export interface KnownDifference {
  /** Matches the text of a difference, followed by its input. Do not match a seed, because FIRST_SEED moves the sample. */
  readonly pattern: RegExp;
  /** What a user must do, quoted from docs/upgrading.md. */
  readonly step: string;
}

/** The input is what the new build has printed on stderr, and the plan of the workload. */
export const changedVerdicts: readonly KnownDifference[] = [];

/** The text starts with the page or scenario and the command. The input is what that command has printed. */
export const changedExamples: readonly KnownDifference[] = [];
