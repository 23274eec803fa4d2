// Runs before each test file of `runner.ts`: limits its CPU time, and records which mutants it reaches.

import { appendFileSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, expect, inject } from 'vitest';
import { cpuTime, limitCpuTime } from './cpu-limit.ts';
import { reachedMutants, resetProbes } from './probe-reader.ts';

// It is enough that a property fails, and shrinking would dominate the run time.
fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });

const { cpuLimits, edited, log } = inject('mutantRun');
const { testPath = '' } = expect.getState();

limitCpuTime(cpuLimits[testPath] ?? 0);
for (const path of edited) await import(path);
resetProbes();
const start = cpuTime();

afterAll(() => {
  appendFileSync(
    log,
    `${JSON.stringify([testPath, { cpu: cpuTime() - start, reached: reachedMutants() }])}\n`,
  );
});
