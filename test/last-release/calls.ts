// A call of the public API that returns in the old release may not throw in the new build.

import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Builds, type Comparison, node } from './comparison.ts';
import type { CallOutcome } from './make-calls.ts';

const stripTypes = new URL('../support/strip-types.js', import.meta.url).href;

async function outcomesOf(build: string, folder: string): Promise<readonly CallOutcome[]> {
  mkdirSync(folder, { recursive: true });
  const [program, file] = [join(import.meta.dirname, 'make-calls.ts'), join(folder, 'outcomes.json')];
  const { code, err } = await node(folder, ['--import', stripTypes, program, build, file]);
  if (code !== 0) throw new Error(`the calls of ${build} ended with exit code ${code}: ${err}`);
  return JSON.parse(readFileSync(file, 'utf8'));
}

const callText = ({ name, args }: CallOutcome): string => `${name}(${args})`;

export async function compareCalls({ old, next }: Builds, folder: string): Promise<Comparison> {
  const [before, after] = await Promise.all([
    outcomesOf(old, join(folder, 'old')),
    outcomesOf(next, join(folder, 'new')),
  ]);
  if (before.map(callText).join() !== after.map(callText).join())
    throw new Error('the builds got different calls');
  const accepted = before.filter(({ error }) => error === undefined);
  if (accepted.length === 0) throw new Error('the old release has accepted no call');

  const compared = new Set(accepted.map(({ name }) => name));
  const others = new Set(before.map(({ name }) => name).filter((name) => !compared.has(name)));
  return {
    summary: [
      `the old release accepts ${accepted.length} of ${before.length} calls, of ${compared.size} functions`,
      `not compared, because each call throws in the old release: ${[...others].join(', ') || 'none'}`,
    ],
    differences: after
      .filter(({ error }, i) => error !== undefined && before[i]?.error === undefined)
      .map((outcome) => ({ text: `${callText(outcome)} throws ${outcome.error}` })),
  };
}
