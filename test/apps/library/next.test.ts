import { expect, test } from 'vitest';
import { createLab, type Lab, type LabEvent } from '../../../src/index.ts';
import { EventStream } from '../../../src/lab/api/event-stream.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { deployed } from './labs.ts';

test.each<[string, (lab: Lab) => unknown]>([
  ['a command', (lab) => lab.node.update('worker1', { addLabels: { warm: 'yes' } })],
  ['a command on the leader', (lab) => lab.atLeader().node.ls()],
  ['a request', (lab) => lab.request('worker1:80')],
  ['a blocking command and another', (lab) => [lab.docker('service scale web=4'), lab.node.ls()]],
])('next loses no event while its caller runs %s', (_, act) => {
  const lab = createLab({ managers: 1, workers: 2 });
  const [heard, returned]: [LabEvent[], LabEvent[]] = [[], []];
  lab.on('task', (event) => heard.push(event));
  lab.service.create('web', { image: 'nginx', replicas: 3, publish: ['80:80'] });
  expect(() => {
    for (;;) {
      returned.push(lab.next('task', '10s'));
      if (returned.length < 12) act(lab);
    }
  }).toThrow('timed out');
  expect(returned).toEqual(heard);
});

test('the first next returns the events of the commands and faults before it', () => {
  const lab = deployed();
  lab.node.update('worker1', { availability: 'drain' });
  lab.crash('worker2');
  expect([lab.next('node').node.availability, lab.next('fault').machines]).toEqual(['drain', ['worker2']]);
});

test('the first next skips a blocking command that another step has followed', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.docker('service create --name web --replicas 3 nginx');
  lab.crash('worker1');
  expect(lab.next().kind).toBe('fault');
});

test.each<[string, (lab: Lab) => unknown]>([
  ['wait', (lab) => lab.wait('0s')],
  ['until', (lab) => lab.until('web.running = 3')],
  ['untilConverged', (lab) => lab.untilConverged()],
  ['loadWorld', (lab) => lab.loadWorld(lab.save())],
])('%s drops the unread events', (_, skip) => {
  const lab = deployed();
  lab.crash('worker1');
  skip(lab);
  expect(() => lab.next('fault', '1s')).toThrow('timed out');
});

test('only a caller that asks for change events gets them', () => {
  const lab = deployed();
  lab.crash('manager1');
  expect(lab.next('change')).toMatchObject({ view: 'leader', change: 'removed', name: 'manager1' });
  expect(() => lab.next(undefined, '1s')).toThrow('timed out');
});

test('unread events are bounded, and their loss is an error', () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  const events = new EventStream(session, 3);
  const act = () => events.whileActing(() => session.swarm.fault({ kind: 'heal' }));
  events.take('fault');
  for (let i = 0; i < 20; i++) act();
  expect(() => events.take('fault')).toThrow('more than 3 were unread');
  act();
  expect([1, 2, 3, 4].flatMap(() => events.take('fault') ?? []).length).toBeLessThanOrEqual(3);
});

test.each([
  ['daemonRestart', true],
  ['reboot', undefined],
] as const)('the events of %s have engineOnly: %s', (method, engineOnly) => {
  const lab = deployed();
  lab[method]('worker1');
  const events = [lab.next('fault'), lab.next('fault')];
  expect(events.map((event) => [event.fault, event.engineOnly])).toEqual([
    ['stop', engineOnly],
    ['restart', engineOnly],
  ]);
});
