// Over generated runs, the chain of every committed change starts at a command or a fault: never at a timer,
// and never at a command for another service.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { chainOf } from '../../../src/lab/explain/explanation.ts';
import { causesOf } from '../../../src/lab/explain/origins/causes.ts';
import { type Change, RunRecord } from '../../../src/lab/explain/record.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { plans, swarmAfter } from '../../tools/self-test/generated.ts';
import { play } from './harness.ts';

/** The most changes to trace per run. */
const maxChanges = 150;

/** The name of the service that a change of a task or service belongs to. */
function serviceChanged(record: RunRecord, { event }: Change): string | undefined {
  if (event.kind === 'service') return record.nameOf('service', event.id);
  return event.kind === 'task' ? record.taskOf(event.id)?.serviceAnnotations.name : undefined;
}

/** The name of the service that a command or a container's timer belongs to. */
function serviceAddressed(record: RunRecord, seq: number): string | undefined {
  const { body } = record.eventOf(seq);
  if ('taskId' in body) return record.taskOf(body.taskId)?.serviceAnnotations.name;
  if (body.kind !== 'node.call') return undefined;
  if (body.call.method === 'service.create') return body.call.spec.name;
  return 'serviceId' in body.call ? record.nameOf('service', body.call.serviceId) : undefined;
}

function expectOwnRoots(world: SwarmWorld): void {
  const record = RunRecord.of(world);
  const stride = Math.ceil(record.changes.length / maxChanges);
  for (const change of record.changes.filter(({ index }) => index % stride === 0)) {
    const [root] = chainOf(causesOf(record, change));
    const place = `change ${change.index}: ${JSON.stringify(root)}`;
    expect(root?.root, place).toMatch(/^(?:command|fault)$/);
    const changed = serviceChanged(record, change);
    if (changed !== undefined)
      expect(serviceAddressed(record, root?.event ?? 0) ?? changed, place).toBe(changed);
  }
}

const numRuns = caseCount(6, 20);

test('after random faults and commands, every change is traced to one of them', inBothTiers, async () => {
  await fc.assert(
    fc.asyncProperty(plans(), async (plan) => {
      const swarm = await swarmAfter(plan);
      expectOwnRoots(swarm.world);
    }),
    { numRuns },
  );
});

test('when services come and go in quick succession, none is traced to another', inBothTiers, () => {
  const step = fc.record({
    name: fc.constantFrom('web', 'db', 'log'),
    replicas: fc.nat(4),
    pause: fc.constantFrom('1ms', '20ms', '2s'),
  });
  fc.assert(
    fc.property(fc.array(step, { minLength: 6, maxLength: 10 }), (steps) => {
      const { world } = play({ managers: 1, workers: 1 }, (lab) => {
        const existing = new Set<string>();
        for (const { name, replicas, pause } of steps) {
          if (!existing.has(name)) {
            existing.add(name);
            lab.service.create(name, { image: 'nginx', replicas: replicas + 1 });
          } else if (replicas > 0) lab.service.scale(name, replicas);
          else {
            existing.delete(name);
            lab.service.remove(name);
          }
          lab.wait(pause);
        }
        lab.wait('10s');
      });
      expectOwnRoots(world);
    }),
    { numRuns },
  );
});
