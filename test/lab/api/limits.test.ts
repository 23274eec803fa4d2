// The size limits of a swarm.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { checkFaultSize } from '../../../src/lab/setup/limits.ts';
import { checkTaskLimit } from '../../../src/simulation/manager/control/task-limit.ts';
import { localNetwork } from '../../../src/simulation/sim/network.ts';
import { begin, createStore } from '../../../src/simulation/store/store.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { serviceSpec } from '../../simulation/model/specs.ts';

function run(script: (lab: Lab) => void): void {
  const { failure } = runScenario(
    { title: 't', cluster: { managers: 1, workers: 1 }, script },
    { seed: '1' },
  );
  expect(failure).toBeUndefined();
}

const stack = (replicas: number) => ({
  stdin: `services:\n  app:\n    image: nginx\n    deploy:\n      replicas: ${replicas}\n`,
});

/** Each command asks for one service with this many tasks. */
const commands: readonly (readonly [string, (lab: Lab, tasks: number) => unknown])[] = [
  ['create', (lab, replicas) => lab.service.create('app', { image: 'nginx', replicas })],
  ['job', (lab, replicas) => lab.service.create('app', { image: 'nginx', mode: 'replicated-job', replicas })],
  ['scale', (lab, replicas) => lab.service.scale('web', replicas)],
  ['update', (lab, replicas) => lab.service.update('web', { replicas })],
  ['stack deploy', (lab, replicas) => lab.docker('stack deploy -c - shop', stack(replicas))],
];

/** Jobs count with all their completions, but create one task at a time. */
function reserve(lab: Lab, name: string, replicas: number): void {
  lab.service.create(name, { image: 'nginx', mode: 'replicated-job', replicas, maxConcurrent: 1 });
}

test.each(commands)('%s rejects too many tasks for a service, and for the swarm', (_, command) => {
  run((lab) => {
    lab.service.create('web', { image: 'nginx', replicas: 0 });
    expect(lab.rejection(() => command(lab, 100_001))).toMatch(
      /swarmlab simulates at most 100000 tasks per service, not 100001: use fewer replicas$/,
    );
    reserve(lab, 'one', 100_000);
    reserve(lab, 'two', 99_998);
    const before = lab.service.ls().map(({ name }) => lab.inspect(name));
    expect(lab.rejection(() => command(lab, 3))).toMatch(
      /swarmlab simulates at most 200000 tasks in a swarm, and service \w+ would make it 200001: scale down or remove a service$/,
    );
    expect(lab.service.ls().map(({ name }) => lab.inspect(name))).toEqual(before);
    expect(lab.rejection(() => command(lab, 2))).toBeUndefined();
  });
});

test('a global service counts the nodes that meet its constraints', () => {
  run((lab) => {
    reserve(lab, 'one', 100_000);
    reserve(lab, 'two', 99_999);
    const create = (constraints: string[]) => () =>
      lab.service.create('agent', { image: 'nginx', mode: 'global', constraints });
    expect(lab.rejection(create([]))).toMatch(/would make it 200001/);
    expect(lab.rejection(create(['node.role==worker']))).toBeUndefined();
  });
});

test('a swarm beyond the limit accepts changes that add no tasks', () => {
  const tx = begin(createStore(), { version: 1, now: 0 });
  const spec = (replicas: number) => serviceSpec({ name: 'web', image: 'nginx', replicas });
  tx.create('service', { id: 'a', spec: spec(300_000), specVersion: 0 });
  expect(() => checkTaskLimit(tx, spec(300_000), spec(300_000))).not.toThrow();
  expect(() => checkTaskLimit(tx, spec(299_999), spec(300_000))).toThrow(/at most 200000 tasks/);
});

test('a network fault changes at most 4,000,000 links', () => {
  const group = (length: number) => Array.from({ length }, (_, i) => `worker${i}`);
  const [from, to] = [group(2_000), group(1_001)];
  expect(() => checkFaultSize({ kind: 'partition', groups: [from, group(1_000)] })).not.toThrow();
  expect(() => checkFaultSize({ kind: 'cut', from, to })).not.toThrow();
  const message = 'swarmlab changes at most 4000000 links in one fault, and this one has 4004000';
  expect(() => checkFaultSize({ kind: 'partition', groups: [from, to] })).toThrow(message);
  expect(() => checkFaultSize({ kind: 'link', from, to, settings: localNetwork() })).toThrow(message);
  expect(() => checkFaultSize({ kind: 'mend', from, to })).toThrow(message);
  run((lab) => {
    const repeated = (name: string) => Array.from({ length: 2_001 }, () => name);
    expect(() => lab.cut(repeated('manager1'), repeated('worker1'))).toThrow(/at most 4000000 links/);
  });
});
