// The cause and the remedy that a default report names, through each front end.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Lab, toleranceText } from '../../../src/testing.ts';
import { shortReplay } from '../../../src/tools/report/repeat.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { commandsOnScripts } from '../sweep/commands.ts';
import { unwrapped } from './unwrapped.ts';

const { tolerance } = libraryWith('fix');

const { run, campaign, search, write } = commandsOnScripts('fix');
const small = 'lab cluster --managers 1 --workers 2';
const create = (flags: string) => `docker service create -q --name web ${flags} nginx`;
const pinned = '--constraint node.hostname==worker1';
const onWorkers = '--constraint node.role==worker';

describe('a command that fails under a fault', () => {
  const script = (...lines: readonly string[]) => [
    small,
    create(pinned),
    "lab property 'eventually web.running = 1 within 1m'",
    'docker node update --availability drain worker1',
    'lab faults begin; sleep 2',
    'docker node ls',
    ...lines,
  ];
  const activate = 'docker node update --availability active worker1';
  const faults = 'crash manager1 at 1s for 10s';

  test.each([activate, `${activate} 2>/dev/null || true`])('is the cause: %s', async (line) => {
    const text = unwrapped((await run(script(line, 'docker service ls; true'), { faults })).text);
    expect(text).toContain('web runs 0 of 1 tasks: web.1 waits for a node, because worker1 is drained.');
    expect(text).toMatch(
      new RegExp(`cause \\S+ line 7: this command failed .*?: ${activate} .* advice Check`),
    );
  });

  test('is not the cause if the run fails without it', async () => {
    const { text } = await run(script('true'), { faults });
    expect(text).not.toMatch(/^ +cause /m);
    expect(text).toMatch(/^ +fix +Let web run on other machines/m);
  });

  test('is not the cause if the violation needs the fault itself', async () => {
    const flags = { faults: `${faults}; crash worker1 at 1s`, repair: false };
    const { text } = await run(script(`until ${activate}; do sleep 5; done`), flags);
    expect(text).toContain('because worker1 is off');
    expect(text).not.toMatch(/^ +cause /m);
  });

  test('leads the report of a campaign, which fits a screen and has one command', async () => {
    const flags = { seeds: ['1'], targets: ['manager1'], faultKinds: ['crash'], verbose: false };
    const { out } = await campaign(script(`${activate}; true`), flags);
    expect(out).toMatch(/cause +\S+ line 7: .*\nFAILED .*: 1 of 1 seed, 1 cause/s);
    expect(out.split('\n').length).toBeLessThanOrEqual(24);
    expect(out.match(/swarmlab (?:run|play)/g)).toHaveLength(1);
  });
});

test.each([
  // The machine is back just before the limit, so the task is no longer pending at the violation.
  [
    pinned,
    'web.running >= 1 within 1m',
    'crash worker1 for 59.9s',
    /because worker1 is off.*allows only worker1/,
  ],
  [
    `${onWorkers} --replicas 2`,
    'web.running <= 2',
    'isolate worker1 for 1m',
    /3 of 2 tasks: the old web\.\d still runs on worker1, which is cut off(?!.* no fix )/,
  ],
  [
    `${onWorkers} --replicas 2`,
    'web.running >= 2 within 2s',
    'crash worker1 for 1m',
    /1 of 2 tasks: worker1 is off.*fix Give web 4 replicas/,
  ],
  [
    `${pinned} --restart-condition none`,
    'web.running >= 1 within 1m',
    'restart worker1',
    /\(none\) does not replace web\.1.*fix .*--set web.restart-condition=any/,
  ],
  [
    `${pinned} --mode global`,
    'web.running >= 1 within 1m',
    'crash worker1 for 2m',
    /0 of 0 tasks: worker1 is off/,
  ],
  [
    `${pinned} --restart-delay 3m`,
    'web.running >= 1 within 1m',
    'restart worker1',
    /worker1 restarted while it ran web.1.*--restart-delay 3m.*fix Shorten the restart delay/,
  ],
  [
    `${pinned} --health-cmd true --health-interval 90s`,
    'web.running >= 1 within 1m',
    'restart worker1',
    /1m30s web.1 waits for its next health check.*fix .*--set web.health-interval=5s/,
  ],
  [
    `${onWorkers} --replicas 2 --reserve-memory 6G`,
    'web.running >= 2 within 1m',
    'crash worker1 for 2m',
    /reserves 6 ?GiB.*fix Use 3 workers/,
  ],
  [pinned, 'has quorum within 5s', 'crash manager1 for 1m', /no quorum.*manager1 \(the leader\)/],
  [
    `${onWorkers} --replicas 2 --mount src=d{{.Task.Slot}},dst=/data`,
    'web keeps its data',
    'crash worker1 for 1m',
    /its new task lacks the old data.*local volume/,
  ],
])('%s, with "%s" under "%s"', async (flags, property, faults, expected) => {
  const { text } = await run([small, create(flags), `lab property '${property}'`], { faults });
  expect(unwrapped(text)).toMatch(expected);
  expect(text).toMatch(/\na\.sh: FAILED, .*\n$/);
});

test.each(
  tierItems(
    [
      [
        '--image bad',
        /(?:is paused, because bad:latest|web\.\d) keeps failing with "task: non-zero exit \(1\)/,
      ],
      ['--image bad --update-failure-action rollback', /was rolled back, because bad/],
      ['--force --update-delay 5m', /then waits 5m/],
      ['--force --update-order start-first', /no room beside the old task.*host port 80.*stop-first/],
    ],
    { inGate: (_, i) => i === 1 },
  ),
)('an update with %s explains a property and an assertion', inBothTiers, async (flags, expected) => {
  const lines = [
    small,
    'lab image bad --exit 1',
    create('--replicas 3 -p mode=host,target=80,published=80'),
    `docker service update -d ${flags} web; sleep 30`,
  ];
  for (const check of [
    "lab property 'eventually update web completed within 5s'",
    "lab expect 'update web completed'",
  ])
    expect(unwrapped((await run([...lines, check], {})).text)).toMatch(expected);
});

test.each([
  ['lab image nginx --listens-on 127.0.0.1', '-p 80:80', /listens only on 127\.0\.0\.1/],
  ['lab image nginx --error-percent 100', '-p 80:80', /answers requests with an error/],
  ['true', '-d -p 80:80 --generic-resource gpu=1', /reserves gpu/],
])('requests fail after "%s" with %s', async (line, flags, expected) => {
  const { text } = await run(
    [small, line, create(flags), "lab property 'eventually web responds within 10s'"],
    {},
  );
  expect(unwrapped(text)).toMatch(expected);
});

const staysUp = "lab property 'web.running >= 1 within 1m'";
/** The tasks start on worker1, and may move to worker2. */
const startOnWorker1 = (flags: string) => [
  'docker node update --availability drain worker2',
  create(`${onWorkers} ${flags}`),
  'docker node update --availability active worker2',
];

test.each(
  tierItems([
    [
      /\(none\) does not replace.*worker1 is off.*--set web.restart-condition=any/,
      [...startOnWorker1('--restart-condition none'), staysUp],
      'crash worker1 for 2m',
    ],
    [
      /worker2 lacks the bind source \/srv\/site.* fix Copy \/srv\/site to worker2/,
      [
        'ssh worker1 mkdir -p /srv/site',
        ...startOnWorker1('--mount type=bind,src=/srv/site,dst=/site'),
        staysUp,
      ],
      'crash worker1 for 55s',
    ],
    [
      /fails its health check.*--health-start-period/,
      [
        'lab image nginx --healthy-after 60s',
        create('-d --replicas 2 --health-cmd /health --health-interval 5s --health-retries 3'),
        "lab property 'eventually web.running = 2'",
      ],
      'none',
    ],
    [
      /Autolock keeps manager1 locked.*swarm unlock/,
      ['docker swarm update --autolock=true', "lab property 'has quorum within 1m'"],
      'reboot manager1',
    ],
    [
      /keeps failing with "No such image/,
      ['lab image nginx --missing', create('-d'), "lab property 'eventually web.running = 1 within 1m'"],
      'none',
    ],
    [
      /All its replicas ran on worker1/,
      [...startOnWorker1('--replicas 2'), "lab property 'web.running >= 1 within 5s'"],
      'crash worker1 for 30s',
    ],
    [
      /code 0.*background process/,
      [
        "docker service create -qd --name app alpine sh -c 'sleep 86400 &'",
        'sleep 60; lab expect converged app',
      ],
      'none',
    ],
  ]),
)('the cause and its tested fix are %s', inBothTiers, async (expected, lines, faults) => {
  expect(unwrapped((await run([small, ...lines], { faults })).text)).toMatch(expected);
});

test('a volume at the wrong path is named', async () => {
  const db = `docker service create -q --name db ${pinned} --mount src=rows,dst=/pg -e POSTGRES_PASSWORD=x postgres:16`;
  const { text } = await run([small, db, "lab property 'db keeps its data'"], { faults: 'restart worker1' });
  expect(unwrapped(text)).toContain('writes to /var/lib/postgresql/data, but it mounts only /pg.');
});

test('a search in a test explains its cause as the command does', async () => {
  const script = (lab: Lab): void => {
    lab.docker(`service create -q --name web ${pinned} nginx`);
  };
  const scenario = { title: 'Web', cluster: { managers: 1, workers: 1 }, script };
  const report = await tolerance(scenario, { upTo: 1, seeds: [1], spare: ['manager1'] });
  expect(toleranceText(report)).toMatch(/allows only worker1.*verbose: true/s);
});

test('a repeat command has only the seed and the properties that it needs', async () => {
  const property = ['web.running >= 1 within 30s', 'site responds within 1m'];
  const lines = [small, create(pinned), create('--mode global -p 80:80').replace('web', 'site')];
  const { out } = await search(lines, {
    property,
    seeds: ['1'],
    spare: ['manager1', 'worker2'],
    verbose: false,
  });
  expect(out).toMatch(/swarmlab run \S+ --property 'web.running >= 1 within 30s' --faults/);
  for (const needed of ['swarmlab run a.json --seed 1', 'swarmlab run a.sh --seed 11'])
    expect(shortReplay(needed)).toBe(needed);
});

test('seeds that fail with one cause are one entry', async () => {
  const flags = {
    seeds: ['1', '2'],
    faults: 'crash worker1 for 1m',
    property: ['web.running >= 1 within 30s'],
  };
  const { text } = await run([small, create(pinned)], flags);
  expect(unwrapped(text)).toMatch(/2 failed runs, 1 cause .* seeds 1 and 2 /);
  expect(text.match(/swarmlab run/g)).toHaveLength(1);
});

test(
  'a search folds the machines that fail in one way, and fails only with --require',
  inFullRun,
  async () => {
    const lines = [small, create(pinned), create(pinned).replace('web', 'db').replace('worker1', 'worker2')];
    const flags = { spare: ['manager1'], verbose: false };
    const { out } = await search(lines, flags);
    expect(unwrapped(out)).toMatch(/^RESULT .* db runs 0 of 1 .* likewise worker1 violates: web\.running/);
    expect(out.match(/swarmlab run/g)).toHaveLength(1);
    expect((await search(lines, { ...flags, require: 1 })).out).toMatch(/^FAILED/);
  },
);

test('a pass is short, and says what it has left out', async () => {
  const flags = { seeds: ['1'], property: ['web.running >= 1 within 2m'], verbose: false };
  const { out } = await campaign([small, create(onWorkers), 'git pull || true'], flags);
  expect(out).toMatch(/^PASSED .*\n\n +held +web\.running/);
  expect(out).toMatch(/^ +not simulated .*git/m);
  expect(out.split('\n').length).toBeLessThanOrEqual(14);
});

describe('one of two properties is violated', () => {
  const lines = [small, create(pinned).replace('web', 'cache'), create(onWorkers)];
  const property = ['web.running >= 1 within 2m', 'cache.running >= 1 within 1m'];

  test('a campaign shows no pass for a case that has skipped the violated property', inFullRun, async () => {
    const html = write('skipped.html');
    const { out } = await campaign(lines, { seeds: ['1'], spare: ['manager1'], property, html });
    const [, faults = ''] = /The slowest run that passed:.*?--faults '(.*?)'/s.exec(out) ?? [];
    expect((await run(lines, { property, faults })).text).not.toContain('violated');
    expect(readFileSync(html, 'utf8')).toMatch(/The grid omits \d+ runs that skipped a property/);
  });

  test('run --keep-going gives the other property its verdict', async () => {
    const flags = { property, faults: 'crash worker1,worker2 for 70s', keepGoing: true };
    expect(unwrapped((await run(lines, flags)).text)).toMatch(/ held web\.running .* FAILED, 1 check held/);
    const { properties } = JSON.parse((await run(lines, { ...flags, json: true })).out);
    expect(properties).toMatchObject([{ verdict: 'held' }, { verdict: 'violated' }]);
  });
});
