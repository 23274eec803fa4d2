// Observers cache their answers until the swarm changes. During a generated history, a cached answer must equal one
// that is computed again.

import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ManagerChanges } from '../../../src/lab/observe/manager-changes.ts';
import { sharedWaitsOf } from '../../../src/lab/observe/outages/wait-watcher.ts';
import { waitsOf } from '../../../src/lab/observe/outages/waits.ts';
import { reconnectionUnder } from '../../../src/lab/observe/restarts.ts';
import {
  ContainerTracker,
  isBackgroundTraffic,
  runningContainersOn,
} from '../../../src/lab/observe/running.ts';
import { classesOf } from '../../../src/lab/properties/placement.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { caseCount, firstSeed, inBothTiers } from '../../support/tiers.ts';
import { CommandHarness } from '../commands/harness.ts';

/** The same swarm under another identity, for which nothing is cached. */
function uncached(swarm: Swarm): Swarm {
  return new Proxy(swarm, {
    get: (_, key) => {
      const value: unknown = Reflect.get(swarm, key);
      return typeof value === 'function' ? value.bind(swarm) : value;
    },
  });
}

/** Each returns a function that gives the cached answer and a new one. It is in use for one step of a history. */
const caches: Readonly<Record<string, (swarm: Swarm) => () => readonly [unknown, unknown]>> = {
  classesOf: (swarm) => () => [classesOf(swarm, 'web'), classesOf(uncached(swarm), 'web')],
  ContainerTracker: (swarm) => {
    const tracker = ContainerTracker.of(swarm);
    const read = (containersOn: ContainerTracker['on']) =>
      swarm.machines.map(({ name }) => containersOn(name).map(({ task, isHealthy }) => [task.id, isHealthy]));
    return () => [read((name) => tracker.on(name)), read((name) => runningContainersOn(swarm.world, name))];
  },
  reconnectionUnder: (swarm) => {
    const cached = reconnectionUnder(swarm, undefined);
    return () => [cached(), reconnectionUnder(swarm, undefined)()];
  },
  sharedWaitsOf: (swarm) => () => {
    const questions = [{ service: 'web' }, { service: 'db' }, { service: 'web', about: 'surplus' } as const];
    return [
      questions.map((each) => sharedWaitsOf(swarm, each)),
      questions.map((each) => waitsOf(swarm, each)),
    ];
  },
  // Its users keep what they have read of the managers until its version changes.
  ManagerChanges: (swarm) => {
    const read = () => [swarm.managers(), swarm.leader(), swarm.state()?.list('node')];
    const changes = ManagerChanges.of(swarm);
    let kept = { version: changes.version, value: read() };
    return () => {
      if (kept.version !== changes.version) kept = { version: changes.version, value: read() };
      return [kept.value, read()];
    };
  },
};

/** Each takes less time than `reconnectionUnder` waits. */
const steps: readonly ((worker: string, leader: string) => readonly string[])[] = [
  (worker) => [`lab isolate ${worker}`, 'lab wait 30s', 'lab repair'],
  (worker) => [`lab pause ${worker}`, 'lab wait 30s', 'lab repair'],
  (worker) => [`lab crash ${worker}`, 'lab wait 20s', 'lab repair'],
  (worker) => [`docker node update --label-add tier=db ${worker}`],
  (worker) => [`docker service update -d --constraint-add node.hostname!=${worker} web`],
  (_, leader) => [`lab daemon-restart ${leader}`],
  () => ['lab node add --role worker worker9'],
];

const history = fc.record({
  order: fc.shuffledSubarray([...steps], { minLength: steps.length }),
  workers: fc.array(fc.constantFrom('worker1', 'worker2'), { minLength: steps.length }),
});
const histories = fc.sample(history, { seed: firstSeed, numRuns: caseCount(1, 10) });

test.each([...histories.entries()])(
  'no cache is stale in history %i',
  inBothTiers,
  (_, { order, workers }) => {
    const harness = new CommandHarness();
    const { swarm } = harness.session;
    harness.docker('service create -d --name web --replicas 5 --constraint node.labels.tier!=db nginx');
    harness.docker('service create -d --name db --replicas 5 redis');
    harness.lab('wait converged');
    let readers: (readonly [string, () => readonly [unknown, unknown]])[] = [];
    const stale = new Set<string>();
    const answers = new Map(Object.keys(caches).map((name) => [name, new Set<string | undefined>()]));
    swarm.watch({
      handled: ({ body }) => {
        if (isBackgroundTraffic(body)) return;
        for (const [name, read] of readers) {
          const [cached, computed] = read();
          if (!isDeepStrictEqual(cached, computed)) stale.add(name);
          answers.get(name)?.add(JSON.stringify(computed));
        }
      },
    });
    for (const [i, step] of order.entries()) {
      readers = Object.entries(caches).map(([name, open]) => [name, open(swarm)]);
      for (const line of [...step(workers[i] ?? '', swarm.leader() ?? ''), 'lab wait 25s']) {
        const [, program, rest = ''] = /^(\w+) (.*)/.exec(line) ?? [];
        expect(program === 'lab' ? harness.lab(rest) : harness.docker(rest), line).toMatchObject({
          exitCode: 0,
        });
      }
    }
    expect([...stale]).toEqual([]);
    for (const [name, seen] of answers) expect(seen.size, `the answers of ${name}`).toBeGreaterThan(1);
  },
);
