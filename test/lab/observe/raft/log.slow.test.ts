// The view of the managers' Raft logs.

import { beforeEach, expect, test } from 'vitest';
import { Lab } from '../../../../src/lab/api/lab.ts';
import { CommandHarness } from '../../commands/harness.ts';

let stage: CommandHarness;
let lab: Lab;

beforeEach(() => {
  stage = new CommandHarness(3, 1);
  lab = new Lab(stage.session);
});

test('an entry lists its holders and its changes', () => {
  stage.docker('service create -d --name web --replicas 3 nginx');
  stage.lab('wait converged web');
  stage.docker('service scale -d web=5');
  stage.lab('wait 5s');
  const [scaled] = lab.log('manager2', 100).filter(({ changes }) => changes[0]?.includes('replicas'));
  expect(scaled).toMatchObject({
    state: 'applied',
    holders: ['manager1', 'manager2', 'manager3'],
    changes: [expect.stringMatching(/^service web: replicas 3 -> 5, specVersion 0 -> \d+$/)],
  });
  expect(lab.log('manager2', 3).length).toBe(3);
  expect(lab.log('worker1')).toEqual([]);
  expect(() => lab.log('worker9')).toThrow('there is no machine worker9');
});

test('membership changes and the empty entry of a new leader are described', () => {
  const joined = lab.log('manager1', 100).flatMap(({ changes }) => changes);
  expect(joined).toEqual(expect.arrayContaining(['raft: manager2 joins', 'raft: manager3 joins']));
  expect(joined).toContain('(empty entry of a new leader)');
  stage.docker('node demote manager3');
  stage.lab('wait 30s');
  expect(lab.log('manager1', 100).flatMap(({ changes }) => changes)).toContain('raft: manager3 leaves');
});

test('an entry of an isolated leader is not replicated, and is later overwritten', () => {
  const leader = lab.leader() ?? '';
  const term = lab.term(leader);
  stage.lab(`isolate ${leader}`);
  stage.docker('node update --label-add rack=b worker1');
  const lone = lab.log(leader, 100).at(-1);
  expect(lone).toMatchObject({ term, state: 'uncommitted', canBeLost: true, holders: [leader] });
  expect(stage.lab('explain entry').out).toContain(`is in the log of ${leader}, and can still be lost`);
  expect(lone?.changes).toEqual(['node worker1: labels changed']);
  stage.lab('wait leader');
  stage.lab('heal');
  // The connections were silent for under 25 s, so they recover within as long again (R-R232).
  stage.lab('wait 30s');
  // Another entry has taken its place.
  const [instead] = lab.log(leader, 100).filter(({ index }) => index === lone?.index);
  expect(instead).toMatchObject({ state: 'applied', holders: ['manager1', 'manager2', 'manager3'] });
  expect(instead?.term).toBeGreaterThan(term);
});

test('a manager holds an entry that is only in its snapshot', () => {
  const [, follower = ''] = lab.managers();
  stage.lab(`crash ${follower}`);
  stage.docker('swarm update --snapshot-interval 20');
  // This many entries are kept for slow followers (R-R20).
  for (let i = 0; i < 550; i++) stage.docker(`node update --label-add number=${i} worker1`);
  stage.lab(`restart ${follower}`);
  stage.lab('wait 20s');
  const [own] = lab.log(follower, 1_000);
  const [first] = lab.log(lab.leader() ?? '', 1_000);
  expect(own?.index).toBeGreaterThan(first?.index ?? 0);
  expect(first?.holders).toContain(follower);
});

test('an entry that a client saw succeed is committed, although the restarted managers have forgotten that', () => {
  stage.files.set('text', 'hi');
  stage.lab('crash manager3');
  expect(stage.docker('config create banner text').exitCode).toBe(0);
  for (const line of ['crash manager1 manager2', 'restart manager2 manager3', 'wait managers 2'])
    stage.lab(line);
  expect(lab.log('manager2', 1)).toMatchObject([{ state: 'uncommitted', canBeLost: false }]);
  expect(stage.lab('log manager2 -n 1').out).toMatch(/committed \(not known here\).*banner/);
  for (const subject of ['entry', 'banner'])
    expect(stage.lab(`explain ${subject}`).out).toMatch(/banner" is committed, but manager\d does not know/);
  expect(stage.lab('explain --lang zh banner').out).toContain('已提交，但');
});
