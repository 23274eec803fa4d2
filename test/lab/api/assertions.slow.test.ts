// Assertions and properties of scenarios, and the calls that used to pass without checking anything.

import { expect, test } from 'vitest';
import type { LabProperty } from '../../../src/lab/api/custom-property.ts';
import type { Lab } from '../../../src/lab/api/lab.ts';
import type { ImageScript } from '../../../src/lab/setup/image.ts';
import { failureOf, passes } from './play.ts';

const one = { managers: 1 };
const two = { managers: 1, workers: 1 };

function deploy(lab: Lab) {
  lab.service.create('web', { image: 'nginx', constraints: ['node.role==worker'], publish: ['80:80'] });
  lab.until('web responds');
}

test.each([
  [new Map([['zone', 'a']]), new Map([['zone', 'b']])],
  [{ in: [new Set([1])] }, { in: [new Set([2])] }],
  [new Map(), {}],
  [Number.NaN, null],
  [() => 1, undefined],
  [[undefined], [null]],
  [1n, 2n],
])('%o and %o differ', (found, expected) => {
  expect(failureOf(one, (lab) => lab.expectEqual('it', found, expected))).toMatch(/it: expected .*, found /);
});

test.each([
  [
    { a: 1, b: 2 },
    { b: 2, a: 1 },
  ],
  [new Set([1, 2]), new Set([2, 1])],
  [{ a: undefined }, {}],
  [0, -0],
])('%o and %o are equal', (found, expected) => {
  expect(passes(one, (lab) => lab.expectEqual('it', found, expected)).outcome.assertions).toBe(1);
});

test('unequal objects get a diff', () => {
  expect(failureOf(one, (lab) => lab.expectEqual('it', { a: 1, b: 2 }, { a: 1, b: 3 }))).toContain(
    '    "a": 1,\n-   "b": 3,\n+   "b": 2,',
  );
});

test.each<[keyof Lab, unknown[], string]>([
  ['expect', ['x', () => false], 'must be true or false, not a function'],
  ['expect', ['x', []], 'must be true or false, not an array'],
  ['expect', ['has quorum', undefined], 'must be true or false, not undefined'],
  ['expect', ['x', true, false], 'compare two with lab.expectEqual'],
  ['expect', [true], 'to compare two values, use lab.expectEqual'],
  ['expectEqual', ['manager1', undefined], 'takes a description'],
  ['until', ['x', async () => false], 'must be true or false'],
  ['until', ['x', true], 'must be a function'],
  ['property', ['has quorum', { within: '1s' }], 'takes one argument'],
  ['property', [{ name: 'x', when: 'always', holds: () => true, withn: '1s' }], 'did you mean within?'],
  ['partition', [['manager1']], 'at least two groups'],
  ['reboot', [['manager1']], 'must be a string, not an array'],
  ['repair', ['manager1'], 'clears all faults'],
  ['addMachine', ['new', { rol: 'worker' }], 'did you mean role?'],
  ['image', ['web', { pull: 'mising' }], 'did you mean missing?'],
  ['image', ['web', { exits: { after: '1s' } }], 'needs `code`'],
  ['drop', ['manager1', 'manager2', { type: 'hartbeat' }], 'did you mean heartbeat?'],
  ['loadWorld', ['nowhere'], 'there is no fork nowhere'],
])('lab.%s(...%j) is refused', (method, args, message) => {
  expect(failureOf(one, (lab) => Object(lab)[method](...args))).toContain(message);
});

test('misspelled states do not compile, and what releases accepted does', () => {
  passes(two, (lab) => {
    deploy(lab);
    // @ts-expect-error: not a state
    expect(lab.tasks('web').some(({ state }) => state === 'faild')).toBe(false);
    // @ts-expect-error: a misspelled keyword
    expect(() => lab.image('a', { pull: 'mising' })).toThrow();
    const script: ImageScript = { pull: String(3).concat('s') };
    lab.image('a', script);
    lab.image('a', { pull: 'EOF' });
    lab.image('a', { pull: 'missing' });
  });
});

test.each<string | LabProperty>([
  'web responds within 20s',
  { name: 'up', when: 'always', within: '20s', holds: (lab) => lab.containers('worker1').length === 1 },
])('the property %j is followed beyond the script and into other worlds, until it is ended', (property) => {
  const script = (meanwhile: (lab: Lab) => void) => (lab: Lab) => {
    deploy(lab);
    lab.fork('deployed');
    lab.property(property);
    lab.wait('5s');
    meanwhile(lab);
    lab.wait('5s');
    lab.crash('worker1');
  };
  expect(
    failureOf(
      two,
      script(() => {}),
    ),
  ).toContain('is violated');
  expect(
    failureOf(
      two,
      script((lab) => lab.loadWorld('deployed')),
    ),
  ).toContain('is violated');
  const name = typeof property === 'string' ? property : property.name;
  expect(
    passes(
      two,
      script((lab) => lab.endProperty(name)),
    ).outcome.assertions,
  ).toBe(1);
});

test('commands, queries and handles follow the world that is loaded', () => {
  passes(two, (lab) => {
    deploy(lab);
    const [volume, saved] = [lab.volume('worker1', 'data'), lab.save()];
    volume.write('key', 'value');
    lab.service.remove('web');
    lab.loadWorld(saved);
    expect([volume.read('key'), lab.service.ls().length, lab.running('web').length]).toEqual([
      undefined,
      1,
      1,
    ]);
  });
});

test('a command on a manager that is down names it and the remedy', () => {
  const after = (list: (lab: Lab) => void) => (lab: Lab) => {
    lab.crash('manager1');
    list(lab);
  };
  expect(
    failureOf(
      { managers: 3 },
      after((lab) => lab.node.ls()),
    ),
  ).toMatch(/manager1, which is down.*lab\.atLeader/);
  passes(
    { managers: 3 },
    after((lab) => expect(lab.atLeader().node.ls()).toHaveLength(3)),
  );
});

test('a service has a command and limits', () => {
  passes(one, (lab) => {
    lab.service.create('job', {
      image: 'alpine',
      command: ['sleep', '60'],
      limitMemory: '64m',
      limitCpus: 0.5,
    });
    lab.service.update('job', { command: ['sh', '-c', "echo 'a b'; sleep 60"] });
    expect(JSON.parse(lab.docker('service inspect job'))[0].Spec.TaskTemplate).toMatchObject({
      ContainerSpec: { Args: ['sh', '-c', "echo 'a b'; sleep 60"] },
      Resources: { Limits: { NanoCPUs: 500_000_000, MemoryBytes: 64 * 2 ** 20 } },
    });
  });
});
