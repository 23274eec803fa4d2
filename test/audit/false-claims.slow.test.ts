// Claims that are false by construction. Each check that has an exception must still report them.

import { describe, expect, test } from 'vitest';
import type { Phase } from '../../src/lab/observe/outages/phases.ts';
import { task } from '../simulation/agent/worker.ts';
import { checkBlame } from './checks/blame.ts';
import { checkLoss } from './checks/causes.ts';
import { checkListedFaults, checkNamedRepairs, checkStatedRepair } from './checks/completeness.ts';
import { type Audit, checkOutage } from './checks/phases.ts';
import { Experiments, outagesOf, type Symptom } from './experiments.ts';
import { Findings } from './findings.ts';
import { type Incident, stepOf, stepsBegin } from './incident.ts';

const [kill, harmless] = [stepOf('kill web on worker1 at 30s'), stepOf('100 service scale -d other=2')];
const incident: Incident = {
  ...{ seed: '7', managers: 3, workers: 2, image: 'late:1', condition: 'one', limit: 5, asked: 40 },
  flags: { '--replicas': '1', '--constraint': 'node.hostname==worker1' },
  steps: [kill, harmless],
};
const experiments = new Experiments();

async function outageOf(symptom: Symptom) {
  const snapshots = await experiments.snapshotsOf(incident);
  const [{ from = 0, to = 0 } = {}] = outagesOf(incident, symptom, snapshots);
  return { snapshots, from, seconds: to - from, audit: { incident, experiments, findings: new Findings() } };
}

test('a step that is neither necessary nor enough is no cause', async () => {
  const { audit, snapshots, from } = await outageOf({ condition: 'serves', rules: 'verdict' });
  await checkBlame(audit, [harmless], snapshots, from);
  expect(audit.findings.falseClaims).toContainEqual(expect.stringMatching(/^necessity/));
});

test('a task that was killed was not stopped by an update', async () => {
  const { audit, snapshots } = await outageOf({ condition: 'serves', rules: 'verdict' });
  const { id } =
    snapshots.at(-1)?.tasks.find(({ desired }) => desired === 'shutdown') ?? expect.unreachable();
  checkLoss(audit.findings, { kind: 'update', times: 1, task: task(id) }, snapshots);
  expect(audit.findings.falseClaims).toContainEqual(expect.stringMatching(/^loss update/));
});

test.each<[string, Symptom['rules'], Omit<Phase, 'seconds'>]>([
  ['phase crash loop', 'verdict', { kind: 'crash loop' }],
  ['phase restart delay', 'verdict', { kind: 'restart delay' }],
  ['setting --update-delay', 'measurement', { kind: 'other', setting: '--update-delay', value: 5 }],
])('one restart of a slow program has no %s', async (check, rules, phase) => {
  const symptom: Symptom = { condition: 'serves', rules };
  const { audit, snapshots, from, seconds } = await outageOf(symptom);
  const phases = [{ ...phase, seconds }];
  await checkOutage(audit, { symptom, from, seconds, end: 'over', phases }, snapshots);
  expect(audit.findings.falseClaims).toEqual([expect.stringContaining(check)]);
});

describe('web is pinned to a worker that is off, and the only manager is off too', () => {
  const steps = ['crash worker1 at 30s', 'crash manager1 at 31s', 'clock worker2 at 32s'].map(stepOf);
  const both: Incident = { ...incident, managers: 1, image: 'plain:1', steps };
  const falseClaimsOf = async (check: (audit: Audit) => Promise<void>) => {
    const findings = new Findings();
    await check({ incident: both, experiments, findings });
    expect(findings.checked.size).toBe(1);
    return findings.falseClaims;
  };

  test.each([
    ['worker1 is off', [expect.stringMatching(/^named repairs: .*crash worker1$/)]],
    ['worker1 and manager1 are off', []],
  ])('the explanation "%s"', async (line, expected) => {
    const future = (await experiments.snapshotsOf(both)).filter(({ at }) => at >= stepsBegin + 60);
    expect(await falseClaimsOf((audit) => checkNamedRepairs(audit, { line, chain: [] }, 60, future))).toEqual(
      expected,
    );
  });

  test.each([
    [['manager1'], 60, 1],
    [['manager1', 'worker1'], 0, 1],
    [['manager1', 'worker1'], 60, 0],
  ])('a report that waits for %s, and then for %d s', async (machines, seconds, count) => {
    const repair = { at: stepsBegin + 60, machines, seconds };
    expect(await falseClaimsOf((audit) => checkStatedRepair(audit, repair))).toHaveLength(count);
  });

  test('a report that also lists the clock of another worker', async () => {
    expect(await falseClaimsOf((audit) => checkListedFaults(audit, steps, stepsBegin + 30))).toEqual([
      expect.stringMatching(/^listed fault: .*clock/),
    ]);
  });
});
