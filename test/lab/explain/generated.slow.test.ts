// Over generated runs: what an explanation predicts comes true, and it names the fault that was injected.
// CASES sets their number, and prints the totals that docs/fidelity.md quotes.

import process from 'node:process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { subjects } from '../../../src/lab/explain/explain.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { plans, swarmAfter } from '../../tools/self-test/generated.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn, play } from './harness.ts';
import { checkPredictions } from './predictions.ts';

const runs = caseCount(2, 20);
const machines = ['manager1', 'manager2', 'manager3', 'worker1', 'worker2'];

/** A command line for the machine `%`, and how an explanation names the fault. */
const faults = [
  ['lab crash %', '% loses power'],
  ['lab pause %', '% freezes'],
  ['lab isolate %', 'cuts off %'],
  ['lab slow-disk % --latency 40s', 'disk of %'],
  ['lab clock % --percent 50', 'clock of %'],
  ['lab close-port % 2377/tcp', 'firewall of % closes'],
  ['ssh % systemctl stop docker', 'engine of % is stopped'],
] as const;

const run = fc.record({
  seed: fc.nat(999),
  hits: fc.uniqueArray(fc.tuple(fc.constantFrom(...faults), fc.constantFrom(...machines)), {
    minLength: 1,
    maxLength: 2,
    selector: ([, host]) => host,
  }),
  change: fc.constantFrom(
    'true',
    'docker service update -d --image web:2 web',
    'docker service update -d --image bad web',
  ),
  wait: fc.constantFrom(0, 3, 12, 25, 90),
});

function report(totals: object): void {
  if (process.env.CASES !== undefined) process.stdout.write(`${JSON.stringify(totals)}\n`);
}

function explainAll(world: SwarmWorld) {
  const record = RunRecord.of(world);
  const names = subjects(record).filter((name) => !/^(?:election|last|vote|discarded|request)\b/.test(name));
  const stride = Math.ceil(names.length / 15);
  return names.filter((_, i) => i % stride === 0).map((name) => explainIn(record, name));
}

test('under injected faults, predictions come true and each fault is named', inFullRun, async () => {
  const totals = { claims: 0, wrong: [] as string[], questions: 0, unnamed: [] as string[] };
  for (const { seed, hits, change, wait } of fc.sample(fc.noBias(run), runs)) {
    const script = `lab cluster --managers 3 --workers 2 --seed ${seed}
      lab image bad --exit 1 --after 2s
      docker service create -q --name web --replicas 3 --update-delay 5s web:1
      docker service create -q --name db --constraint node.hostname==${hits[0]?.[1]} db:1
      ${change}; ${hits.map(([[line], host]) => line.replace('%', host)).join('; ')}; sleep ${wait}`;
    const { world } = (await sessionAfter(script)).session.swarm;
    const record = RunRecord.of(world);
    for (const [i, [[, name], host]] of hits.entries()) {
      for (const subject of i === 0 ? [host, 'db', 'db.1'] : [host]) {
        totals.questions += 1;
        if (!explanationText(explainIn(record, subject)).includes(name.replace('%', host)))
          totals.unnamed.push(`${subject}: ${script}`);
      }
    }
    const { count, wrong } = checkPredictions(world, explainAll(world));
    totals.claims += count;
    totals.wrong.push(...wrong.map((text) => `${text}: ${script}`));
  }
  report(totals);
  expect(totals).toMatchObject({ wrong: [], unnamed: [] });
  expect(totals.claims).toBeGreaterThan(10 * runs);
});

test(
  'after the generated commands and faults of the self-test, predictions come true',
  inBothTiers,
  async () => {
    const totals = { claims: 0, wrong: [] as string[] };
    for (const plan of fc.sample(plans(), Math.ceil(runs / 2))) {
      const { world } = await swarmAfter(plan);
      const { count, wrong } = checkPredictions(world, explainAll(world));
      totals.claims += count;
      totals.wrong.push(...wrong.map((text) => `${text} (plan ${plan.seed})`));
    }
    report(totals);
    expect(totals).toMatchObject({ wrong: [] });
    expect(totals.claims).toBeGreaterThan(0);
  },
);

test('a false prediction is detected', () => {
  const { world } = play({ managers: 1, workers: 1 }, (lab) => lab.crash('worker1'));
  const nexts = [
    'Nothing.',
    'In 1.0 s, the dispatcher marks worker1 down.',
    'In 5.0 s, web.1 runs on worker1.',
  ];
  const explanations = nexts.map((next) => ({ subject: 'worker1', line: '', chain: [], next }));
  expect(checkPredictions(world, explanations).wrong).toHaveLength(3);
});
