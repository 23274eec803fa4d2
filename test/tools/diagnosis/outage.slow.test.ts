// A report says how long the whole outage lasts, what takes most of that time, and how many other seeds fail.

import { inspect } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { plans } from '../../../src/testing.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';

const inProcess = inProcessWith('odds');
const { assertScenario, holds, tolerance } = libraryWith('odds');

const small = 'lab cluster --managers 1 --workers 2';
const onWorkers = 'docker service create -q --name web --constraint node.role==worker';
const pinned = [
  small,
  'lab image store:1 --healthy-after 70s',
  'docker service create -q --name db --constraint node.hostname==worker1 store:1',
];

async function report(script: readonly string[], ...args: string[]) {
  const { out, err } = await inProcess([...args, 'a.sh'], folderWith({ 'a.sh': script.join('\n') }));
  return unwrapped(out + err);
}

const run = (script: readonly string[], property: string, faults: string) =>
  report(script, 'run', '--property', property, '--faults', faults);
const search = ['--seeds', '1', '--processes', '1', '--fault-kinds', 'crash', '--concurrent', '1'];

describe('the outage', () => {
  test('waits for the machine of a pinned service, although the limit ends during its health check', async () => {
    const text = await run(pinned, 'db.running >= 1 within 2m', 'crash worker1 for 55s');
    expect(text).toContain('db.1 waits for a node, because worker1 is off.');
    expect(text).toMatch(/outage 2m\d+s; without a repair, it lasts until worker1 is back/);
  });

  test('is a limit with which the same run passes, while a second less fails', async () => {
    const script = [small, `${onWorkers} --replicas 2 --restart-delay 40s nginx`];
    const within = (limit: number) => run(script, `web.running >= 2 within ${limit}s`, 'crash worker1');
    const text = await within(5);
    const seconds = Number(/outage (\d+)s, and it needs no repair/.exec(text)?.[1]);
    expect(text).toContain('40s web.2 waits for its restart delay (--restart-delay 40s)');
    expect([await within(seconds - 1), await within(seconds)].map((each) => each.includes('FAILED'))).toEqual(
      [true, false],
    );
  });

  test('goes on with the script, and does not claim to need no repair', async () => {
    const script = [...pinned, 'lab crash worker1 worker2; sleep 300; lab restart worker1'];
    const text = await run(script, 'db.running >= 1 within 1m', 'none');
    expect(text).toMatch(/outage 6m\d+s \d+s the managers wait/);
  });

  test('also counts from the fault, if the returning machine runs its old task for a second', async () => {
    const script = [
      small,
      `${onWorkers.replace('-q', '-d')} --replicas 2 --restart-delay 2m nginx`,
      "lab wait 'web.running >= 2'",
    ];
    const text = await run(script, 'web.running >= 2 within 90s', 'crash worker1 for 30s');
    expect(text).toMatch(/outage 1m4\ds; it would have lasted 2m1\ds if the fault had not ended/);
  });

  test('names the wait that the end of the fault has cut short', async () => {
    const script = [
      small,
      'docker swarm update --dispatcher-heartbeat 1m',
      `${onWorkers} --replicas 2 nginx`,
    ];
    const text = await run([...script, 'sleep 60'], 'web.running >= 2 within 10s', 'crash worker1 for 20s');
    expect(text).toMatch(
      /If the fault does not end, for \w+ the managers wait .*\(--dispatcher-heartbeat 1m\)/,
    );
  });

  test('needs no repair if a load balancer with rare checks will drop the lost machine', async () => {
    const script = [
      small,
      `${onWorkers} --mode global -p mode=host,published=8080,target=80 nginx`,
      'lab balancer lb worker1:8080 worker2:8080 --health-interval 30s --retries none',
    ];
    const text = await run(script, 'web responds via lb within 20s', 'crash worker1 at 5s for 3m');
    expect(text).toMatch(/outage 1m[\d.]+s \(\d+ of \d+ requests failed\), and it needs no repair/);
    expect(text).toContain('the external load balancer uses a lost machine');
  });

  test('is not called endless while a program starts, which changes nothing in the swarm', async () => {
    const script = [
      small,
      'lab image app:1 --listens-after 50s',
      'docker node update --availability drain worker2',
    ];
    const text = await run(
      [...script, `${onWorkers} -p 80:80 app:1`, 'sleep 60'],
      'web responds within 1m',
      'crash worker1',
    );
    expect(text).toMatch(/until worker1 is back, and then (5\d|1m\d+)s more/);
  });

  test('lasts until a load balancer has noticed a lost machine', async () => {
    const balancer = 'lab balancer lb worker1:80 worker2:80 --health-interval 30s --fall 5 --retries none';
    const script = [small, balancer, `${onWorkers} --replicas 2 -p 80:80 nginx`, 'sleep 65'];
    const text = await run(script, 'web.success >= 95% over 30s within 10s', 'crash worker1');
    expect(text).toMatch(
      /the external load balancer uses a lost machine.*outage [23]m\d+s, and it needs no repair/,
    );
  });

  test('does not wait for a node that the script has drained', async () => {
    const script = [small, 'docker node update --availability drain worker2', `${onWorkers} nginx`];
    expect(await run(script, 'web.running >= 1 within 1m', 'crash worker1')).toContain(
      'until worker1 is back',
    );
  });

  test.each([
    ['--start 70s', 'crash worker1', '1m10s the container of web.1 starts'],
    ['--pull 2m', 'crash worker1', 'web.1 waits for the pull of app:1'],
    ['--stop ignores', 'drain worker1', 'web.1 waits for its old task to stop (--stop-grace-period 50s)'],
  ])('names the step of a start that takes the time: %s', async (image, faults, cause) => {
    const script = [
      small,
      `lab image app:1 ${image}`,
      'docker node update --availability pause worker2',
      `${onWorkers} -p 80:80 --stop-grace-period 50s app:1`,
      'docker node update --availability active worker2',
    ];
    expect(await run(script, 'web responds within 30s', faults)).toContain(cause);
  });

  test('does not end if the restart policy forbids it', async () => {
    const script = [small, `${onWorkers} --replicas 2 --restart-condition none nginx`];
    const text = await run(script, 'web.running >= 2 within 5s', 'crash worker1');
    expect(text).toContain('the restart policy (none) does not replace');
    expect(text).toContain('outage it does not end, even if the faults are repaired');
  });

  test('of a crash loop is not called endless', async () => {
    const script = [small, 'lab image app:2 --exit 1 --after 1s', `${onWorkers} app:1`];
    const text = await run(
      [...script, 'docker service update -d --image app:2 web'],
      'web.running >= 1 within 20s',
      'none',
    );
    expect(text).toMatch(/keeps failing.*outage over 3m\d+s, and not over by then/);
  });

  test('behind a silent manager ends after a quarter of an hour', async () => {
    const script = [
      'lab cluster --managers 3 --workers 0',
      'lab race silent-manager always',
      'docker service create -q --name web --constraint node.hostname==manager2 nginx',
    ];
    const text = await run(script, 'web.running >= 1 within 2m', 'crash manager1; kill web at 2s');
    expect(text).toMatch(/manager2 has stopped reporting.*outage 1[56]m\d*s?, and it needs no repair/);
  });

  test('names the election that a returning follower forces', async () => {
    const script = ['lab cluster --managers 3 --workers 0'];
    const text = await run(script, 'has quorum within 3s', 'partition manager3 for 1m');
    expect(text).toMatch(/manager3 starts an election \w+( times)? without winning.*without pre-vote/);
  });

  test('names the election that delays the replacement of a task on the leader', async () => {
    const script = [
      'lab cluster --managers 3 --workers 0',
      'docker service create -q --name web --replicas 3 nginx',
    ];
    const text = await run(script, 'web.running >= 3 within 30s', 'crash manager1');
    expect(text).toMatch(/manager1 is off.* \d+s the managers elect a leader.* why manager[23] /);
  });
});

describe('the placement', () => {
  const zones = ['a', 'a', 'b', 'b'].map((zone, i) => `--label worker${i + 1}:zone=${zone}`).join(' ');
  const lateWorkers = (late: string, flags: string) => [
    `lab cluster --managers 1 --workers 4 ${zones}`,
    `for node in ${late}; do docker node update --availability pause $node; done`,
    `${onWorkers} --replicas 2 ${flags} nginx`,
    `for node in ${late}; do docker node update --availability active $node; done`,
  ];
  const property = 'web.running >= 1 within 5s';

  test.each([
    [
      'worker3 worker4',
      '',
      'worker1,worker2',
      'in zone=a: Swarm ignores zones without --placement-pref spread=node.labels.zone',
    ],
    [
      'worker3 worker4',
      '--placement-pref spread=node.labels.zone',
      'worker1,worker2',
      'in zone=a: Swarm does not move',
    ],
    ['worker2 worker3 worker4', '', 'worker1', 'on worker1: Swarm does not move'],
  ])('is named if %s came late (%s)', async (late, flags, lost, text) => {
    expect(await run(lateWorkers(late, flags), property, `crash ${lost}`)).toContain(
      `All its replicas ran ${text}`,
    );
  });

  test('is not named if an even spread would have lost as much', async () => {
    const text = await run(lateWorkers('worker2 worker4', ''), property, 'crash worker1,worker3');
    expect(text).toContain('FAILED');
    expect(text).not.toMatch(/replicas ran/);
  });

  test('is part of `lab explain`, during the outage and after it', async () => {
    const explain = [
      'lab crash worker1 worker2',
      'sleep 5',
      'lab explain web',
      'sleep 60',
      'lab explain web',
    ];
    const text = await report([...lateWorkers('worker3 worker4', ''), ...explain], 'run');
    expect(text.match(/All its replicas ran in zone=a/g)).toHaveLength(2);
  });
});

describe('the odds', () => {
  const create = `${onWorkers} nginx`;
  const script = [small, create];
  const property = 'web.running >= 1 within 5s';
  const certain =
    /outage [12]\ds, and it needs no repair .* odds 10 of 10 reruns with other timing fail this way when the fault hits a worker while it runs 1 task of web/;

  test('stop after ten failures, and follow the service', async () => {
    expect(await report(script, 'campaign', '--property', property, '--verbose', ...search)).toMatch(certain);
  });

  test('do not count a run that is stopped at its limit of events', inFullRun, async () => {
    const folder = folderWith({
      'a.ts': `export default { title: 'a', cluster: { managers: 1, workers: 2 }, script(lab) {
        if (lab.seed === '2') lab.wait('24h');
        lab.docker('${create}');
      } };`,
    });
    const { out } = await inProcess(
      ['campaign', 'a.ts', '--property', property, '--verbose', ...search],
      folder,
    );
    expect(unwrapped(out)).toMatch(certain);
  });

  test('are in the reports of tolerance and holds', async () => {
    const flags = ['--seeds', '1', '--processes', '1', '--up-to', '1', '--spare', 'manager1', '--verbose'];
    expect(await report(script, 'tolerance', '--property', property, ...flags)).toMatch(certain);
    vi.stubEnv('SWARMLAB_VERBOSE', '1');
    onTestFinished(() => void vi.unstubAllEnvs());
    const test = holds(property).assert(
      plans({ managers: [1], workers: [2], setup: [create], faults: { kinds: ['crash'], concurrent: 1 } }),
      { numRuns: 1, seed: 1 },
    );
    expect(unwrapped(String(await test.catch(inspect)))).toMatch(
      /outage [12]\ds, and it needs no repair .* odds 10 of 10/,
    );
  });

  test('are left out by assertScenario, which gives the outage', async () => {
    const test = assertScenario((lab) => void lab.docker(create), {
      properties: [property],
      faults: 'crash workers',
    });
    expect(unwrapped(String(await test.catch(inspect)))).toMatch(
      /outage until worker1.* back, and then \d+s more why/,
    );
  });

  test('call a failure rare that needs a forced race', inFullRun, async () => {
    const update = [
      small,
      'lab image --missing app:2',
      'docker service create -q --name web --replicas 4 app:1',
      'docker service update -d --image app:2 web',
      'sleep 60',
    ];
    const text = await report(update, 'campaign', '--property', 'web.running >= 3', ...search);
    const [, failed] = /race .* odds (?:rare: )?(\d+) of 20 reruns/.exec(text) ?? [];
    expect(Number(failed)).toBeLessThan(10);
    expect(text.includes('rare:')).toBe(Number(failed) <= 2);
  });

  test('are in JSON, with the outage', async () => {
    const folder = folderWith({ 'a.sh': script.join('\n'), 'pinned.sh': pinned.join('\n') });
    const { out } = await inProcess(
      ['campaign', 'a.sh', '--json', '--property', property, ...search],
      folder,
    );
    expect(JSON.parse(out.trim().split('\n').at(-1) ?? '').counterexamples).toMatchObject([
      { property, outage: { isOver: true, needsNoRepair: true }, odds: { failed: 10, seeds: 10 } },
    ]);
    const { properties } = await tolerance(`${folder}/pinned.sh`, {
      seeds: [1],
      upTo: 1,
      spare: ['manager1'],
      properties: ['db.running >= 1 within 2m'],
    });
    expect(properties[0]?.counterexamples).toMatchObject([
      { outage: { isOver: false, repair: { machines: ['worker1'] } }, odds: { failed: 10, seeds: 10 } },
    ]);
  });
});
