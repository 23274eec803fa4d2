// Calls in plain JavaScript that gave the right result in release 1.2.0, and so must keep working.

import { createLab } from 'swarmlab';
import { planOf, tolerance, toleranceText } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import * as raft from '../../../src/apps/library/raft.ts';

const call = (method: (...args: never[]) => unknown, owner: unknown, ...args: unknown[]) =>
  Reflect.apply(method, owner, args);

test('settings of the swarm may come from the environment', () => {
  const lab = createLab({ managers: 1 });
  call(lab.swarm.setTaskHistoryLimit, lab, '2');
  call(lab.swarm.setAutolock, lab, 'true');
  expect(lab.docker('info')).toMatch(/Retention Limit: 2\n.*Autolock Managers: true/s);
  call(lab.swarm.setAutolock, lab, 0);
  expect(lab.docker('info')).toContain('Autolock Managers: false');
  expect(() => call(lab.swarm.setTaskHistoryLimit, lab, 'two')).toThrow('must be a number');
  expect(() => call(lab.swarm.setAutolock, lab, 'on')).toThrow('must be true or false');
});

test('null and undefined stand for an omitted argument', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.isolate('worker1');
  lab.crash('worker2');
  lab.wait('1m');
  call(lab.heal, lab, ['worker1'], null);
  call(lab.boot, lab, undefined, 'worker2');
  lab.wait('2m');
  expect(lab.docker('node ls --format {{.Status}}').trim().split('\n')).toEqual(['Ready', 'Ready', 'Ready']);
});

test('a cluster may leave out its managers, and voters may be a set', () => {
  expect(call(planOf, undefined, { workers: 2 }, 1, ['node ls'])).toMatchObject({ cluster: { workers: 2 } });
  expect(call(raft.votersOnly, raft, new Set([1, 2]))).toEqual(raft.votersOnly([1, 2]));
});

test("toleranceText takes a program's own settings, and the arguments of map", async () => {
  const scenario = { title: 'Idle', cluster: { managers: 1, workers: 1 }, script: () => {} };
  const report = await tolerance(scenario, { upTo: 1, seeds: [1], properties: ['has quorum'] });
  const settings = { verbose: true, folder: 'reports' };
  expect(toleranceText(report, settings)).toBe(toleranceText(report, { verbose: true }));
  expect(call(toleranceText, undefined, report, 0, [report])).toBe(toleranceText(report));
});
