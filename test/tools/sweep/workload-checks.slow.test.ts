// What a workload checks by itself, and the moments of its updates: found with one seed, or named by a caveat.

import { type Lab, plans } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import type { PlanOptions } from '../../../src/apps/testing/plan-options.ts';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { commandsOnScripts } from './commands.ts';

const commands = commandsOnScripts();
const cluster = { managers: 1, workers: 2 };
const small = 'lab cluster --managers 1 --workers 2';
const create = (flags: string) => `docker service create -q --name web -p 80:80 ${flags} nginx`;
const pinned = create('--constraint node.hostname==worker1');
const onWorkers = '--constraint node.role==worker';

/** `failed`, or the IDs of the caveats. Without random faults, so that only the obligations can find a flaw. */
async function answerOf(options: PlanOptions, ...properties: string[]): Promise<'failed' | string[]> {
  const predicate = holds(...properties);
  const withoutRounds = plans({ cluster, ...options }).map((plan) => ({
    ...plan,
    faults: { options: options.faults ?? {}, rounds: [] },
  }));
  await predicate.assert(withoutRounds, { seed: 1, numRuns: 1, reporter: () => {} }).catch(() => {});
  return predicate.verdict === 'violated' ? 'failed' : predicate.caveats.map(({ id }) => id);
}

function setupOf(line: string, steps: (lab: Lab) => void): (lab: Lab) => void {
  return (lab) => {
    lab.docker(line);
    steps(lab);
  };
}

describe('a check after `lab faults begin`', () => {
  const campaign = (...lines: string[]) =>
    commands.campaign([small, ...lines], {
      seeds: ['any'],
      faultKinds: ['crash'],
      bail: true,
      verbose: false,
    });

  test.each(
    tierItems([
      'sleep 400; lab expect web responds; sleep 400',
      'sleep 400; curl -sf -m 2 http://manager1/',
      'set -e; sleep 400; curl -sf -m 2 http://manager1/; sleep 100',
    ]),
  )('has a machine lost at its moment: %s', inBothTiers, async (check) => {
    const { code, text } = await campaign(pinned, 'lab faults begin', check);
    expect([code, text]).toEqual([1, expect.stringContaining('crash worker1')]);
  });

  test('passes if the service survives that', async () => {
    const lines = [create(`--mode global ${onWorkers}`), 'lab faults begin; sleep 100'];
    const { code, text } = await campaign(...lines, "lab expect 'web.running >= 1'");
    expect([code, text]).toEqual([0, expect.not.stringContaining('assertion')]);
  });

  test('has a caveat if no fault has hit its service', async () => {
    const script = setupOf(pinned, (lab) => {
      lab.faults.begin();
      lab.wait('2m');
      lab.expect('web.running = 1');
    });
    const run = (faults: string) =>
      assertScenario({ title: 't', cluster, script }, { faults, failOn: 'caveat' });
    await expect(run('crash worker2 for 1m')).rejects.toThrow('no fault hit a machine of web');
    await run('crash worker1 for 1m');
    expect(
      await answerOf({ setup: script, faults: { spare: ['worker1'] } }, 'eventually all converged'),
    ).toContain('not-exposed');
    const scenario = { title: 't', cluster, script };
    const { files } = await tolerance(scenario, { seeds: ['1'], upTo: 1, spare: ['manager1', 'worker1'] });
    expect(files[0]?.caveats).toContainEqual(expect.objectContaining({ id: 'not-exposed', subject: 'web' }));
  });
});

describe('an assertion before the faults', () => {
  const lines = [small, create(onWorkers), 'lab expect web responds'];
  const isNamed = async (more: readonly string[], flags = {}) =>
    (await commands.campaign([...lines, ...more], { seeds: ['any'], json: true, ...flags })).out.includes(
      '"id":"unchecked-fault"',
    );

  test(
    'is a caveat, unless a property is about the same thing or it is marked as setup',
    inFullRun,
    async () => {
      expect(await isNamed([])).toBe(true);
      expect(await isNamed(["lab property 'eventually converged web'"])).toBe(true);
      expect(await isNamed(["lab property 'eventually web responds'"])).toBe(false);
      expect(await isNamed(['lab faults begin'])).toBe(false);
    },
  );

  test('is a caveat of a search', async () => {
    const { out } = await commands.search(lines, { json: true, spare: ['managers'] });
    expect(out).toContain('unchecked-fault');
  });
});

test.each([
  ['pause', 'failed'],
  ['continue', expect.any(Array)],
])(
  'a new container is killed while an update with the failure action %s monitors it',
  async (action, answer) => {
    const flags = `--replicas 2 ${onWorkers} --update-failure-action ${action} --update-delay 10s`;
    const setup = setupOf(create(flags), (lab) => lab.service.update('web', { image: 'nginx:2' }));
    expect(await answerOf({ setup, faults: { kinds: ['kill'] } }, 'eventually image web nginx:2')).toEqual(
      answer,
    );
  },
);

describe('a machine that differs in a way that the scheduler does not see', () => {
  const four = { managers: 1, workers: 4 };
  const elsewhere =
    (differ: (lab: Lab) => void, flags = '') =>
    (lab: Lab) => {
      differ(lab);
      lab.node.update('worker4', { availability: 'pause' });
      lab.docker(create(`${onWorkers} ${flags}`));
      lab.node.update('worker4', { availability: 'active' });
    };
  const slowStart = (lab: Lab) => lab.image('nginx', { start: '3m' }, { on: 'worker4' });
  const runs = 'web.running >= 1 within 1m';

  test('gets a task', inFullRun, async () => {
    expect(await answerOf({ cluster: four, setup: elsewhere(slowStart) }, runs)).toBe('failed');
    const harmless = (lab: Lab) => lab.image('nginx', { start: '3s' }, { on: 'worker4' });
    expect(await answerOf({ cluster: four, setup: elsewhere(harmless) }, runs)).toEqual([]);
  });

  test('gets one although the scheduler prefers any other machine', inFullRun, async () => {
    const busy = (lab: Lab) => {
      lab.docker(
        'docker service create -q --name other --replicas 2 --constraint node.hostname==worker4 redis',
      );
      slowStart(lab);
    };
    const options = { cluster: { managers: 3, workers: 4 }, setup: elsewhere(busy) };
    expect(await answerOf({ ...options, faults: { kinds: ['crash'] } }, runs)).toBe('failed');
  });

  test.each<[string, (lab: Lab) => void, string]>([
    ['an image', slowStart, ''],
    ['a firewall', (lab) => lab.closePort('worker4', '4789/udp'), ''],
    [
      'a directory',
      (lab) => {
        for (const machine of ['worker1', 'worker2', 'worker3'])
          lab.volume(machine, '/srv/www').write('a', 'b');
      },
      '--mount type=bind,src=/srv/www,dst=/www,ro',
    ],
  ])('in %s is a caveat if no fault moves a task', async (_, differ, flags) => {
    const options = { cluster: four, setup: elsewhere(differ, flags), faults: { kinds: ['clock'] } } as const;
    expect(await answerOf(options, runs)).toContain('never-moved');
  });
});

test('a query at the end of a scenario stands for an assertion of the test runner', async () => {
  const run = (last: (lab: Lab) => void) => {
    const script = setupOf(pinned, (lab) => {
      lab.wait('30s');
      last(lab);
    });
    return assertScenario(
      { title: 't', cluster, script },
      { properties: ['eventually converged web'], faults: 'crash worker1 at 10s for 1m', failOn: 'caveat' },
    );
  };
  await expect(run((lab) => expect(lab.alive('web')).toHaveLength(1))).rejects.toThrow('unchecked-fault');
  await run((lab) => lab.service.scale('web', lab.alive('web').length + 1));
});

test('the obligations of `holds` try each kind of fault that was asked for', async () => {
  const setup = setupOf(create(`--mode global ${onWorkers}`), () => {});
  const predicate = holds('web.running >= 1 within 1m');
  const faults = { options: { kinds: ['crash', 'pause', 'kill'] }, rounds: [] } as const;
  await predicate.assert(
    plans({ cluster, setup }).map((plan) => ({ ...plan, faults })),
    { seed: 1, numRuns: 1 },
  );
  expect(Object.keys(predicate.faults.byKind).sort()).toEqual(['container', 'crash', 'pause']);
});

test.each([
  ['sleep 2; docker service ls | grep -q 1/1', true],
  ['sleep 60; docker service ps web | grep -q Running', true],
  ['sleep 60; ! docker service ps -f desired-state=running web | grep -q "Running .*Running"', false],
  ['until docker service ps -f desired-state=running web | grep -q Pending; do sleep 20; done', false],
  ['sleep 60; docker node ps worker1 | grep -q Running', true],
  ['docker service ls', false],
])('after a crash, `%s` rests on stale records: %s', async (check, isStale) => {
  const { code, out } = await commands.run([small, pinned, 'lab crash worker1', check], { json: true });
  expect([code, out.includes('stale-records')]).toEqual([0, isStale]);
});

test('convergence has a caveat if one failure pauses an update', async () => {
  const flags = `--replicas 2 ${onWorkers} --update-delay 10s`;
  const setup = setupOf(create(flags), (lab) => lab.service.update('web', { image: 'nginx:2' }));
  expect(
    await answerOf({ setup, faults: { kinds: ['crash', 'kill'] } }, 'eventually converged web'),
  ).toContain('paused-update');
});
