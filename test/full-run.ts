import process from 'node:process';

/** `.ci/full` runs the test files that import this, and they then try more cases. */
export const isFullRun = process.env.FULL_RUN !== undefined;

/** All cases of a sweep in `.ci/full`, and otherwise those that represent it. */
export function sample<Case>(
  cases: readonly Case[],
  isRepresentative: (each: Case, index: number) => boolean,
): readonly Case[] {
  const representatives = cases.filter(isRepresentative);
  if (representatives.length === 0) throw new Error('no case represents this sweep');
  return isFullRun ? cases : representatives;
}

/** For `sample`: the first case represents the others. */
export const first = (_: unknown, index: number): boolean => index === 0;
