// Reads the trials of `real/`. A file has several, each from a line `### TEST ...` on.

import { readdirSync, readFileSync } from 'node:fs';
import { type Result, realResultIn } from '../verdicts/recordings.ts';

export interface Trial extends Result {
  /** Such as `q2a`. */
  readonly test: string;
  /** Its file and its place among the trials of that test there, such as `quiet/u1a.1`. */
  readonly name: string;
  /** Whether the faults came as planned, and hit the same kinds of machine and task as in swarmlab. */
  readonly isAsPlanned: boolean;
}

const folder = new URL('real/', import.meta.url);

export function readTrials(): Trial[] {
  const trials: Trial[] = [];
  for (const file of readdirSync(folder).sort()) {
    const texts = readFileSync(new URL(file, folder), 'utf8').split(/^### /m).slice(1);
    const tests = texts.map((text) => text.slice(0, text.indexOf(' ')));
    for (const [i, text] of texts.entries()) {
      const test = tests[i] ?? '';
      const place = tests.slice(0, i + 1).filter((each) => each === test).length;
      trials.push({
        ...(rollbackIn(text) ?? realResultIn(text)),
        test,
        name: `${file.replace('.txt', '')}/${test}.${place}`,
        isAsPlanned: !/that differs from swarmlab|did not run as planned|did not hit what/.test(text),
      });
    }
  }
  return trials;
}

/** An exported script cannot measure `eventually image app app:1 within 90s`, so the rig polled the images. */
function rollbackIn(text: string): Result | undefined {
  const polls = [...text.matchAll(/^images at (\d+) tenths: (.*) \|/gm)];
  const [, , images] = polls.findLast(([, tenths]) => Number(tenths) <= 900) ?? [];
  if (images === undefined) return undefined;
  return { verdict: images === 'app:1 app:1' ? 'held' : 'violated' };
}
