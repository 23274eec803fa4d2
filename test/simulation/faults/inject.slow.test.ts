// Scheduled faults: each has the effect of its `lab` lines, and is repaired on its own.

import { expect, test } from 'vitest';
import {
  injectFault,
  injectionLine,
  repairFault,
  repairLine,
} from '../../../src/simulation/faults/inject.ts';
import { faultKindRecords, faultKinds } from '../../../src/simulation/faults/kinds.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { CommandHarness } from '../../lab/commands/harness.ts';

const machines = ['manager1', 'manager2', 'manager3', 'worker1', 'worker2'];

function type(harness: CommandHarness, line = '') {
  for (const command of line.split('; ').filter(Boolean)) {
    const [, program, rest = ''] = /^(\w+) (.*)$/.exec(command) ?? [];
    const { exitCode, err } = program === 'lab' ? harness.lab(rest) : harness.docker(rest);
    expect([exitCode, err], command).toEqual([0, '']);
  }
}

/** A swarm in which manager2 is writing a Raft entry. */
function writing() {
  const harness = new CommandHarness();
  const { swarm } = harness.session;
  harness.docker('service create -d --name web --replicas 4 -p 80:80 nginx');
  expect(swarm.runUntil(() => swarm.world.isWriting('manager2'), second)).toBe(true);
  return harness;
}

test.each(faultKinds.filter((kind) => faultKindRecords[kind].injection.effect))(
  '%s has the effect of its lines',
  (kind) => {
    const [direct, typed, untouched] = [writing(), writing(), writing()];
    const { swarm } = direct.session;
    const fault = {
      kind,
      targets: faultKindRecords[kind].targets === 'group' ? ['manager2', 'worker1'] : ['manager2'],
    };
    const { now } = swarm.world;
    expect(injectFault(swarm, fault)).toEqual(fault);
    expect(swarm.world.now).toBe(now);
    type(typed, injectionLine(fault, machines));
    for (const { session } of [direct, typed, untouched]) session.swarm.advance(5 * second);
    expect(direct.digest).not.toBe(untouched.digest);
    expect(repairFault(swarm, fault)).toBe(true);
    type(typed, repairLine(fault, machines));
    expect(direct.digest).toBe(typed.digest);
    expect(swarm.world.journal).toEqual(typed.session.swarm.world.journal);
    // Nothing is left that `lab repair` would change.
    const state = () =>
      machines.map((name) => {
        const { up, paused, clock, closed, disk } = swarm.world.hostOf(name);
        const links = machines.map((to) => [
          swarm.world.isCut(name, to),
          swarm.world.linkOf(name, to).latency,
        ]);
        return [up, paused, clock.ratePpm, closed.size, disk.syncLatency, links];
      });
    const repaired = state();
    type(direct, 'lab repair');
    expect(state()).toEqual(repaired);
  },
);

/** A swarm in which each machine runs one replica. */
function serving() {
  const harness = new CommandHarness();
  harness.docker('service create -q --name web --mode global nginx');
  return harness;
}

test.each([
  { kind: 'reboot', targets: ['worker1'] },
  { kind: 'daemon-restart', targets: ['manager2', 'worker1'] },
  { kind: 'kill', targets: ['worker1'], service: 'web' },
  { kind: 'registry', targets: ['registry'] },
] as const)('$kind has the effect of its lines', (fault) => {
  const [direct, typed, untouched] = [serving(), serving(), serving()];
  expect(injectFault(direct.session.swarm, fault)).toEqual(fault);
  expect(injectFault(direct.session.swarm, fault)).toBeUndefined();
  type(typed, injectionLine(fault, machines));
  for (const { session } of [direct, typed, untouched]) session.swarm.advance(10 * second);
  expect(direct.digest).not.toBe(untouched.digest);
  expect(direct.session.swarm.world.isUp('worker1')).toBe(fault.kind !== 'reboot');
  expect(direct.session.swarm.isRegistryDown).toBe(fault.kind === 'registry');
  repairFault(direct.session.swarm, fault);
  type(typed, repairLine(fault, machines));
  expect(direct.digest).toBe(typed.digest);
  expect(direct.session.swarm.isRegistryDown).toBe(false);
});

test('`lab lead` hands the leadership over, and says why it cannot', () => {
  const harness = serving();
  type(harness, 'lab lead manager3; lab wait 1s');
  expect(harness.session.swarm.leader()).toBe('manager3');
  type(harness, 'lab pause manager2');
  expect(harness.lab('lead manager2').err).toContain('manager2 cannot take over');
  expect(harness.lab('kill db worker1').err).toContain('no container of db runs on worker1');
  expect(harness.lab('reboot worker1 manager2').err).toContain('the engine of manager2 is not running');
  expect(harness.session.swarm.memoryOf('worker1')?.shutdown).toBeUndefined();
});

test('a fault skips the machines that it would not change', () => {
  const { swarm } = new CommandHarness().session;
  swarm.advance(second);
  injectFault(swarm, { kind: 'crash', targets: ['worker1'] });
  for (const kind of ['crash', 'restart', 'pause', 'torn-write'] as const)
    expect(injectFault(swarm, { kind, targets: ['worker1', 'nobody'] })).toBeUndefined();
  expect(injectFault(swarm, { kind: 'torn-write', targets: ['manager1'] })).toBeUndefined();
  expect(injectFault(swarm, { kind: 'partition', targets: machines })).toBeUndefined();
  expect(injectFault(swarm, { kind: 'crash', targets: ['worker1', 'worker2'] })?.targets).toEqual([
    'worker2',
  ]);
});

test('the repair of a cut leaves the links that another fault has cut', () => {
  const isolation = { kind: 'cut', targets: ['worker1'] } as const;
  const oneWay = { kind: 'one-way', targets: ['worker2'] } as const;
  const [direct, typed] = [new CommandHarness(), new CommandHarness()];
  for (const fault of [isolation, oneWay]) {
    injectFault(direct.session.swarm, fault);
    type(typed, injectionLine(fault, machines));
  }
  repairFault(direct.session.swarm, isolation, [isolation, oneWay]);
  type(typed, repairLine(isolation, machines, [oneWay]));
  expect(direct.digest).toBe(typed.digest);
  const { world } = direct.session.swarm;
  const cut = world
    .hostNames()
    .flatMap((from) => machines.flatMap((to) => (world.isCut(from, to) ? `${from}>${to}` : [])));
  expect(cut).toEqual(['worker2>manager1', 'worker2>manager2', 'worker2>manager3', 'worker2>worker1']);
});

test('a drain needs a leader, and its repair is complete once a leader has committed it', () => {
  const harness = new CommandHarness();
  const { swarm } = harness.session;
  const drain = { kind: 'drain', targets: ['worker1'] } as const;
  const availability = () => harness.docker('node inspect -f {{.Spec.Availability}} worker1').out;
  expect(injectFault(swarm, drain)).toEqual(drain);
  swarm.advance(second);
  expect(availability()).toBe('drain\n');
  expect(injectFault(swarm, drain)).toBeUndefined();
  type(harness, 'lab crash manager1');
  expect(injectFault(swarm, { kind: 'drain', targets: ['worker2'] })).toBeUndefined();
  expect(repairFault(swarm, drain)).toBe(false);
  type(harness, 'lab restart manager1; lab wait leader; lab wait 5s');
  expect(repairFault(swarm, drain)).toBe(false);
  swarm.advance(second);
  expect(repairFault(swarm, drain)).toBe(true);
  expect(availability()).toBe('active\n');
  type(harness, injectionLine(drain, machines));
  expect(availability()).toBe('drain\n');
  type(harness, repairLine(drain, machines));
  expect(availability()).toBe('active\n');
});
