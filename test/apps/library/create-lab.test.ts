import assert from 'node:assert/strict';
import { describe, expect, test } from 'vitest';
import { createLab, type Lab, type LabEvent, runScenario } from '../../../src/index.ts';
import { eventKinds } from '../../../src/lab/observe/events/lab-event.ts';
import { captured } from '../cli/captured.ts';

const cluster = { managers: 3, workers: 2 };

function deploy(lab: Lab) {
  lab.service.create('web', { image: 'web:1', replicas: 3 });
  lab.untilConverged();
}

function deployed(managers = 1) {
  const lab = createLab({ managers, workers: 2 });
  deploy(lab);
  return lab;
}

async function caveatsOf(lab: ReturnType<typeof createLab>) {
  let ids: string[] = [];
  const { err } = await captured(async () => {
    ids = lab.finish().caveats?.map(({ id }) => id) ?? [];
    return 0;
  });
  return { ids, printed: err.replace(/\s+/g, ' ') };
}

describe('createLab', () => {
  test('gives the outcome of the same scenario, also with listeners', () => {
    const script = (lab: Lab) => {
      deploy(lab);
      lab.property('web.running >= 1');
      lab.service.update('web', { image: 'web:2' });
      lab.crash('manager1');
    };
    const lab = createLab({ ...cluster, seed: 7 });
    const events: LabEvent[] = [];
    for (const kind of eventKinds) lab.on(kind, (event) => events.push(event));
    script(lab);
    expect(lab.finish()).toEqual(runScenario({ title: '', cluster, script }, { seed: 7 }));
    expect(new Set(events.map(({ kind }) => kind))).toEqual(new Set(eventKinds));
    const withoutMaps = events.filter(({ kind }) => kind !== 'node');
    expect(JSON.parse(JSON.stringify(withoutMaps))).toEqual(withoutMaps);
  });

  test('rejects a misspelt option', () => {
    expect(() => createLab(JSON.parse('{"manager":3}'))).toThrow(/createLab.*manager.*managers/);
  });

  test.each([
    ['eventually web.running = 4 within 10s', 'violated'],
    ['wbe.running >= 1', 'not tested'],
  ])('finish throws for %s', (property, verdict) => {
    const lab = deployed();
    lab.property(property);
    expect(() => lab.finish()).toThrow(verdict);
  });

  test('a finished lab can only be read', () => {
    const lab = deployed();
    expect(lab.finish()).toEqual(lab.finish());
    expect(lab.alive('web')).toHaveLength(3);
    expect(() => lab.crash('worker1')).toThrow('the lab has finished');
  });
});

describe('events', () => {
  test('successive calls of next return the events that a listener gets', () => {
    const lab = createLab({ managers: 1 });
    lab.service.create('web', { image: 'nginx', replicas: 3 });
    const heard: LabEvent[] = [];
    const unsubscribe = lab.on('task', (event) => heard.push(event));
    const returned = Array.from({ length: 9 }, () => lab.next('task'));
    unsubscribe();
    lab.untilConverged();
    expect(returned).toEqual(heard);
    expect(() => lab.next('leader', '10s')).toThrow(/10s.*the next leader event/);
  });

  test('listeners stay after loadWorld, and get no earlier event again', () => {
    const lab = deployed();
    lab.fork('start');
    const machines: unknown[] = [];
    lab.on('fault', (event) => machines.push(event.machines));
    lab.on('task', ({ task }) => machines.push(task.node));
    lab.loadWorld('start');
    lab.crash('worker1');
    lab.wait('1s');
    expect(machines).toEqual([['worker1']]);
  });

  test.each<[string, (lab: Lab) => unknown]>([
    ['only read', (lab) => lab.crash('worker2')],
    ['only read', (lab) => lab.wait('1s')],
    ['read-only', (lab) => lab.service.scale('web', 1)],
    ['async', async () => {}],
    ['is violated: expected 1 to be 2', () => expect(1).toBe(2)],
  ])('a listener fails the run with "%s"', (message, listener) => {
    const lab = deployed();
    lab.on('fault', () => listener(lab));
    expect(() => lab.crash('worker1')).toThrow(message);
    expect(() => lab.finish()).toThrow(message);
  });

  test('an invariant sees what a listener has recorded of the same event', () => {
    const lab = createLab({ managers: 3 });
    let known = lab.leader();
    lab.invariant('the leader is known', () => [known, undefined].includes(lab.leader()));
    lab.on('leader', ({ name }) => {
      known = name;
    });
    lab.crash('manager1');
    expect(lab.next('leader').name).toBe(known);
    lab.finish();
  });
});

describe('an invariant', () => {
  test('has no allowance for a start', () => {
    const lab = createLab({ managers: 1 });
    lab.service.create('web', { image: 'nginx' });
    expect(() => lab.invariant('up', () => lab.alive('web').length > 0)).toThrow('"up" is violated');
  });

  test.each<[string, (lab: Lab) => void]>([
    ['returned false', (lab) => lab.alive('web').length === 3],
    ['expected 2 to be 3', (lab) => expect(lab.alive('web').length).toBe(3)],
    ['2 !== 3', (lab) => assert.equal(lab.alive('web').length, 3)],
    ['expected 3, found 2', (lab) => lab.expectEqual('tasks', lab.alive('web').length, 3)],
    ['but 2 of web run', (lab) => lab.expect('web.running = 3')],
  ])('is violated at once with "%s"', (message, check) => {
    const lab = deployed();
    lab.invariant('three', check);
    lab.wait('5s');
    expect(() => lab.crash('worker1')).toThrow(new RegExp(`is violated.*${message}`, 's'));
    expect(() => lab.finish()).toThrow(message);
  });

  test.each<[string, (lab: Lab) => void]>([
    ['there is no service wbe', (lab) => lab.alive('wbe').length < 9],
    ['an array', (lab) => lab.alive('web')],
    ['TypeError', () => JSON.parse('null').name],
    ['only read', (lab) => lab.crash('worker1')],
  ])('is not tested with "%s"', (message, check) => {
    const lab = deployed();
    expect(() => [lab.invariant('it', check), lab.finish()]).toThrow(new RegExp(`not tested.*${message}`));
  });

  test('waits for its service to exist, and then applies', () => {
    const lab = createLab(cluster);
    lab.invariant('at most two', () => lab.alive('web').length <= 2);
    expect(() => deploy(lab)).toThrow('is violated');
  });

  test('has a caveat for the time without a manager', async () => {
    const lab = deployed();
    lab.invariant('three nodes', () => lab.nodes().length === 3);
    lab.crash('manager1');
    expect((await caveatsOf(lab)).ids).toContain('unreadable-condition');
  });
});

describe('always', () => {
  test.each(['web.running <= 2', 'web.running < 3 within 5s'])('%s has no allowance for a start', (bound) => {
    const lab = deployed();
    expect(() => [lab.property(bound), lab.wait('10s'), lab.service.scale('web', 1), lab.finish()]).toThrow(
      'violated',
    );
  });

  test('has a caveat if it was false after its services had converged', async () => {
    const lab = deployed();
    lab.property({ name: 'four run', when: 'always', holds: () => lab.alive('web').length === 4 });
    lab.wait('20s');
    lab.service.scale('web', 4);
    expect((await caveatsOf(lab)).printed).toMatch(/"four run" was false for 2\ds.*lab\.invariant/);
  });

  test('has no caveat for the start of a service that is created later', async () => {
    const lab = createLab(cluster);
    lab.property({ name: 'busy', when: 'always', holds: () => lab.containers('worker1').length > 0 });
    lab.wait('10s');
    lab.service.create('web', { image: 'nginx', mode: 'global' });
    expect((await caveatsOf(lab)).ids).toEqual([]);
  });
});

describe('queries', () => {
  test('committed entries, configs and secrets are readable while every manager is off', () => {
    const lab = createLab({ managers: 3 });
    lab.secret.create('key', 'x');
    lab.config.create('motd', 'Good day');
    lab.crash(...lab.managers());
    expect([lab.secrets(), lab.configs(), lab.configContent('motd')]).toEqual([
      ['key'],
      ['motd'],
      'Good day',
    ]);
    expect(lab.log('manager1', 1)).toMatchObject([
      { canBeLost: false, changes: [expect.stringContaining('motd')] },
    ]);
  });

  test('a config that only a cut-off leader has is not committed', () => {
    const lab = createLab({ managers: 3 });
    lab.isolate('manager1');
    lab.rejection(() => lab.config.create('motd', 'x'));
    expect([
      lab.log('manager1').some(({ changes }) => changes.join().includes('motd')),
      lab.configs(),
    ]).toEqual([true, []]);
  });

  test('the labels of nodes are a Map, and survive JSON', () => {
    const [node] = createLab({ managers: 1, nodes: { manager1: { labels: { zone: 'a' } } } }).nodes();
    expect([node?.labels, JSON.parse(JSON.stringify(node)).labels]).toEqual([
      new Map([['zone', 'a']]),
      { zone: 'a' },
    ]);
  });
});

test.each([
  ['web:v1', ['unused-image']],
  ['web', ['unused-image']],
  ['web:1', []],
  ['database:1', []],
])('describing %s and running web:1 gives the caveats %j', async (image, ids) => {
  const lab = createLab({ managers: 1 });
  lab.image(image, { pull: '1s' });
  deploy(lab);
  expect((await caveatsOf(lab)).ids).toEqual(ids);
});
