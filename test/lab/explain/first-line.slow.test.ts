// The first line of an explanation never contradicts the tracker of running containers, at any moment of a run.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { explainIn } from '../../../src/lab/explain/explain.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { ContainerTracker, type RunningContainer } from '../../../src/lab/observe/running.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { sessionAfter } from '../shell/run.ts';

const worker = fc.constantFrom('worker1', 'worker2');
const action = fc.oneof(
  fc
    .tuple(fc.constantFrom('isolate', 'isolate', 'crash', 'restart', 'pause'), worker)
    .map((words) => `lab ${words.join(' ')}`),
  fc
    .tuple(
      worker,
      fc.constantFrom(
        'pkill -9 dockerd',
        'systemctl restart --no-block docker',
        'docker swarm leave',
        'docker kill \\$(docker ps -q)',
      ),
    )
    .map(([host, line]) => `timeout 1 ssh ${host} "${line}"`),
  worker.map((host) => `docker node update --availability drain ${host}`),
  worker.map((host) => `docker node rm -f ${host}`),
  fc.nat(3).map((replicas) => `docker service scale -d web=${replicas}`),
  fc
    .constantFrom('stop-first', 'start-first')
    .map((order) => `docker service update -d --force --update-order ${order} web`),
  fc.constant('lab repair'),
);
/** Either a fixed time, or the very moment at which the containers change, before the managers know of it. */
const wait = fc.oneof(
  fc.constantFrom(0.05, 1, 3, 17, 22).map((seconds) => `sleep ${seconds}`),
  fc.nat(4).map((count) => `lab wait --timeout 30s 'web.running = ${count}'`),
);

/** What a line claims about the containers that it is about. */
const claims: readonly (readonly [
  RegExp,
  (running: readonly RunningContainer[], word: string) => boolean,
])[] = [
  [
    /^web runs (\d+)/,
    (running, count) =>
      Number(count) <= running.length && Number(count) >= running.filter(({ isHealthy }) => isHealthy).length,
  ],
  [/^web runs \d+ of (\d+) tasks: it has converged/, (running, count) => running.length === Number(count)],
  [
    /(?:still runs|has not stopped yet) on (\w+)/,
    (running, host) => running.some(({ machine }) => machine === host),
  ],
  [/^web\.\d does not run: (\w+)/, (running, host) => running.every(({ machine }) => machine !== host)],
  [/^web\.\d (?:still runs|runs for)/, (running) => running.length > 0],
  [/^web\.\d runs twice/, (running) => running.length > 1],
  [/^web\.\d is gone/, (running) => running.length === 0],
];

const scaledDuringUpdate = (order: string, replicas: number): [string, string][] => [
  [`docker service update -d --force --update-order ${order} web`, 'sleep 0.05'],
  [`docker service scale -d web=${replicas}`, 'sleep 3'],
];
const examples: [steps: [string, string][], hasCheck: boolean][] = [
  // The slot's newest task is deleted at once, while the task that it was to replace is still stopping.
  [scaledDuringUpdate('stop-first', 0), false],
  // The update continues without a status.
  [scaledDuringUpdate('start-first', 2), true],
];

test('the first line agrees with the containers that run', inBothTiers, async () => {
  let checked = 0;
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(action, wait), { minLength: 1, maxLength: 3 }),
      fc.boolean(),
      async (steps, hasCheck) => {
        const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2
        lab image web --stop 2s ${hasCheck ? '--healthy-after 1s' : ''}
        docker service create -q --name web --replicas 2 --constraint node.role==worker web
        ${steps.flat().join('\n')}`);
        const record = RunRecord.of(session.swarm.world);
        const all = ContainerTracker.of(session.swarm).list('web');
        for (const subject of ['web', 'web.1', 'web.2']) {
          const { line } = explainIn(record, subject);
          const running = all.filter(({ task }) => subject === 'web' || subject === `web.${task.slot}`);
          for (const [pattern, holds] of claims) {
            const found = pattern.exec(line);
            if (found === null) continue;
            checked += 1;
            expect(
              holds(running, found[1] ?? ''),
              `${line} Running on: ${running.map(({ machine }) => machine)}`,
            ).toBe(true);
          }
        }
      },
    ),
    { numRuns: examples.length + caseCount(12, 300), examples },
  );
  expect(checked).toBeGreaterThanOrEqual(20);
});
