// A swarm that is saved and loaded at any event, forked, or replayed from its journal continues byte for byte
// the same.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import { type SavedSwarm, Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { volumeSpec } from '../../../src/simulation/model/defaults.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import type { Mount } from '../../../src/simulation/model/spec.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { inBothTiers } from '../../support/tiers.ts';
import { plans, swarmAfter } from '../../tools/self-test/generated.ts';
import { serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import { assembledSwarm } from './helpers.ts';
import { expectRecovery } from './recovery.ts';

/** A round trip through serialization. */
function reload(swarm: Swarm): Swarm {
  const text = JSON.stringify(swarm.save());
  const saved: SavedSwarm = JSON.parse(text);
  const loaded = Swarm.load(saved);
  watchInvariants(loaded);
  return loaded;
}

/** Handles the given number of events. */
function pass(swarm: Swarm, events: number): void {
  for (let i = 0; i < events; i++) swarm.world.step();
}

test('a swarm that is saved and loaded at any event continues unchanged', inBothTiers, async () => {
  const pauses = fc.array(fc.tuple(fc.nat(), fc.nat(400)), { minLength: 8, maxLength: 12 });
  await fc.assert(
    fc.asyncProperty(plans(), pauses, async (plan, drawn) => {
      const straight = await swarmAfter(plan);
      straight.advance(20 * second);
      const { journal, handled, digest } = straight.world;
      // Shortly after an input, work is in progress. The first three seconds only form the swarm.
      const inputs = journal.filter(({ at }) => at >= 3 * second);
      const stops = drawn.map(([input, events]) => (inputs[input % inputs.length]?.after ?? 0) + events);
      let swarm = straight.rewound();
      for (const stop of stops.sort((a, b) => a - b)) {
        swarm.world.catchUp(journal, Math.min(stop, handled));
        swarm = reload(straight.at(swarm.world));
      }
      swarm.world.catchUp(journal, handled);
      expect([swarm.world.digest, swarm.world.handled]).toEqual([digest, handled]);
    }),
    { numRuns: 4 },
  );
});

test('jobs, volumes in transition and log streams are saved too', inBothTiers, () => {
  fc.assert(
    fc.property(fc.array(fc.nat(300), { minLength: 1, maxLength: 4 }), (counts) => {
      const course = (between: (swarm: Swarm) => Swarm): Swarm => {
        let swarm = assembledSwarm(1, 2);
        swarm.scriptImage('db', {
          logs: [{ kind: 'every', every: second, stream: 'stderr', text: 'tick' }],
          run: { kind: 'exit', after: 7 * second, code: 0 },
        });
        const client = new Client(swarm, 'manager1');
        client.createVolume(volumeSpec({ name: 'data', driver: 'csi', scope: 'multi', sharing: 'all' }));
        const mount: Mount = {
          type: 'cluster',
          source: 'data',
          target: '/data',
          readOnly: false,
          driver: '',
          options: [],
        };
        const mode = { kind: 'replicated-job', totalCompletions: 6, maxConcurrent: 2 } as const;
        const id = client.createService(
          serviceSpec({ name: 'db', image: 'db', mode, container: { mounts: [mount] } }),
        );
        const of = { kind: 'service', id } as const;
        swarm.openLogs('manager1', { of, streams: ['stderr'], follow: true, since: 0 });
        for (const count of counts) {
          pass(swarm, count);
          swarm = between(swarm);
        }
        swarm.advance(40 * second);
        return swarm;
      };
      expect(course(reload).world.digest).toBe(course((swarm) => swarm).world.digest);
    }),
    { numRuns: 8 },
  );
});

test('a fork and its original are independent', inBothTiers, async () => {
  await fc.assert(
    fc.asyncProperty(plans(), fc.nat(300), async (plan, events) => {
      const original = await swarmAfter(plan);
      pass(original, events);
      const fork = original.at(original.world.fork());
      // It shares no object with the other two.
      const twin = reload(original);
      const { digest } = original.world;
      fork.fault({ kind: 'crash', host: 'manager1' });
      fork.advance(30 * second);
      expect(original.world.digest).toBe(digest);
      original.advance(30 * second);
      twin.advance(30 * second);
      expect(twin.world.digest).toBe(original.world.digest);
      expect(fork.world.digest).not.toBe(original.world.digest);
    }),
    { numRuns: 6 },
  );
});

test('the seed and the journal determine a run', inBothTiers, async () => {
  await fc.assert(
    fc.asyncProperty(plans(), async (plan) => {
      const swarm = await swarmAfter(plan);
      const { seed, journal, now } = swarm.world;
      // A command returns with its answer, when other events of that microsecond may be left. The replay
      // handles them too.
      swarm.world.runUntil(now);
      const again = World.replay(swarmProgram, seed, journal);
      again.runUntil(now);
      expect(again.digest).toBe(swarm.world.digest);
      expect(again.handled).toBe(swarm.world.handled);
    }),
    { numRuns: 6 },
  );
});

test(
  'programs that restart at any event keep all invariants and all running containers',
  inBothTiers,
  async () => {
    await fc.assert(
      fc.asyncProperty(plans(), fc.nat(400), async (plan, events) => {
        const swarm = await swarmAfter(plan);
        pass(swarm, events);
        const loaded = Swarm.load({ ...swarm.save(), memoryForm: 'another' });
        watchInvariants(loaded);
        for (const { name } of swarm.machines) {
          const running = [...(swarm.memoryOf(name)?.agent?.containers.values() ?? [])].filter(
            ({ phase, leaving, quitCode, killAt }) =>
              phase === 'running' && !leaving && quitCode === undefined && killAt === undefined,
          );
          const now = loaded.memoryOf(name)?.agent?.containers;
          for (const { taskId, id } of running) {
            expect(now?.get(taskId)).toMatchObject({ id, phase: 'running' });
          }
        }
        expectRecovery(loaded);
      }),
      { numRuns: 4 },
    );
  },
);
