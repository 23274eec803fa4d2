// Over generated runs with one harmful fault among harmless ones, all repaired before the question: an explanation
// names the harmful one, and no other. CASES sets their number, and prints the totals.

import process from 'node:process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { requestsOf } from '../../../src/lab/explain/network/recorded-requests.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';

const runs = caseCount(2, 12);

/** A command line for the machine `%`, and a pattern for how an explanation names it. */
type Hit = readonly [line: string, name: string];

const outages: readonly Hit[] = [
  ['lab crash %', '% loses power'],
  ['lab pause %', '% freezes'],
  ['lab isolate %', 'cuts off %'],
  ['ssh % systemctl stop docker', 'engine of % is stopped|stop docker" on %'],
  ['lab close-port % 4789/udp', 'firewall of % closes 4789'],
];
const harmful: readonly Hit[] = [
  ...outages,
  ['lab link % manager1,manager2,manager3 --loss 100', 'links from .*%.* change'],
  ["ssh % 'docker kill $(docker ps -q)'", 'docker kill .* on %'],
  ['docker node update --availability drain %', '--availability drain %'],
];
const mild: readonly Hit[] = [
  ['lab clock % --percent 101', 'clock of % runs at 101'],
  ['lab slow-disk % --latency 20ms', 'disk of % takes 20'],
  ['lab close-port % 9999/tcp', 'firewall of % closes 9999'],
];

function on(hits: readonly Hit[], ...hosts: readonly string[]) {
  return fc.tuple(fc.constantFrom(...hits), fc.constantFrom(...hosts)).map(([[line, name], host]) => ({
    host,
    line: line.replace('%', host),
    name: new RegExp(name.replaceAll('%', host)),
  }));
}

// `web` has one task on each of the first three workers. Nothing runs on worker4.
const harmless = fc.oneof(
  on(outages, 'worker4'),
  on(mild, 'manager1', 'manager2', 'worker1', 'worker2', 'worker3'),
);
const run = fc.record({
  seed: fc.nat(999),
  cause: on(harmful, 'worker1', 'worker2', 'worker3'),
  others: fc.uniqueArray(harmless, { minLength: 2, maxLength: 4, selector: ({ host }) => host }),
  /** How many of the others come first. */
  position: fc.nat(4),
  /** Whether a harmless update of `web` has completed before. */
  isUpdated: fc.boolean(),
  length: fc.constantFrom(4, 25),
  wait: fc.constantFrom(20, 90),
});

/** Those that the fault has left a mark on. @param tasks how many were created before it */
function harmedSubjects(record: RunRecord, host: string, tasks: number): readonly string[] {
  const replacement = record.changesOf('task').filter(({ event }) => event.action === 'create')[tasks]?.event;
  const wasDown = record
    .changesOf('node')
    .some(
      ({ event }) =>
        event.id === record.nodeId(host) && event.action === 'update' && event.after.status.state === 'down',
    );
  return [
    ...(requestsOf(record).some(({ ending }) => ending.kind !== 'response') ? ['request'] : []),
    ...(replacement === undefined ? [] : ['web', record.taskNameOf(replacement.id)]),
    ...(wasDown ? [host] : []),
  ];
}

test('after the repair, the harmful fault is named, and none of the harmless ones', inBothTiers, async () => {
  const questions = new Map<string, { asked: number; right: number }>();
  const wrong: string[] = [];
  for (const { seed, cause, others, position, isUpdated, length, wait } of fc.sample(fc.noBias(run), runs)) {
    const lines = others.toSpliced(position, 0, cause).map(({ line }) => `sleep 1; ${line}`);
    const script = `lab cluster --managers 3 --workers 4 --seed ${seed}
      docker service create -q --name web --replicas 3 -p 80:80 --constraint node.role==worker --constraint node.hostname!=worker4 web:1
      ${isUpdated ? 'docker service update -q --env-add LOG=debug web; sleep 5' : ''}
      lab load manager1:80 --for ${length + 10}s & ${lines.join('; ')}
      sleep ${length}; lab repair; docker node update --availability active ${cause.host}; wait; sleep ${wait}`;
    const record = RunRecord.of((await sessionAfter(script)).session.swarm.world);
    for (const subject of harmedSubjects(record, cause.host, isUpdated ? 6 : 3)) {
      const text = explanationText(explainIn(record, subject));
      const isRight =
        cause.name.test(text) &&
        !/LOG=debug|update-monitor/.test(text) &&
        !others.some(({ name }) => name.test(text));
      const kind = subject.replace(/\d/, 'N');
      const { asked = 0, right = 0 } = questions.get(kind) ?? {};
      questions.set(kind, { asked: asked + 1, right: right + Number(isRight) });
      if (!isRight) wrong.push(`${script}\nlab explain ${subject}\n${text}`);
    }
  }
  if (process.env.CASES !== undefined) process.stdout.write(`${JSON.stringify([...questions])}\n`);
  expect(wrong).toEqual([]);
  expect(questions.size).toBeGreaterThan(0);
});

test('an earlier update is no cause merely because `docker kill` needs the ID of its container', async () => {
  const { session } = await sessionAfter(`lab cluster --managers 3 --workers 4 --seed 502
  docker service create -q --name web --replicas 3 -p 80:80 --constraint node.role==worker --constraint node.hostname!=worker4 web:1
  docker service update -q --env-add LOG=debug web; sleep 5
  lab load manager1:80 --for 14s & sleep 1; lab close-port worker4 4789/udp; sleep 1; lab close-port worker1 9999/tcp
  sleep 1; ssh worker2 'docker kill $(docker ps -q)'; sleep 4; lab repair; wait; sleep 90`);
  const text = explanationText(explainIn(RunRecord.of(session.swarm.world), 'request'));
  expect(text).toContain('docker kill');
  expect(text).not.toContain('LOG=debug');
});

test('an earlier update is no cause of what a later fault has done to a healthy service', async () => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2
  docker service create -q --name web --replicas 3 web:1
  docker service update -q --env-add LOG=debug web
  lab isolate worker1; sleep 25; lab repair; sleep 30`);
  const text = explanationText(explainIn(RunRecord.of(session.swarm.world), 'web'));
  expect(text).toContain('cuts off worker1');
  expect(text).not.toContain('LOG=debug');
});
