// A listener can rebuild what the queries return from `change` events alone.

import assert from 'node:assert/strict';
import fc from 'fast-check';
import { test } from 'vitest';
import { type ChangeEvent, createLab, type Lab } from '../../../src/index.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';

type Views = Map<string, string>;

function entryOf(event: ChangeEvent): readonly [key: string, value: unknown] {
  if (event.view === 'leader') return ['leader', [event.name, event.term]];
  if (event.view === 'node') return [event.node.id, event.node];
  if (event.view === 'task') return [event.task.id, event.task];
  return event.view === 'update' ? ['update', [event.state, event.message]] : ['service', event.service];
}

function apply(views: Views, event: ChangeEvent): void {
  const [key, value] = entryOf(event);
  assert.equal(views.has(key), event.change !== 'added');
  // An update has a new value, and a removal has the last one.
  if (key !== 'service') assert.equal(views.get(key) === JSON.stringify(value), event.change === 'removed');
  if (event.change === 'removed') views.delete(key);
  else views.set(key, JSON.stringify(value));
}

function queried(lab: Lab): Views {
  const views = new Map<string, unknown>(lab.nodes().map((node) => [node.id, node]));
  const leader = lab.leader();
  if (leader !== undefined) views.set('leader', [leader, lab.term(leader)]);
  try {
    for (const task of lab.tasks('web')) views.set(task.id, task);
    const update = lab.updateStatus('web');
    if (update !== undefined) views.set('update', [update.state, update.message]);
    views.set('service', 'web');
  } catch (error) {
    assert.match(String(error), /there is no service web/);
  }
  return new Map([...views].map(([key, value]) => [key, JSON.stringify(value)]));
}

const create = 'service create -d --name web --replicas 3 --update-failure-action rollback web:1';
const commands = [
  create,
  'service scale -d web=1',
  'service update -d --image web:2 web',
  'service update -d --image web:bad web',
  'service update -d --constraint-add node.labels.a==b web',
  'service rollback -d web',
  'service rm web',
  'node update --availability drain MACHINE',
  'node update --label-add a=b MACHINE',
  'node promote MACHINE',
  'node demote MACHINE',
  'node rm --force MACHINE',
];
const faults = {
  crash: (lab, machine) => lab.crash(machine),
  isolate: (lab, machine) => lab.isolate(machine),
  pause: (lab, machine) => lab.pause(machine),
  crashLeader: (lab, machine) => lab.crash(lab.leader() ?? machine),
  pauseLeader: (lab, machine) => lab.pause(lab.leader() ?? machine),
  repair: (lab) => lab.repair(),
  goBack: (lab) => lab.loadWorld('start'),
  none: () => {},
} satisfies Record<string, (lab: Lab, machine: string) => void>;

test(
  'nodes, tasks, updates and the leader follow from events, after every step of the world',
  inBothTiers,
  () => {
    const machines = fc.constantFrom('manager1', 'manager2', 'manager3', 'worker1', 'worker2');
    const step = fc.record({
      command: fc.constantFrom(...commands),
      node: machines,
      delay: fc.nat(6_000),
      fault: fc.constantFrom(...Object.values(faults)),
      machine: machines,
      seconds: fc.nat(40),
    });
    const property = fc.property(
      fc.nat(),
      fc.noBias(fc.array(step, { minLength: 4, maxLength: 8 })),
      (seed, steps) => {
        const lab = createLab({ managers: 3, workers: 2, seed });
        const views = queried(lab);
        lab.on('change', (event) => apply(views, event));
        lab.invariant('the views are equal', () => assert.deepEqual(views, queried(lab)));
        lab.image('web:bad', { exits: { after: '1s', code: 1 } });
        lab.docker(create);
        lab.fork('start');
        for (const { command, node, delay, fault, machine, seconds } of steps) {
          const leader = lab.leader();
          if (leader === undefined) lab.repair();
          else lab.rejection(() => lab.at(leader).docker(command.replace('MACHINE', node)));
          lab.wait(`${delay}us`);
          fault(lab, machine);
          lab.wait(`${seconds}s`);
        }
        lab.endProperty('all');
      },
    );
    fc.assert(property, { numRuns: caseCount(2, 100) });
  },
);
