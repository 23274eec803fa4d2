// A random walk through a campaign of faults and commands: no explanation may contradict the world or break
// the style rules.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { subjects } from '../../../src/lab/explain/explain.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { plans, swarmAfter } from '../../tools/self-test/generated.ts';
import { falseClaims } from './claims.ts';
import { explainIn, play } from './harness.ts';
import { styleViolations } from './style-rules.ts';

/** Limited because each subject may try advice in its own copy of the world. */
const maxSubjects = 12;

test('no explanation contradicts the world after random faults and commands', inBothTiers, async () => {
  await fc.assert(
    fc.asyncProperty(plans(), async (plan) => {
      const swarm = await swarmAfter(plan);
      const record = RunRecord.of(swarm.world);
      // Tasks are the most numerous subjects and come last, so sample some of each kind.
      const all = subjects(record).flatMap((name, i) =>
        i % 3 === 0 && name.includes('.') ? [name, `placement ${name}`] : [name],
      );
      const stride = Math.ceil(all.length / maxSubjects);
      for (const subject of all.filter((name, i) => i % stride === 0 || name === 'leader')) {
        const explanation = explainIn(record, subject);
        expect(
          [...falseClaims(record, explanation), ...styleViolations(record, explanation)],
          subject,
        ).toEqual([]);
      }
    }),
    { numRuns: caseCount(2, 30) },
  );
});

test('a false claim is detected', () => {
  const record = RunRecord.of(play({ managers: 3, workers: 1 }, () => {}).world);
  const saying = (line: string, youCan?: string) =>
    falseClaims(record, { subject: '', line, chain: [], ...(youCan && { youCan }) });
  expect(saying('manager1 leads with 3 of 3 managers: it timed out first.')).toEqual([]);
  for (const line of [
    'manager1 is the leader: it is the only manager.',
    'worker1 lost power 2.0 s ago; the swarm still lists it as ready.',
    'worker1 is drained since 00:01.000: it gets no new tasks, and has 0.',
    'web runs 2 of 3 tasks: web.1 waits for a node.',
  ]) {
    expect(saying(line)).toContain(`not so: ${line}`);
  }
  expect(saying('', 'Use docker swarm init --force-new-cluster.')).toHaveLength(1);
  expect(saying('', 'Restart worker7.')).toEqual(['there is no worker7: Restart worker7.']);
});
