// What a search varies besides the set: the leader, the seeds near a limit, the order, and machines that come later.

import { describe, expect, test } from 'vitest';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { toleranceText } from '../../../src/testing.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { toleranceFaults } from '../../../src/tools/tolerance/result.ts';
import { tolerance } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { script } from '../campaign/harness.ts';
import { temporaryFolder } from './files.ts';

const { write } = temporaryFolder();
const web = 'docker service create -q --name web';

/** The search, after each of its counterexamples has failed again from scratch. */
async function search(lines: readonly string[], options: Parameters<typeof tolerance>[1]) {
  const report = await tolerance(write('layout.sh', ...lines), options);
  for (const { seed, faults, at } of report.properties.flatMap(({ counterexamples }) => counterexamples)) {
    const { run } = await checkDefinition(
      { workload: script(lines.join('\n')) },
      { seed, faults: fromSchedule(parseSchedule('faults', faults)) },
    );
    expect(run.session.properties.failures[0]?.at).toBe(at);
  }
  return report;
}

describe('who leads', () => {
  const layout = (limit: string) => [
    'lab cluster --managers 3 --workers 0',
    `lab property 'has quorum within ${limit}'`,
  ];

  test('each manager breaks a limit that only the loss of the leader exceeds', async () => {
    const report = await search(layout('5s'), { upTo: 1, seeds: [1] });
    expect(report.minimalFailures).toEqual([['manager1'], ['manager2'], ['manager3']]);
    expect(report.properties[0]?.counterexamples.map((each) => each.dependsOnLeader)).toEqual([
      true,
      true,
      true,
    ]);
    expect(report.properties[0]?.counterexamples[1]?.faults).toMatch(
      /^lead manager2 at \S+; crash manager2 at/,
    );
  });

  test('the slowest recovery says how many runs it rests on', async () => {
    const report = await search(layout('5m'), { upTo: 1, seeds: [1, 2] });
    expect(report.files[0]?.search).toMatchObject({
      leaders: ['manager1', 'manager2', 'manager3'],
      runs: 12,
    });
    expect(toleranceText(report, { verbose: true })).toMatch(
      /slowest recovery \S+ s \(manager\d\) in its 4 runs/,
    );
  });
});

test('a set near its limit gets more seeds, which can break it', inFullRun, async () => {
  const lines = (limit: string) => [
    'lab cluster --managers 1 --workers 2',
    `${web} --replicas 2 --constraint node.role==worker nginx`,
    `lab property 'web.running >= 2 within ${limit}'`,
  ];
  const options = { upTo: 1, seeds: [1], spare: ['manager1', 'worker2'] };
  const far = await search(lines('2m'), options);
  expect(far.files[0]?.search.closerLook).toBeUndefined();
  const limit = `${(far.properties[0]?.slowestRecovery?.time ?? 0) / 1000 + 100}ms`;
  const near = await search(lines(limit), options);
  expect(near.files[0]?.search.closerLook).toEqual({ sets: 1, seeds: 30 });
  expect(near.minimalFailures).toEqual([['worker1']]);
  expect(near.properties[0]?.sets[0]?.failingSeeds).not.toContain('1');
});

test('a set that stays very near its limit gets 200 more seeds', inFullRun, async () => {
  const searchWithin = (limit: string) =>
    search(['lab cluster --managers 1 --workers 0', `lab property 'has quorum within ${limit}'`], {
      fault: 'reboot',
      seeds: [1],
    });
  const slowest = (await searchWithin('5m')).properties[0]?.slowestRecovery?.time ?? 0;
  const near = await searchWithin(`${Math.round(slowest / 910)}ms`);
  expect(near.files[0]?.search.closerLook).toEqual({ sets: 1, seeds: 200 });
});

test('a machine that the workload adds fails too', async () => {
  const report = await tolerance(
    write(
      'added.sh',
      'lab cluster --managers 1 --workers 0',
      `${web} --update-order start-first nginx`,
      "lab property 'web.running >= 1 within 1m'",
      'lab faults begin',
      'lab node add spare',
      'sleep 10',
      'docker service update -d --constraint-add node.hostname==spare web',
    ),
    { upTo: 1, seeds: [1], spare: ['manager1'] },
  );
  expect(report.minimalFailures).toEqual([['spare']]);
});

describe('in turn', () => {
  test('replicas are not rebalanced, so the second worker takes both with it', async () => {
    const report = await search(
      [
        'lab cluster --managers 1 --workers 2',
        "lab property 'web.running >= 1'",
        `${web} --replicas 2 --constraint node.role==worker nginx`,
      ],
      { inTurn: true, upTo: 2, seeds: [1], spare: ['manager1'] },
    );
    expect(report.tolerates).toBe(1);
    expect(report.minimalFailures).toEqual([
      ['worker1', 'worker2'],
      ['worker2', 'worker1'],
    ]);
  });

  test('three managers keep their quorum through reboots in any order, but not through two at once', async () => {
    const lines = ['lab cluster --managers 3 --workers 0', "lab property 'has quorum within 2m'"];
    const inTurn = await search(lines, { inTurn: true, fault: 'reboot', seeds: [1] });
    expect([inTurn.tolerates, inTurn.files[0]?.search.sets.tried]).toEqual([3, 15]);
    expect((await search(lines, { seeds: [1] })).tolerates).toBe(1);
  });
});

test.each(toleranceFaults)('a search with the fault %s is complete', async (fault) => {
  const file = write('one.sh', 'lab cluster --managers 1 --workers 1', `${web} --mode global nginx`);
  const report = await tolerance(file, { fault, upTo: 1, seeds: [1], spare: ['manager1'] });
  expect(report).toMatchObject({ complete: true, tolerates: 1 });
});
