// Like a crash or a cut, a closed port 2377 is reported as the cause of an outage, both for the manager and
// for the agents connected to it.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { explained, linkOf } from './harness.ts';

const closing = /^The firewall of manager1 closes 2377\/tcp: an injected fault\.$/;

test("a worker is down because its manager's port is closed", () => {
  const { line, chain, since, youCan } = explained(
    { managers: 1, workers: 2 },
    (lab) => {
      lab.closePort('manager1', '2377');
      lab.untilNode('worker1', 'down');
    },
    'worker1',
  );
  const link = linkOf({ chain, subject: '', line }, closing);
  expect(link.root).toBe('fault');
  expect(since).toEqual({ at: link.at, what: 'the port closure' });
  expect(youCan).toBe('Open 2377/tcp again on manager1.');
});

test("the worker's tasks are replaced for the same reason", () => {
  const explanation = explained(
    { managers: 1, workers: 1 },
    (lab) => {
      lab.service.create('web', { image: 'nginx:1.27', constraints: ['node.role==worker'] });
      lab.untilConverged();
      lab.closePort('manager1', '2377/tcp');
      lab.untilNode('worker1', 'down');
      lab.wait('10s');
    },
    'web.1',
  );
  expect(linkOf(explanation, closing).root).toBe('fault');
});

const others: readonly (readonly [what: string, script: (lab: Lab) => void, since: string])[] = [
  ['its own port', (lab) => lab.closePort('worker1', '2377'), 'the crash'],
  ['another port of the manager', (lab) => lab.closePort('manager1', '7946'), 'the crash'],
  ['2377/udp', (lab) => lab.closePort('manager1', '2377/udp'), 'the crash'],
  [
    'a port that was opened again',
    (lab) => {
      lab.closePort('manager1', '2377');
      lab.openPort('manager1', '2377');
    },
    'the crash',
  ],
  ['a port that stays closed', (lab) => lab.closePort('manager1', '2377'), 'the port closure'],
];

test.each(others)('a worker crashed, followed by %s', (_, script, since) => {
  const explanation = explained(
    { managers: 1, workers: 1 },
    (lab) => {
      lab.crash('worker1');
      script(lab);
      lab.untilNode('worker1', 'down');
    },
    'worker1',
  );
  expect(explanation.since?.what).toBe(since);
});

test('a leader with a closed port loses leadership and is marked down', () => {
  const script = (lab: Lab) => {
    lab.closePort('manager1', '2377');
    lab.until('another leader', () => !['manager1', undefined].includes(lab.leader()), '2m');
    lab.untilNode('manager1', 'down');
  };
  const election = explained({ managers: 3 }, script, 'election');
  expect(linkOf(election, closing).root).toBe('fault');
  expect(election.since?.what).toBe('the port closure');
  const node = explained({ managers: 3 }, script, 'manager1');
  expect(node.line).toMatch(/^manager1 has been cut off for .* down since /);
  expect(node.since?.what).toBe('the port closure');
});

test('reopening the port brings a higher term and causes an election', () => {
  const { line, chain, since } = explained(
    { managers: 3 },
    (lab) => {
      lab.closePort('manager3', '2377');
      lab.wait('1m');
      lab.openPort('manager3', '2377');
      lab.until('the leader to step down', () => lab.leader() === undefined, '30s');
      lab.untilLeader('5m');
    },
    'election',
  );
  expect(line).toMatch(/^manager1 leaves term 2 for term \d+;/);
  expect(since?.what).toBe('the port opening');
  const sentences = chain.map(({ sentence }) => sentence);
  expect(sentences).toContain('The firewall of manager3 closes 2377/tcp: an injected fault.');
  expect(sentences).toContain('The firewall of manager3 opens 2377/tcp.');
});

test('no leader: a manager with a closed port does not count as reachable', () => {
  const explanation = explained(
    { managers: 3 },
    (lab) => {
      lab.closePort('manager1', '2377');
      lab.closePort('manager2', '2377');
      lab.wait('1m');
    },
    'leader',
  );
  expect(explanation.line).toBe('There is no leader: 1 of 3 managers is reachable; a quorum needs 2.');
  expect(explanation.chain[0]?.sentence).toBe('manager1 and manager2 become unreachable: 2 injected faults.');
});
