import { expect, test } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/index.ts';
import { captured } from '../cli/captured.ts';
import { deployed, thrownBy } from './labs.ts';

const firstFrame = ({ stack = '' }: Error) => /^ {4}at .*/m.exec(stack)?.[0];
const unplaceable = { image: 'db', constraints: ['node.labels.disk==ssd'] };

test.each<[string, RegExp, (lab: CreatedLab) => unknown]>([
  [
    'a lower bound',
    /why .*update.* after .*--image web:2/,
    (lab) => {
      lab.invariant('three', () => lab.alive('web').length >= 3);
      lab.service.update('web', { image: 'web:2' });
      lab.wait('1m');
    },
  ],
  [
    'a race',
    /race extra-slot at .* of web /,
    (lab) => {
      lab.race('extra-slot', 'always');
      lab.image('web:2', { health: 'never' });
      lab.invariant('two', () => lab.alive('web').length >= 2);
      lab.service.update('web', { image: 'web:2' });
      lab.wait('1m');
    },
  ],
  [
    'an upper bound',
    /why .*start-first.* fault none/,
    (lab) => {
      lab.invariant('three', () => lab.alive('web').length <= 3);
      lab.service.update('web', { image: 'web:2', update: { order: 'start-first' } });
      lab.finish();
    },
  ],
  [
    'a property',
    /why .*worker1.* fault worker1 loses power at \S+ after/,
    (lab) => {
      lab.pause('worker2');
      lab.resume('worker2');
      lab.property('web.running >= 3 within 5s');
      lab.crash('worker1');
      lab.finish();
    },
  ],
  [
    'a wait',
    /why .*node.labels.disk==ssd.* fault/,
    (lab) => [lab.service.create('db', unplaceable), lab.untilConverged()],
  ],
  [
    'a wait for a condition',
    /why .*node.labels.disk==ssd.* fault/,
    (lab) => [lab.service.create('db', unplaceable), lab.node.ls(), lab.until('db.running = 1', '9s')],
  ],
  ['a wait for an update', /no update has started/, (lab) => lab.untilUpdate('web', 'completed', '1s')],
  ['next', /fault the registry is down/, (lab) => [lab.registry('down'), lab.next('leader', '1s')]],
  [
    'an assertion',
    /why .*worker1.* fault worker1 freezes/,
    (lab) => [lab.pause('worker1'), lab.expect('web.running = 3')],
  ],
])('the failure of %s has its cause, its seed and the calling line', (_, cause, fail) => {
  const error = thrownBy(() => fail(deployed({}, { seed: 7 })));
  expect(error.message.replace(/\s+/g, ' ')).toMatch(cause);
  expect(error.message).toMatch(/^.* \(seed 7\)\n/);
  expect(error.stack).toContain(error.message);
  expect(firstFrame(error)).toContain('errors.test.ts');
});

test('the trouble of a service that the wait does not read is not given as its reason', () => {
  const lab = deployed();
  lab.service.create('db', unplaceable);
  expect(thrownBy(() => lab.next('leader', '5s')).message).not.toContain('why');
  expect(thrownBy(() => lab.untilNode('worker1', 'down', '5s')).message).toMatch(/it is ready.*\n +state /);
});

test('without a cause, a report says where the containers run', () => {
  const lab = deployed();
  lab.invariant(
    'spread',
    () => new Set(lab.alive('web').map(({ node }) => node)).size === lab.alive('web').length,
  );
  lab.node.update('worker1', { availability: 'drain' });
  expect(() => lab.finish()).toThrow(/state +Containers of web: 2 on .*fault +worker1 is drained/s);
});

test('a manager that reboots is not reported as unable to start', () => {
  const lab = createLab({ managers: 3 });
  lab.invariant('led', () => lab.leader() !== undefined);
  expect(() => lab.reboot('manager1')).toThrow(/cannot vote: (?!.*unable).*manager1 is restarting/s);
});

test('a wrong call has the calling line, and no report', () => {
  const error = thrownBy(() => deployed().crash('worker9'));
  expect(error.message).not.toContain('\n');
  expect(firstFrame(error)).toContain('errors.test.ts');
});

test("a rejection keeps docker's message, and has the report as its cause", () => {
  const lab = deployed();
  const remove = () => lab.at('manager1').service.remove('db');
  const error = thrownBy(remove);
  expect(error.message).toBe(lab.rejection(remove));
  expect(String(error.cause)).toContain('(seed 1)');
  expect(firstFrame(error)).toContain('errors.test.ts');
  lab.crash('manager1');
  expect(remove).toThrow(/manager1, which is down.*atLeader/);
});

test("one lab's password is ordinary text in another lab", () => {
  deployed({ env: ['DB_PASSWORD=tr0ub4dor-and-3'] });
  expect(() => deployed().expect('tr0ub4dor-and-3', false)).toThrow('tr0ub4dor-and-3');
});

test('a report hides the passwords of commands', () => {
  const lab = deployed({ env: ['DB_PASSWORD=tr0ub4dor-and-3'] });
  const { stack } = thrownBy(() => lab.next('leader', '1s'));
  expect(stack).toContain('DB_PASSWORD');
  expect(stack).not.toContain('tr0ub4dor');
});

test.each<[string, (lab: CreatedLab) => unknown]>([
  ['an invariant', (lab) => lab.invariant('three', () => lab.alive('web').length === 3)],
  ['a property', (lab) => lab.property('web.running = 3')],
  ['a listener', (lab) => lab.on('fault', () => expect.unreachable())],
])('%s judges each branch by itself', (_, state) => {
  const lab = deployed();
  state(lab);
  lab.fork('start');
  for (const machine of ['worker1', 'worker2']) {
    expect(() => lab.crash(machine)).toThrow(`${machine} loses power`);
    lab.loadWorld('start');
  }
  lab.wait('5s');
  expect(lab.finish().passed).toBe(true);
});

test('a malformed property still fails the run after loadWorld', () => {
  const lab = deployed();
  expect(() => lab.property('web runs fine')).toThrow();
  expect(() => lab.loadWorld(lab.save())).toThrow('not tested');
});

test.each<[string, boolean, Parameters<CreatedLab['invariant']>[1]]>([
  [
    'lacks its return',
    true,
    (lab) => {
      lab.alive('web').every(({ slot }) => slot > 9);
    },
  ],
  [
    'finds nothing',
    true,
    (lab) =>
      lab
        .alive('web')
        .find(({ slot }) => slot === 3)
        ?.image.startsWith('web'),
  ],
  [
    'asserts',
    false,
    (lab) => {
      expect(lab.alive('web').length < 9).toBe(true);
    },
  ],
  [
    'returns only false',
    false,
    (lab) => {
      return lab.alive('web').length > 9 ? false : undefined;
    },
  ],
])('a check that %s has the caveat no-result: %s', (name, hasCaveat, check) => {
  const lab = deployed();
  lab.invariant(name, check);
  lab.service.scale('web', 0);
  expect(lab.finish().caveats?.some(({ id }) => id === 'no-result') ?? false).toBe(hasCaveat);
});

test('an async or numeric check does not compile', () => {
  // @ts-expect-error
  expect(() => deployed().invariant('it', async () => true)).toThrow('async');
  // @ts-expect-error
  expect(() => deployed().invariant('it', () => 1)).toThrow('number');
});

test('many labs print a similar caveat once, and each returns it', async () => {
  const { err } = await captured(async () => {
    for (const time of ['20s', '30s']) {
      const lab = deployed();
      lab.property({ name: 'late', when: 'always', holds: () => lab.alive('web').length === 4 });
      lab.wait(time);
      lab.service.scale('web', 4);
      expect(lab.finish().caveats).toHaveLength(1);
    }
    return 0;
  });
  expect(err.match(/"late" was false/g)).toHaveLength(1);
});

test('a long wait extends only the default time limit', () => {
  const [free, limited] = [createLab({ managers: 1 }), createLab({ managers: 1, limits: { time: '24h' } })];
  for (const lab of [free, limited]) lab.crash('manager1');
  free.wait('24h');
  expect(() => limited.wait('24h')).toThrow('limits.time');
  expect(() => free.next('leader', '25h')).toThrow('limits.time');
  expect(() => free.wait<string>('30d')).toThrow('720h');
});

test('`say` is a callback of `forEach`, and rejects a text in place of its options', () => {
  const said: string[] = [];
  const lab = createLab({ managers: 1, onLine: ({ kind, text }) => kind === 'say' && said.push(text) });
  ['array'].forEach(lab.say, lab);
  new Set(['set']).forEach(lab.say, lab);
  expect(said).toEqual(['array', 'set']);
  expect(() => lab.say('text', '文本')).toThrow('say');
});
