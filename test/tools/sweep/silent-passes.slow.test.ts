// Flawed systems that must fail or have a caveat, each beside a sound one that must not.

import { describe, expect, test } from 'vitest';
import type { Lab } from '../../../src/testing.ts';
import type { Caveat } from '../../../src/tools/sweep/caveats.ts';
import { review } from '../../../src/tools/sweep/review.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { commandsOnScripts } from './commands.ts';

const commands = commandsOnScripts();

/** `failed`, or the IDs of the caveats of a pass. */
function answerOf({
  code,
  out,
  text,
}: {
  code: number;
  out: string;
  text: string;
}): 'failed' | readonly string[] {
  expect(out, text).toMatch(/\}\s*$/);
  if (code !== 0) return 'failed';
  const result = JSON.parse(out.slice(out.lastIndexOf('\n{') + 1));
  const caveats: readonly Caveat[] = (result.files?.[0] ?? result).caveats ?? [];
  return caveats.map(({ id }) => id);
}

type Lines = readonly string[];
const run = async (lines: Lines, flags = {}) => answerOf(await commands.run(lines, { json: true, ...flags }));
const campaign = async (lines: Lines, flags = {}) =>
  answerOf(await commands.campaign(lines, { json: true, seeds: ['any'], ...flags }));
const search = async (lines: Lines, flags = {}) =>
  answerOf(await commands.search(lines, { json: true, require: 1, spare: ['managers'], ...flags }));

const small = 'lab cluster --managers 1 --workers 2';
const create = (flags = '', image = 'app:1') =>
  `docker service create -q --name web --constraint node.role==worker ${flags} ${image}`;
const onWorker1 = '--constraint node.hostname==worker1';
const property = (text: string) => `lab property '${text}'`;
const runs = property('web.running >= 1 within 2m');

describe('a crash loop', () => {
  const loop = (behaviour: string, text: string) =>
    run([small, `lab image app:1 ${behaviour}`, property(text), create('-d')]);

  test.each([
    'web.running >= 1 within 1m',
    'web.running >= 1 within 8m',
    'never web.running < 1 within 1m',
    'converged web within 1m',
    'tasks web 1 within 1m',
  ])('violates "%s"', async (text) => {
    expect(await loop('--exit 1 --after 8s', text)).toBe('failed');
  });

  test('is a caveat if each container stays up for a while', async () => {
    expect(await loop('--exit 1 --after 50s', 'web.running >= 1 within 1m')).toEqual(['crash-loop']);
  });

  test('is not made by kills', async () => {
    const kills = 'for i in 1 2 3 4; do lab kill web worker1; sleep 10; done';
    expect(await run([small, create(onWorker1), property('web.running >= 1 within 9s'), kills])).toEqual([]);
  });
});

describe('the time to start', () => {
  const late = (fault: string, text: string) =>
    run([small, create(`-p 80:80 ${onWorker1}`), 'sleep 5', fault, property(text), 'sleep 20; lab repair']);

  test.each([
    ['lab crash worker1', 'web.running >= 1 within 3s'],
    ['lab kill web worker1', 'web.running >= 1 within 3s'],
    ['lab kill web worker1; sleep 1', 'converged web within 3s'],
    ['lab crash worker1', 'web responds within 3s'],
    [
      'docker service scale -d web=0; sleep 9; (sleep 9; docker service scale -d web=1) &',
      'web.running >= 1 within 3s',
    ],
    ['lab pause manager1', 'has quorum within 3s'],
  ])('is over after `%s`, for "%s"', async (fault, text) => {
    expect(await late(fault, text)).toBe('failed');
    expect(await late(fault, text.replace('3s', '1m'))).not.toBe('failed');
  });

  test('is given to a service that has never run', async () => {
    expect(await run([small, create('-d'), property('web.running >= 1')])).toEqual([]);
  });
});

test('the default limit of the quorum waits for a long election, and not for a lost majority', async () => {
  const five = 'lab cluster --managers 5 --workers 3';
  // A vote must be written to the disk, so no election succeeds while the disks are slow.
  const disks = (latency: string) => `lab slow-disk --latency ${latency} manager{2..5}`;
  const longElection = [disks('30s'), 'lab crash manager1', 'sleep 65', disks('1ms')];
  expect(await run([five, property('has quorum within 1m'), ...longElection])).toBe('failed');
  expect(await run([five, property('has quorum'), ...longElection])).not.toBe('failed');
  for (const kind of ['crash', 'isolate']) {
    const faults = `${kind} manager1,manager2,manager3 for 70s`;
    expect(await run([five, property('has quorum')], { faults })).toBe('failed');
  }
});

describe('a fault', () => {
  test('without an end is not repaired in silence', async () => {
    const lines = [small, create(onWorker1), property('eventually web.running = 1')];
    expect(await run(lines, { faults: 'crash worker1' })).toEqual(['fault-repaired']);
    expect(await run([...lines, 'lab crash worker1'])).toEqual(['fault-repaired']);
    expect(await run(lines, { faults: 'crash worker1 for 1m' })).toEqual([]);
  });

  test('that a background job never gets to is a caveat', async () => {
    const lines = [small, create(), runs, '(sleep 1m; lab crash worker1) &'];
    expect(await run(lines)).toEqual(['unfinished-job']);
    for (const end of ['wait', 'kill %1']) expect(await run([...lines, end])).toEqual([]);
  });

  test('after the last assertion is a caveat', async () => {
    const lines = [small, create(onWorker1), 'lab faults begin; sleep 10; lab expect has quorum; sleep 10'];
    for (const at of ['15s', '1m'])
      expect(await run(lines, { faults: `crash worker1 at ${at}` })).toEqual(['unchecked-fault']);
    expect(await run(lines, { faults: 'crash worker1 at 5s' })).toEqual([]);
  });
});

describe('`keeps its data`', () => {
  const keeps = property('web keeps its data');
  const named = '--mount source=rows,target=/data';
  const returns = 'lab crash worker1; sleep 30; lab restart worker1';

  test.each([
    ['a new anonymous volume', '--mount target=/data', returns],
    ['an anonymous volume on a lost machine', '--mount target=/data', 'sleep 1; lab crash worker1'],
    ['an update that drops the mount', named, 'docker service update -q --mount-rm /data web'],
  ])('is violated by %s', async (_, mount, fault) => {
    expect(await run([small, create(`${onWorker1} ${mount}`), keeps, fault])).toBe('failed');
  });

  test.each([returns, 'lab crash worker1'])('holds for a named volume after `%s`', async (fault) => {
    expect(await run([small, create(`${onWorker1} ${named}`), keeps, fault])).toEqual([]);
  });

  test('follows a bind mount, with or without `lab program`', async () => {
    const share =
      '--mount source=rows,target=/data,volume-opt=type=nfs,volume-opt=o=addr=192.0.2.1,volume-opt=device=:/rows';
    const lines = [
      'for m in worker1 worker2; do ssh $m mkdir -p /srv/files; done',
      create(`${share} --mount type=bind,source=/srv/files,target=/files`),
      'lab crash $(docker service ps web --format {{.Node}})',
    ];
    expect(await run([small, keeps, ...lines])).toBe('failed');
    expect(await run([small, keeps, 'lab program web --data /files', ...lines])).toBe('failed');
  });

  test('is asked for if a service can move away from its volume', async () => {
    expect(await search([small, create(named), runs])).toEqual(['ignored-data']);
  });
});

test('a need that only the spec shows is a caveat, whose remedy includes it', async () => {
  const lines = [
    'docker network create -d overlay net',
    `docker service create -q --name db --network net ${onWorker1} nginx`,
    create('--mode global --network net -p 80:80 -e DB_HOST=db'),
    property('web responds within 20s'),
    'lab crash worker1; sleep 40; docker service rm web db',
  ];
  expect(await run([small, ...lines])).toContain('ignored-need');
  expect(await run([small, ...lines.slice(0, 3), 'lab expect web responds'])).toEqual(['ignored-need']);
  expect(await run([small, 'lab program web --needs db', ...lines])).toBe('failed');
});

test('a need that only `depends_on` or a config shows is a caveat', async () => {
  const deploy = (more: string) =>
    run([
      small,
      'echo url=http://db:80 | docker config create settings -',
      'docker stack deploy -q --detach=false -c - shop <<EOF',
      `services: { db: { image: nginx }, web: { image: app, ports: ['80:80'], ${more} } }`,
      'configs: { settings: { external: true } }',
      'EOF',
      'lab expect shop_web responds',
    ]);
  expect(await deploy('depends_on: [db]')).toEqual(['ignored-need']);
  expect(await deploy('configs: [settings]')).toEqual(['ignored-need']);
  expect(await deploy('')).toEqual([]);
});

test('a need that only `depends_on` shows is a caveat in a scenario too', async () => {
  const stdin = "services: { db: { image: nginx }, web: { image: app, ports: ['80:80'], depends_on: [db] } }";
  const script = (lab: Lab): void => {
    lab.docker('stack deploy -q --detach=false -c - shop', { stdin });
    lab.expect('shop_web responds');
  };
  await expect(assertScenario(script, { failOn: 'caveat' })).rejects.toThrow('ignored-need');
});

test('a container that exits after the run is a caveat', async () => {
  expect(await run([small, 'lab image app:1 --exit 1 --after 5m', create(), runs, 'sleep 1m'])).toEqual([
    'ends-later',
  ]);
});

test.each([
  ['none', 'sleep 1200; exit 1', ['ends-later']],
  ['none', 'sleep 1d', []],
  ['none', 'while true; do sleep 300; done', []],
  ['any', 'sleep 3600', []],
])('with the restart condition %s, the command `%s` has the caveats %j', async (condition, command, ids) => {
  const service = create(`--restart-condition ${condition}`, `alpine sh -c '${command}'`);
  expect(await run([small, service, runs, 'sleep 10'])).toEqual(ids);
});

test('a global service that converges on no node is a caveat', async () => {
  const lines = [small, create(`--mode global ${onWorker1}`), property('converged web within 1m')];
  expect(await run([...lines, 'lab crash worker1; sleep 2m; lab repair'])).toEqual(['runs-nowhere']);
  expect(await run(lines)).toEqual([]);
});

test('a property that is ended before a command has taken effect has a caveat', async () => {
  const lines = [small, create('--replicas 2'), runs, 'docker service scale -d web=1'];
  expect(await run([...lines, 'lab property --end all'])).toEqual(['ended-early']);
  expect(await run([...lines, 'lab wait converged', 'lab property --end all'])).toEqual([]);
});

test('a wait for convergence sits out the stop of an engine', async () => {
  const stop = 'ssh worker1 systemctl stop docker.socket docker & sleep 1';
  const lines = [small, 'lab image app:1 --stop 8s', create('--replicas 2'), stop];
  expect(await run([...lines, 'lab wait converged web', 'lab expect tasks web 2 worker2', 'wait'])).toEqual(
    [],
  );
});

test('`eventually web responds` allows for a start after the repair', async () => {
  const lines = [small, 'lab image app:1 --start 20s', create(`-p 80:80 ${onWorker1}`)];
  const flags = { faults: 'crash worker1 for 1m' };
  expect(await run([...lines, property('eventually web responds')], flags)).not.toBe('failed');
  expect(await run([...lines, property('eventually web responds within 10s')], flags)).toBe('failed');
});

test('default faults leave one of two workers', inFullRun, async () => {
  const lines = ['lab cluster --managers 3 --workers 2', create('--replicas 2'), runs];
  expect(await campaign(lines)).toEqual([]);
  expect(await campaign(lines, { concurrent: 2, spare: ['managers'] })).toBe('failed');
});

describe('an obligation', () => {
  test.each(['web.running <= 1', 'never web.running > 1 within 2m'])(
    'of "%s" is an isolation',
    async (text) => {
      const lines = [small, create(), property(text)];
      expect(await campaign(lines)).toBe('failed');
      expect(await search(lines)).toEqual(['never-isolated']);
    },
  );

  test('of an upper bound is a start-first update', async () => {
    const lines = [small, create('--update-order start-first'), property('web.running <= 3')];
    expect(await campaign(lines)).toEqual(['never-updated']);
    expect(await campaign([...lines, 'docker service update -q --force web'])).toEqual([]);
  });

  test.each(
    tierItems([
      ['--replicas 3', 1, 3],
      ['--replicas 3 --replicas-max-per-node 1', 2, 2],
    ]),
  )('is the loss of all room for a service with "%s"', inBothTiers, async (flags, count, concurrent) => {
    const lines = [
      'lab cluster --managers 1 --workers 7 --label worker2:ssd=1,worker5:ssd=1,worker7:ssd=1',
      create(`--constraint node.labels.ssd==1 ${flags}`),
      property(`web.running >= ${count} within 1m`),
    ];
    expect(await campaign(lines, { concurrent, spare: ['managers'] })).toBe('failed');
    expect(await campaign(lines, { concurrent, spare: ['managers', 'worker5', 'worker7'] })).toContain(
      'never-lost-together',
    );
    expect(await campaign(lines, { concurrent: concurrent - 1, spare: ['managers'] })).toEqual([]);
  });

  test.each([
    '--restart-max-attempts 5',
    '--restart-max-attempts 3 --restart-window 2m --replicas 2',
    '--restart-condition none --replicas 2',
  ])('is one failure more than %s allows', async (flags) => {
    expect(await campaign([small, create(flags), runs])).toBe('failed');
    expect(await search([small, create(flags), runs])).toEqual(['restart-attempts']);
  });

  test('of `keeps its data` is one failure more than the restart policy allows', async () => {
    const service = create(`${onWorker1} --mount src=rows,dst=/data --restart-max-attempts 5`);
    const lines = [small, service, property('web keeps its data')];
    expect(await campaign(lines, { faultKinds: ['crash', 'kill'] })).toBe('failed');
  });

  test('of the quorum is the loss of a majority', async () => {
    const lines = ['lab cluster --managers 3 --workers 0', property('has quorum')];
    const { text } = await commands.campaign(lines, {
      seeds: ['any'],
      concurrent: 2,
      spare: ['manager1', 'manager2'],
      verbose: true,
    });
    expect(text.replace(/\s+/g, ' ')).toContain('together, which the quorum cannot do without');
  });

  test('is met also for a service that the workload creates after all random faults', async () => {
    expect(await campaign([small, runs, 'lab faults begin; sleep 20m', create(`-d ${onWorker1}`)])).toBe(
      'failed',
    );
  });

  test('is the same wherever the task runs', inFullRun, async () => {
    const lines = [small, 'docker service create -q --name web -p 80:80 nginx', runs];
    for (const seed of ['61', '62', '63', '64', '65', '66'])
      expect(await campaign(lines, { seeds: [seed, '1', '2'] }), seed).toEqual(['only-manager']);
  });
});

test('a search by zones excuses a machine without a zone only if it is spared', async () => {
  const lines = [
    'lab cluster --managers 3 --workers 1 --label manager1:zone=a,manager2:zone=b,manager3:zone=c',
    create(),
  ];
  expect(await search(lines, { by: 'zone', spare: [] })).toBe('failed');
  expect(await search(lines, { by: 'zone', spare: ['worker1'] })).toEqual(['not-exposed']);
});

test('an entry of swarmlab.yml that another command may need gets no warning', () => {
  const accept = ['only-manager', 'ideal-load-balancer', 'swarm-size'].map((caveat) => ({
    caveat,
    reason: 'known',
  }));
  expect(review([], { failOn: 'caveat', accept }, true).warnings).toEqual([
    expect.stringContaining('swarm-size'),
  ]);
});

test.each([
  ['never failed web', 'true'],
  ['all converged', 'lab program web --ends-after 5s'],
  ['never db responds from web', 'docker service create -q --name db nginx'],
])('"%s" says that web has never run', async (text, setup) => {
  const placed = (flags: string) =>
    run([small, setup, create(`-d --restart-condition none ${flags}`), 'sleep 20', property(text)]);
  expect(await placed('--constraint node.labels.typo==x')).toEqual(['runs-nowhere']);
  expect(await placed('')).toEqual([]);
});

test('an assertion about data covers a bind mount, whether or not that is described', async () => {
  const lines = [
    'lab volume worker1 /srv/rows key value',
    create(`${onWorker1} --mount src=data,dst=/data --mount type=bind,src=/srv/rows,dst=/rows`),
    'lab expect web keeps its data',
  ];
  expect(await run([small, ...lines])).toEqual([]);
  expect(await run([small, 'lab program web --data /data --data /rows', ...lines])).toEqual([]);
});

test('replicas that may move onto the volume of another one get a caveat', async () => {
  const replicas = (flags: string) =>
    run([
      small,
      'lab program web --data /data',
      create(`--replicas 2 --mount src=data,dst=/data ${flags}`),
      property('web keeps its data'),
    ]);
  expect(await replicas('')).toEqual(['ignored-data']);
  expect(await replicas('--replicas-max-per-node 1')).toEqual([]);
});

describe('a job', () => {
  const job = (flags: string, command = 'sleep 100') => [
    small,
    create(`-d --mode replicated-job ${flags}`, `alpine ${command}`),
    'sleep 30',
  ];

  test('that loses its machine is a caveat of the default properties', async () => {
    const other = 'docker service create -q --name other --mode global nginx';
    expect(await search([...job(onWorker1), other])).toContain('unfinished-job');
    expect(await search([...job(onWorker1, 'true'), other])).toEqual(['not-exposed', 'only-manager']);
  });

  test('that keeps failing is a caveat of a property that allows it', async () => {
    expect(await run([...job('', 'false'), property('all settled')])).toEqual(['unfinished-job']);
    expect(await run([...job(''), property('all settled')])).toEqual([]);
  });

  test('that a property waits for has to run out of its restart attempts', async () => {
    const limited = (flags: string) =>
      search([...job(flags), property('eventually converged web')], { fault: 'reboot' });
    expect(await limited('--restart-max-attempts 3')).toContain('restart-attempts');
    expect(await limited('')).toEqual(['open-obligation']);
  });
});

test('an assertion says that the task history has dropped a failure', async () => {
  const after = (change: string) =>
    run([
      small,
      'docker swarm update --task-history-limit 1',
      create(onWorker1),
      change,
      'sleep 60',
      'lab expect --not failed web',
    ]);
  expect(await after('lab kill web worker1')).toEqual(['stale-records']);
  expect(await after('docker service update -q --force web')).toEqual([]);
});

test('a campaign says which of the listed kinds of fault it has never injected', async () => {
  const faultKinds = ['crash', 'isolate', 'torn-write'];
  const { code, text } = await commands.campaign([small, create(), runs], { faultKinds, verbose: false });
  expect(code).toBe(0);
  expect(text).toContain('no run had a fault of the kind torn-write;');
});
