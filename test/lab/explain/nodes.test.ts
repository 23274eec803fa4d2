// Machines that take no part in the swarm although they are on: locked managers, and those that have not joined.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { runWith } from '../shell/run.ts';
import { falseClaims } from './claims.ts';
import { explainIn, play, sentences } from './harness.ts';
import { styleViolations } from './style-rules.ts';

function explained(script: (lab: Lab) => void, subject: string) {
  const record = RunRecord.of(play({ managers: 3, workers: 1 }, script).world);
  const explanation = explainIn(record, subject);
  expect([...styleViolations(record, explanation), ...falseClaims(record, explanation)]).toEqual([]);
  return explanation;
}

const lock =
  (...hosts: string[]) =>
  (lab: Lab) => {
    lab.swarm.setAutolock(true);
    lab.wait('5s');
    lab.crash(...hosts);
    lab.restart(...hosts);
    lab.wait('1m');
  };

test('a locked manager is explained by its restart (R-R153)', () => {
  const explanation = explained(lock('manager2'), 'manager2');
  expect(explanation).toMatchObject({
    line: 'manager2 is locked: it has restarted, and waits for the unlock key.',
    rule: { reference: 'R-R153' },
    youCan: 'Enter the unlock key on manager2: ssh manager2 docker swarm unlock.',
  });
  expect(explanation.chain.slice(0, 2)).toMatchObject([
    { sentence: expect.stringContaining('--autolock') },
    { root: 'fault' },
  ]);
});

test('a lost quorum names the locked managers, and advises unlocking them', () => {
  const explanation = explained(lock('manager2', 'manager3'), 'leader');
  expect(sentences(explanation).at(-1)).toBe(
    'manager2 and manager3 are locked by autolock, and wait for the unlock key.',
  );
  expect(explanation.youCan).toBe(
    'Enter the unlock key on manager2: ssh manager2 docker swarm unlock. Enter the unlock key on manager3: ssh manager3 docker swarm unlock.',
  );
});

test('a machine that has not joined is explained by its last attempt', async () => {
  const { all } = await runWith(`
    lab node add --role none spare; lab explain spare
    token=$(docker swarm join-token -q worker); docker swarm join-token --rotate -q worker > /dev/null
    ssh spare docker swarm join --token $token manager1:2377 2> /dev/null; lab explain spare
  `);
  expect(all).toContain('spare is not in the swarm: nobody has run docker swarm join there.');
  expect(all).toContain('spare is not in the swarm: its last attempt to join has failed.');
  expect(all).toMatch(/spare .*"[^"]*valid join token/);
});
