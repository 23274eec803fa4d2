// A pass needs evidence: what each front end says when it has none.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { plans } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { toleranceMergeCommand } from '../../../src/apps/cli/tolerance.ts';
import { captured } from '../../apps/cli/captured.ts';
import { holds } from '../../support/brief-library.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inFullRun } from '../../support/tiers.ts';
import { commandsOnScripts } from './commands.ts';

const { write, run, campaign, search } = commandsOnScripts();

const small = 'lab cluster --managers 1 --workers 2';
const db = 'docker service create -q --name db --constraint node.hostname==worker1 nginx';
const web = 'docker service create -q --name web --replicas 2 -p 80:80 --constraint node.role==worker nginx';
const crashes = { faultKinds: ['crash'], rounds: 1 };
const saying = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });

describe('exposure', () => {
  test(
    'a property that no fault could expose is not tested, also beside one that held',
    inFullRun,
    async () => {
      const flags = { property: ['has quorum', 'web.running >= 1 within 2m'] };
      expect(await campaign(['lab cluster --managers 2 --workers 2', web], flags)).toMatchObject(
        saying(
          1,
          /1 of 2 properties not tested.*has quorum: not tested: no fault hit a machine that it depends on/s,
        ),
      );
    },
  );

  test('one that the chosen targets cannot touch stays held, and the gap is named', async () => {
    const flags = { ...crashes, property: ['db.running >= 1'], targets: ['worker2'] };
    expect(await campaign([small, db], flags)).toMatchObject(
      saying(
        0,
        /held in \d+ runs; a fault hit its machines in none.*the chosen targets run none of its tasks/s,
      ),
    );
  });

  test('a fault that lasts exposes a service that comes later', async () => {
    const lines = [small, 'lab faults begin', 'sleep 20', db.replace('-q', '-d'), 'sleep 100'];
    const flags = { faults: 'crash worker1 for 40s', property: ['db.running >= 1 within 10s'] };
    expect(await run(lines, flags)).toMatchObject(saying(1, /is violated: it was never true/));
  });

  test('a property that a run has not judged gets no good word', async () => {
    const property = ['db.running >= 1 within 10s', 'eventually db.running = 5'];
    const flags = {
      ...crashes,
      seeds: ['1'],
      property,
      targets: ['worker1'],
      faultDuration: '20s',
      rounds: 1,
    };
    expect((await campaign([small, db], flags)).out).toContain(
      'db.running = 5: not judged in 2 runs; a fault hit its machines in 2\n',
    );
  });

  test('the loss of the quorum is no gap below its violation', async () => {
    const flags = {
      ...crashes,
      seeds: ['1'],
      property: ['has quorum within 1s'],
      targets: ['leader'],
      faultDuration: '5s',
    };
    const { out } = await campaign(['lab cluster --managers 3 --workers 0'], flags);
    expect([/violated at/.test(out), /the loss of a majority/.test(out)]).toEqual([true, false]);
  });
});

test.each([
  ['db.running >= 1 within 1m', 'worker1', 1],
  ['never db.running < 1 within 1m', 'worker1', 1],
  ['db.running >= 1', 'worker2', 0],
])('%s, for a service that is starting when %s crashes, exits with %i', async (property, machine, code) => {
  const lines = [small, db.replace('-q', '-d --health-cmd true --health-interval 10s')];
  expect(
    (await run(lines, { property: [property], faults: `crash ${machine} for 5m`, quiet: true })).code,
  ).toBe(code);
});

describe('holds()', () => {
  const few = { seed: 1, numRuns: 2 };
  const swarms = (setup: string[], faults = {}) => plans({ managers: [1], workers: [2], setup, faults });

  test('rejects if no fault took effect', async () => {
    const predicate = holds('db.running >= 1');
    const faults = { kinds: ['torn-write'], targets: ['worker1'] };
    await expect(predicate.assert(swarms([db, 'sleep 30'], faults), few)).rejects.toThrow(
      'no fault was injected',
    );
    expect(predicate.verdict).toBe('not tested');
  });

  test('rejects if no fault came while a property applied', async () => {
    const ended = swarms([db, 'lab property --end all'], { kinds: ['crash'] });
    await expect(holds('db.running >= 1').assert(ended, few)).rejects.toThrow(
      'no fault came while it applied',
    );
  });

  test('has the default property of a campaign', async () => {
    const never = swarms(['docker service create -d --name db --constraint node.labels.a==b nginx'], {
      duration: '1s',
    });
    await expect(holds().assert(never, { ...few, endOnFailure: true })).rejects.toMatchObject({
      cause: { message: expect.stringMatching(/^all converged: violated/) },
    });
  });
});

describe('the workload', () => {
  const once = { ...crashes, seeds: ['1'], targets: ['worker1'], faultDuration: '2m' };

  test.each([
    [
      'set -e; f() {\nname=$(ssh worker1 hostname 2>/dev/null)\n}; f',
      /line 4 fails because of a fault: ssh worker1 hostname: ssh: connect/,
    ],
    [
      'die() { exit 1; }\ndocker --context worker1 ps >/dev/null 2>&1 || die',
      /line 4 fails because of a fault: docker --context worker1 ps: \w+/,
    ],
    [
      'true\ntest "$(docker node ls | grep -c Down)" = 0',
      /line 4 fails because of a fault: test "\$\(docker/,
    ],
  ])('%j is reported with the command that failed', async (text, report) => {
    const { text: printed } = await run([small, 'lab faults begin; sleep 30', text], {
      faults: 'crash worker1',
    });
    expect(printed).toMatch(new RegExp(report.source.replace(' fails because of a fault', '')));
  });

  test('that carries on after a failed command gets a seed and a replay command', async () => {
    const lines = [small, 'lab faults begin; sleep 30', 'docker --context worker1 ps', 'true'];
    expect((await campaign(lines, once)).out).toMatch(
      /a\.sh: line 3 \(seed 1\): swarmlab run .* --faults 'crash worker1/,
    );
  });

  const waits = [
    'set -e',
    small,
    db,
    "lab property 'never db.running > 1'",
    'lab faults begin',
    'sleep 30',
    'docker node ls',
    "lab wait --timeout 1m 'db.running = 1'",
  ];

  test("counts against --require, and the script's own machine is named apart", async () => {
    expect(await search(waits, { require: 1, momentSeeds: 0 })).toMatchObject(
      saying(
        1,
        /manager1 \(the script's own machine; --spare manager1 leaves it out\).*breaks with 1: worker1\n/s,
      ),
    );
    const spared = await search(waits, { momentSeeds: 0, spare: ['manager1', 'worker1'] });
    expect(spared).toMatchObject(saying(0, /assertions succeed +tolerates any 1 machine/));
    const { out } = await campaign(waits, { ...once, targets: ['manager1'] });
    expect(out).toMatch(
      /own machine was unreachable \(--spare manager1 leaves it out\):\n.*line [78] \(seed 1\)/,
    );
  });

  test('so does `lab load --max-failed`', async () => {
    const lines = [
      small,
      web,
      'lab faults begin',
      'lab load --for 20s --rate 2 --max-failed 0 manager1:80 &',
      'wait',
    ];
    expect(await search(lines, { require: 1, spare: ['manager1'] })).toMatchObject(
      saying(1, /requests failed/),
    );
  });
});

test.each([
  [
    'drain',
    'docker node update --availability drain worker1',
    "docker node inspect -f '{{.Spec.Availability}}' worker1",
    'drain',
  ],
  [
    'drain',
    'docker node update --label-add a=b worker1',
    "docker node inspect -f '{{.Spec.Availability}}' worker1",
    'active',
  ],
  ['crash', 'lab restart worker1; sleep 5; ssh worker1 poweroff', 'ssh worker1 echo on || echo off', 'off'],
  ['isolate', 'lab partition worker1 manager1', 'docker node inspect -f {{.Status.State}} worker1', 'down'],
  ['isolate', 'true', 'docker node inspect -f {{.Status.State}} worker1', 'ready'],
])('after the repair of a %s, `%s` stays as the workload left it', async (kind, change, query, answer) => {
  const lines = [small, 'lab faults begin; sleep 5', change, 'sleep 120', query];
  expect((await run(lines, { faults: `${kind} worker1 for 1m` })).out).toMatch(
    new RegExp(`^${answer}$`, 'm'),
  );
});

test.each([
  ['lab crash worker1', 0],
  ['lab wipe worker1', 1],
  ['lab crash worker1; sleep 60; lab restart worker1', 0],
  ['docker service scale db=0', 0],
])('after `%s`, `keeps its data` exits with %i', async (line, code) => {
  const lines = [
    small,
    db.replace('nginx', '--mount src=data,dst=/data nginx'),
    "lab property 'db keeps its data'",
    line,
  ];
  expect((await run(lines, { quiet: true })).code).toBe(code);
});

describe('requests', () => {
  test('do not depend on what the managers believe, and say what they assume', async () => {
    const lines = [
      small,
      web,
      "lab property 'web responds within 1m'",
      'sleep 20',
      'lab isolate manager1',
      'sleep 150',
    ];
    expect(await run(lines, { verbose: true })).toMatchObject(saying(0, /assumes an ideal load balancer/));
  });

  test('go through a load balancer, and see its failures beside another client', async () => {
    const lines = [
      small,
      web,
      'lab balancer lb worker1:80 worker2:80',
      "lab property 'web.success = 100%'",
      'sleep 10',
    ];
    const reboot = [
      'lab load --for 60s lb:80 &',
      'docker node update --availability drain worker1',
      'sleep 20',
      'ssh worker1 reboot',
      'wait',
    ];
    expect(await run([...lines, ...reboot], { quiet: true })).toMatchObject(
      saying(1, /"web.success = 100%" is violated/),
    );
  });

  test.each([
    ['--network n', 0],
    ['', 1],
  ])('come from a service with %j', async (network, code) => {
    const services = [
      `${db.replace('nginx', '--network n nginx')}`,
      `docker service create -q --name api ${network} nginx`,
    ];
    expect(
      (
        await run([
          small,
          'docker network create -d overlay n',
          ...services,
          "lab expect 'db:80 responds from api'",
        ])
      ).code,
    ).toBe(code);
  });

  test('an isolation is judged by them', async () => {
    const lines = ['lab cluster --managers 1 --workers 1', db.replace('nginx', '-p 80:80 nginx')];
    expect((await search(lines, { fault: 'cut' })).out).toMatch(
      /property +db responds within 2m\n +fails with +worker1\n/,
    );
  });
});

test('an image may be named without its tag, and --json keeps the explanation', async () => {
  expect(await run([small, web, 'lab expect image web nginx'], { json: true, explain: 'web' })).toMatchObject(
    saying(0, /\{"explanation":.*web runs 2 of 2/),
  );
  expect((await run([small, web, 'lab expect image web nginx:1'])).code).toBe(1);
});

test('the shards of a search may stand in one file', async () => {
  const shard = async (number: number) =>
    (await search([small], { shard: { number, of: 2 }, json: true })).out;
  const file = write('both.json', (await shard(1)) + (await shard(2)));
  const { code, out } = await captured(() => toleranceMergeCommand([file], { json: true, ...withSteps() }));
  const whole = JSON.parse((await search([small], { json: true })).out);
  expect([code, JSON.parse(out)]).toEqual([0, whole]);
});

test('SIGTERM to the process group lets the seeds in progress finish', inFullRun, async () => {
  needs('posix');
  const args = [
    cli,
    'campaign',
    write('group.sh', small),
    '--seeds',
    '1..9999',
    '--processes',
    '2',
    '--json',
  ];
  const child = spawn(process.execPath, args, { detached: true });
  child.stdout.once('data', () => process.kill(-Number(child.pid), 'SIGTERM')).resume();
  const [chunks] = await Promise.all([child.stderr.toArray(), once(child, 'close')]);
  expect(chunks.join('')).toMatch(/^interrupted by SIGTERM after \d+ of \d+ runs/m);
});
