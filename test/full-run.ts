import process from 'node:process';

/** `.ci/full` runs the test files that import this, and they then try more cases. */
export const isFullRun = process.env.FULL_RUN !== undefined;
