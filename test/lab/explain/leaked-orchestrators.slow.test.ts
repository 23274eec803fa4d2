// Jobs under a manager that leads again without a restart (R-O133, R-O134).

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { inFullRun } from '../../support/tiers.ts';
import { explained, linkOf, play } from './harness.ts';

const cluster = { managers: 2 };

/** Breaks the quorum until manager1 has become leader `times` more times. */
function reelect(lab: Lab, times: number): void {
  for (let wins = 0; wins < times; ) {
    lab.isolate('manager2');
    lab.until('the leader to step down', () => lab.leader() === undefined);
    lab.heal();
    if (lab.untilLeader() === 'manager1') wins++;
    lab.wait('1m');
  }
  lab.image('migrate:1', { exits: { after: '3s', code: 0 } });
}

const completed = (lab: Lab): number => lab.tasks('job').filter(({ state }) => state === 'complete').length;

test('a one-off job runs twice at a time and repeats: four runs after 10 s, as on real engines', () => {
  const explanation = explained(
    cluster,
    (lab) => {
      reelect(lab, 1);
      lab.service.create('job', { image: 'migrate:1', mode: 'replicated-job' });
      lab.wait('10s');
      expect(completed(lab)).toBe(4);
    },
    'job',
  );
  expect(explanation.line).toBe(
    'job runs more often than it should, because of a bug in Docker (moby 53632).',
  );
  linkOf(explanation, /^manager1 has become leader 2 times without a restart/);
  expect(explanation.rule?.reference).toBe('R-O133');
  expect(explanation.next).toMatch(/More changes follow\.$/);
});

test('a global job runs once per leadership on every node, and then ends', () => {
  const { rule } = explained(
    cluster,
    (lab) => {
      reelect(lab, 2);
      lab.service.create('job', { image: 'migrate:1', mode: 'global-job' });
      lab.wait('1m');
      expect(completed(lab)).toBe(6);
    },
    'job',
  );
  expect(rule?.text).toContain('Restarting Docker on that manager ends them.');
});

test('a restart of the managers ends the leaked orchestrators', () => {
  play(cluster, (lab) => {
    reelect(lab, 1);
    lab.crash('manager1', 'manager2');
    lab.restart('manager1', 'manager2');
    lab.untilLeader();
    lab.wait('30s');
    lab.service.create('job', { image: 'migrate:1', mode: 'replicated-job' });
    lab.wait('1m');
    expect(completed(lab)).toBe(1);
  });
});

test(
  'the invariants allow the duplicates and what follows from them, also under the next leader',
  inFullRun,
  () => {
    function script(lab: Lab): void {
      reelect(lab, 1);
      lab.image('broken:1', { exits: { after: '2s', code: 1 } });
      for (const image of ['migrate', 'broken']) {
        lab.service.create(`${image}-all`, { image: `${image}:1`, mode: 'global-job' });
        for (const [replicas, maxConcurrent] of [
          [1, 1],
          [7, 2],
          [2, 3],
        ] as const) {
          const name = `${image}-${replicas}`;
          lab.service.create(name, { image: `${image}:1`, mode: 'replicated-job', replicas, maxConcurrent });
        }
      }
      lab.wait('20s');
      lab.service.update('migrate-7', { force: true });
      lab.wait('10s');
      lab.crash('manager1');
      lab.restart('manager1');
      lab.wait('1m');
    }
    const { failure } = runScenario({ title: 'test', cluster, script }, { seed: '1', invariants: true });
    expect(failure).toBeUndefined();
  },
);
