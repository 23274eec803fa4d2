// The methods of the lab object and the `lab` commands are two faces of the same operations.

import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { ScenarioFailure } from '../../../src/lab/base/failure.ts';
import { labCommands } from '../../../src/lab/commands/lab.ts';
import { Records } from '../../../src/lab/operations/record.ts';
import { readingsOf } from '../../../src/tools/run/measuring.ts';
import { caseCount, inFullRun } from '../../support/tiers.ts';
import { CommandHarness } from '../commands/harness.ts';

const withoutMethod = new Map([
  ['cluster', 'a scenario has the field `cluster`'],
  ['outages', '`lab.measure` returns a live measurement, which has them'],
  ['verdicts', 'a scenario always has an end, which gives the verdicts'],
]);

const otherNames = new Map([
  ['balancer', 'loadBalancer'],
  ['load', 'traffic'],
  ['node add', 'addMachine'],
  ['node remove', 'removeMachine'],
]);

test('every command has a method', () => {
  const lab = new Lab(new CommandHarness(1, 0).session);
  const names = labCommands.flatMap(
    ({ name, commands }) => commands?.map((each) => `${name} ${each.name}`) ?? name,
  );
  const methodOf = (name: string) =>
    (otherNames.get(name) ?? name.replace(/-(.)/g, (_, letter) => letter.toUpperCase()))
      .split(' ')
      .reduce((object, key) => Reflect.get(object ?? {}, key), lab);
  expect(names.filter((name) => methodOf(name) === undefined)).toEqual([...withoutMethod.keys()]);
});

type Step = readonly [line: string, call: (lab: Lab) => unknown];

const machine = fc.constantFrom('manager1', 'manager2', 'manager3', 'worker1', 'worker2', 'extra');
const machines = fc.uniqueArray(machine, { minLength: 1, maxLength: 2 });

const values = fc.record({
  a: machine,
  b: machine,
  some: machines,
  others: machines,
  time: fc.constantFrom('5ms', '2s', '25s'),
  port: fc.constantFrom('2377', '4789/udp', '70000', 'http'),
  role: fc.constantFrom('worker', 'manager', 'none'),
  state: fc.constantFrom('up', 'down'),
  image: fc.constantFrom('nginx', 'Not/valid:'),
  condition: fc.constantFrom(
    'web.running = 3',
    'web responds',
    'has quorum',
    'leader manager2',
    'wbe responds',
    'has qourum',
  ),
});

const allSteps = values.map(
  ({ a, b, some, others, time, port, role, state, image, condition }): readonly Step[] => [
    ...(['crash', 'restart', 'pause', 'resume', 'wipe', 'isolate', 'reboot', 'timeout'] as const).map(
      (name): Step => [`${name} ${some.join(' ')}`, (lab) => lab[name](...some)],
    ),
    ...(['partition', 'cut', 'heal'] as const).map(
      (name): Step => [`${name} ${some} ${others}`, (lab) => lab[name](some, others)],
    ),
    [`restart --boot ${time} ${a}`, (lab) => lab.boot(time, a)],
    [`daemon-restart ${a}`, (lab) => lab.daemonRestart(a)],
    [`leave-vxlan ${a} ingress`, (lab) => lab.leaveVxlan(a, 'ingress')],
    [`kill web ${a}`, (lab) => lab.kill('web', a)],
    ['heal', (lab) => lab.heal()],
    ['race extra-slot always', (lab) => lab.race('extra-slot', 'always')],
    ['slow-joins', (lab) => lab.slowJoins()],
    ['repair', (lab) => lab.repair()],
    [`link ${some} ${others} --latency ${time}`, (lab) => lab.link(some, others, { latency: time })],
    [`link ${a} ${b}`, (lab) => lab.link([a], [b], {})],
    [`close-port ${a} ${port}`, (lab) => lab.closePort(a, port)],
    [`open-port ${a} ${port}`, (lab) => lab.openPort(a, port)],
    [`clock ${a} --percent 150 --offset ${time}`, (lab) => lab.clock(a, { percent: 150, offset: time })],
    [`change-address ${a} 192.168.99.200`, (lab) => lab.changeAddress(a, '192.168.99.200')],
    [`slow-disk ${a} --latency ${time}`, (lab) => lab.slowDisk(a, time)],
    [`tear-write ${a} --timeout ${time}`, (lab) => lab.tearWrite(a, time)],
    [`registry ${state}`, (lab) => lab.registry(state)],
    [`image ${image} --on ${a} --start ${time}`, (lab) => lab.image(image, { start: time }, { on: a })],
    [`balancer front ${a}:${port}`, (lab) => lab.loadBalancer('front', { backends: [`${a}:${port}`] })],
    [`node add ${a} --role ${role}`, (lab) => lab.addMachine(a, { role })],
    [`node remove ${a}`, (lab) => lab.removeMachine(a)],
    [`lead ${a}`, (lab) => lab.lead(a)],
    [`step --timeout ${time}`, (lab) => lab.step(time)],
    [`drop ${a} ${b} --type heartbeat --skip 1`, (lab) => lab.drop(a, b, { type: 'heartbeat', skip: 1 })],
    [`delay ${a} ${b} --by ${time}`, (lab) => lab.delay(a, b, { by: time })],
    [`wait '${condition}' --timeout ${time}`, (lab) => lab.until(condition, time)],
    [`expect '${condition}'`, (lab) => lab.expect(condition)],
    [`expect --not '${condition}'`, (lab) => lab.expectNot(condition)],
    [`property --persistent '${condition}'`, (lab) => lab.property(condition)],
    [`measure '${condition}'`, (lab) => lab.measure(condition)],
    ['record drift -0.5', (lab) => lab.record('drift', -0.5)],
    ['record drift 1e999', (lab) => lab.record('drift', Number.POSITIVE_INFINITY)],
    ["record '' 1", (lab) => lab.record('', 1)],
    ['property --end all', (lab) => lab.endProperty('all')],
    ['faults outlast', (lab) => lab.faults.outlast()],
    ['fork start', (lab) => lab.fork('start')],
    ['load-world start', (lab) => lab.loadWorld('start')],
  ],
);

const anyStep = allSteps.chain((steps) => fc.noBias(fc.constantFrom(...steps)));

function started() {
  const harness = new CommandHarness();
  harness.docker('service create --name web --replicas 3 -p 80:80 nginx');
  harness.lab('fork start');
  return harness;
}

function refusalOf(call: () => unknown) {
  try {
    call();
    return '';
  } catch (error) {
    if (error instanceof ScenarioFailure) return error.message;
    throw error;
  }
}

const stateOf = ({ digest, session }: CommandHarness) => ({
  digest,
  now: session.swarm.world.now,
  held: session.heldCount,
  results: session.properties.results,
  failures: session.properties.failures,
  measurements: readingsOf(session),
  records: session.feature(Records).byName,
});

test('methods and commands have the same effects and the same refusals', inFullRun, () => {
  const counts = { done: 0, refused: 0 };
  const property = fc.property(fc.array(anyStep, { maxLength: 40, size: 'max' }), (steps) => {
    const [byCommands, byMethods] = [started(), started()];
    const lab = new Lab(byMethods.session);
    for (const [line, call] of steps) {
      const { err } = byCommands.lab(line);
      // Methods skip a target on which they have no effect, as the next tests show.
      if (/^lab (?:restart: \w+ is frozen|(?:resume|pause): \w+ is off)|no link to itself/.test(err))
        continue;
      expect(
        refusalOf(() => call(lab)),
        line,
      ).toBe(err.replace(/^lab [a-z -]+: /, '').trim());
      expect(stateOf(byMethods), line).toEqual(stateOf(byCommands));
      counts[err === '' ? 'done' : 'refused'] += 1;
    }
  });
  fc.assert(property, { numRuns: caseCount(150) });
  expect(Math.min(counts.done, counts.refused)).toBeGreaterThan(50);
});

test('a scenario can undo its faults by restarting and resuming every machine', () => {
  const lab = new Lab(new CommandHarness().session);
  for (const repairs of [
    ['restart', 'resume'],
    ['resume', 'restart'],
  ] as const) {
    lab.crash('worker1');
    lab.pause('worker2');
    for (const repair of repairs) lab[repair]('worker1', 'worker2');
    expect(lab.status().machines.filter(({ power }) => power !== 'on')).toEqual([]);
  }
});

test('a scenario can pick its targets at random', () => {
  const { session } = new CommandHarness();
  const lab = new Lab(session);
  lab.crash('worker1');
  lab.pause('worker1', 'worker2');
  expect(
    lab
      .status()
      .machines.map(({ power }) => power)
      .slice(-2),
  ).toEqual(['off', 'frozen']);
  const inputs = session.swarm.world.journal.length;
  const say = vi.spyOn(session, 'addStoryLine');
  lab.partition([], ['manager1', 'manager2']);
  lab.cut(['manager1'], []);
  lab.link(['manager1'], ['manager1'], { latency: '1s' });
  expect(session.swarm.world.journal).toHaveLength(inputs);
  expect(say.mock.calls.map(([, , text]) => text)).toEqual(
    Array(3).fill(expect.stringContaining('no link is affected')),
  );
});
