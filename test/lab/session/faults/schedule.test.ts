// Fault schedules: their text forms, and their injection beside a workload.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../../src/lab/api/scenario.ts';
import { fromSchedule } from '../../../../src/lab/session/faults/injector.ts';
import { parseSchedule, scheduleLines, scheduleText } from '../../../../src/lab/session/faults/schedule.ts';
import { lasts } from '../../../../src/simulation/faults/inject.ts';
import { faultKinds } from '../../../../src/simulation/faults/kinds.ts';
import { hour, second } from '../../../../src/simulation/model/duration.ts';
import { checkTest } from '../../../../src/tools/run/check-test.ts';
import { runScenario } from '../../../../src/tools/run/scenario.ts';
import { scenarioWorkload } from '../../../../src/tools/run/scenario-workload.ts';
import type { Workload } from '../../../../src/tools/run/workload.ts';
import { inBothTiers } from '../../../support/tiers.ts';
import { script } from '../../../tools/campaign/harness.ts';

const parse = (text: string) => parseSchedule('--faults', text);

test('every schedule is read back from its text', inBothTiers, () => {
  const time = fc.nat(2 * hour);
  const fault = fc
    .record(
      {
        kind: fc.constantFrom(...faultKinds),
        targets: fc.subarray(['m1', 'w.2', 'zone=a'], { minLength: 1 }),
        start: time,
        duration: time,
      },
      { requiredKeys: ['kind', 'targets', 'start'] },
    )
    .map(({ duration, ...rest }) =>
      duration === undefined || !lasts(rest.kind) ? rest : { ...rest, duration },
    )
    .map((each) => (each.kind === 'kill' ? { ...each, service: 'web' } : each))
    .map((each) => (each.kind === 'registry' ? { ...each, targets: ['registry'] } : each));
  const leaders = fc.tuple(fc.record({ manager: fc.constant('m1'), start: time }));
  const schedules = fc.record(
    { faults: fc.array(fault), leaders, until: time },
    { requiredKeys: ['faults'] },
  );
  fc.assert(
    fc.property(schedules, (schedule) => void expect(parse(scheduleText(schedule))).toEqual(schedule)),
  );
});

test.each([
  ['', 'is empty'],
  ['crahs worker1', 'did you mean crash?'],
  ['crash', '"crash" is not a fault: write it like'],
  ['crash worker1 after 3s', 'is not a fault'],
  ['crash worker1 at soon', 'invalid duration'],
  ['crash worker1 for -3s', 'a time must be from 0s to 12h'],
  ['restart worker1 for 3s', 'a restart is over at once'],
])('%j is rejected', (text, message) => {
  expect(() => parse(text)).toThrow(message);
});

test('the lines have the time between the steps', () => {
  const schedule = parse('crash a at 3s for 8s;\n pause b , c at 5.5s for 1m; wait until 2m');
  const lines = ['sleep 3', 'lab crash a', 'sleep 2.5', 'lab pause b c', 'sleep 5.5', 'lab restart a'];
  expect(scheduleLines(schedule, ['a', 'b', 'c'])).toEqual([
    ...lines,
    'sleep 54.5',
    'lab resume b c',
    'sleep 54.5',
  ]);
});

async function run(workload: Workload, schedule: string, ...properties: string[]) {
  let out = '';
  const checked = await checkTest(
    { workload, seed: '1', properties, faults: fromSchedule(parse(schedule)) },
    { out: (text) => (out += text) },
  );
  return { ...checked, out, injected: scheduleText(checked.run.session.faults.schedule) };
}

const small = 'lab cluster --managers 1 --workers 2 --label worker1:zone=a --label worker2:zone=a';
const web = 'docker service create -q --name web --constraint node.hostname==worker1 nginx >/dev/null';

describe('a script', () => {
  const look = 'sleep 10; ssh worker1 true 2>/dev/null && echo on || echo off';

  test('gets its faults when it ends, or from `lab faults begin`', async () => {
    const after = await run(script(`${small}\n${look}`), 'crash worker1 at 5s for 30s');
    const during = await run(
      script(`${small}\nlab faults begin\n${look}; sleep 60; ${look}`),
      'crash worker1 at 5s for 30s',
    );
    expect([after.out, after.faults.total, during.out]).toEqual(['on\n', 1, 'off\non\n']);
  });

  test('runs as it would with the lines of the schedule', async () => {
    const schedule =
      'crash worker1 at 2s for 40s; partition worker2 at 10s for 5s; cut manager1 at 12s for 20s';
    const lines = scheduleLines(parse(schedule), ['manager1', 'worker1', 'worker2']);
    const scheduled = await run(script(`${small}\n${web}`), schedule, 'eventually web.running = 1');
    const typed = await run(script([small, web, ...lines].join('\n')), 'none', 'eventually web.running = 1');
    expect(scheduled).toMatchObject({ broken: undefined, digest: typed.digest });
  });

  test('that fails because of a fault is reported with its line', async () => {
    const text = `set -e\n${small}\ntrap 'true' EXIT\nlab faults begin\nsleep 2\ndocker node ls\necho done`;
    expect((await run(script(text), 'crash leader for 1m')).broken).toMatchObject({
      property: 'the workload succeeds',
      location: 'test.sh: line 6',
      found: expect.stringMatching(
        /^test.sh: line 6 fails because of a fault: docker node ls: Cannot connect to the Docker daemon/,
      ),
    });
  });

  test('is reported with the line that called ssh', async () => {
    const text = `${small}\nlab faults begin\nsleep 2\nssh manager1 docker service create -q --name web --network none nginx`;
    expect((await run(script(text), 'clock worker1 for 1m')).broken?.location).toBe('test.sh: line 4');
  });

  test('may remove its service at the end while a fault still lasts, but not lose it before', async () => {
    const text = (time: number) => `${small}\n${web}\nlab faults begin\nsleep ${time}\ndocker service rm web`;
    expect((await run(script(text(3)), 'crash worker2 for 1m', 'web.running >= 1')).broken).toBeUndefined();
    expect((await run(script(text(3)), 'crash worker1 for 1m', 'web.running >= 1')).broken?.verdict).toBe(
      'violated',
    );
  });
});

test('targets may be labels, roles and the leader, and a fault without a duration lasts', async () => {
  const { injected, broken } = await run(
    script(`${small}\n${web}`),
    'clock leader for 1s; crash zone=a at 2s',
    'web.running >= 1 within 10m',
  );
  expect([injected, broken?.verdict]).toEqual([
    'clock manager1 at 0s for 1s; crash worker1,worker2 at 2s',
    'violated',
  ]);
});

test.each([
  ['crash worker9', 'the target "worker9" selects no machine'],
  ['crash worker1 for 9s; pause worker1 at 1s for 1s', '"pause worker1 at 1s for 1s" changed nothing'],
])('%s does not pass', async (schedule, found) => {
  expect((await run(script(small), schedule)).broken).toMatchObject({
    verdict: 'not tested',
    found: expect.stringContaining(found),
  });
});

describe('a scenario', () => {
  const scenario: Scenario = {
    title: 'scales',
    cluster: { managers: 1, workers: 1 },
    script(lab) {
      lab.service.create('web', { image: 'nginx', constraints: ['node.role==worker'] });
      lab.untilConverged('web');
      lab.faults.begin();
      lab.wait('5s');
      lab.untilLeader();
      lab.wait('1m');
      lab.expectEqual('the tasks of web', lab.running('web').length, 1);
    },
  };
  const workload = scenarioWorkload(scenario, {
    locate: (stack) => (stack === undefined ? 'a.ts' : 'a.ts:9'),
  });

  test('without faults has the digest of a plain run', async () => {
    expect((await run(workload, 'none')).digest).toBe(runScenario(scenario, { seed: '1' }).digest);
  });

  test('waits for a leader that a repair brings back', async () => {
    expect((await run(workload, 'crash manager1 for 20s')).broken).toBeUndefined();
  });

  test('has its assertions checked', async () => {
    expect((await run(workload, 'crash worker1 for 5m')).broken?.found).toMatch(
      /^a.ts:9 fails because of a fault: .*expected 1, found 0/,
    );
  });

  test('stops at a violation', async () => {
    const { broken, time } = await run(workload, 'crash worker1 at 1s for 5m', 'web.running >= 1 within 10s');
    expect([broken?.property, time < 40 * second]).toEqual(['web.running >= 1 within 10s', true]);
  });
});
