// A sound design loses no request in an operation that cannot cost one.

import { expect, test } from 'vitest';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { problemLines, scriptOutcome } from '../../../src/tools/run/session-run.ts';
import { runTest } from '../../../src/tools/run/test.ts';
import { caseSeeds, inBothTiers } from '../../support/tiers.ts';
import { harmlessScript } from './harmless-cases.ts';

test.for(caseSeeds(3, 300))('combination %i loses no request', inBothTiers, async (number, { skip }) => {
  const [text, seed] = [harmlessScript(number), String(number)];
  let output = '';
  const print = (printed: string) => {
    output += printed;
  };
  const workload = scriptWorkload({ file: 'harmless.sh', text }, () => {});
  const run = await runTest({ workload, seed }, { out: print, err: print });
  const { passed } = scriptOutcome(run);
  // After a lost quorum, real managers can mark healthy nodes down too, and replace their tasks (R-R232).
  skip(!passed && run.session.story.some((line) => /marks .*worker[1-3].* down/.test(line.text)));
  expect(passed, `${text}\n${output}${problemLines(run)}`).toBe(true);
});
