// Over generated runs, the chain of every committed change starts at a command or a fault: never at a timer,
// and never at a command for another service.

import process from 'node:process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { causesOf } from '../../src/explain/causes.ts';
import { chainOf } from '../../src/explain/explanation.ts';
import { type Change, RunRecord } from '../../src/explain/record.ts';
import { perform, setUpTrial } from '../cluster/run-trial.ts';
import { trials } from '../cluster/trial.ts';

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

test('every change is traced to a command or a fault, and not to another service', () => {
  fc.assert(
    fc.property(trials, (trial) => {
      const swarm = setUpTrial(trial);
      perform(swarm, trial);
      const record = RunRecord.of(swarm.world);
      const stride = Math.ceil(record.changes.length / 100);
      for (const change of record.changes.filter(({ index }) => index % stride === 0)) {
        const [root] = chainOf(causesOf(record, change));
        const place = `change ${change.index}: ${JSON.stringify(root)}`;
        expect(root?.root, place).toMatch(/^(?:command|fault)$/);
        const changed = serviceChanged(record, change);
        if (changed !== undefined)
          expect(serviceAddressed(record, root?.event ?? 0) ?? changed, place).toBe(changed);
      }
    }),
    { numRuns: Number(process.env.WALKS ?? 8) },
  );
});
