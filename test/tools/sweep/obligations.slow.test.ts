// A pass meets its obligations: each thing that a property depends on is lost for longer than it allows.

import { readFileSync } from 'node:fs';
import { plans } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { holds } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { commandsOnScripts } from './commands.ts';

const { write, run, campaign, search } = commandsOnScripts();

const small = 'lab cluster --managers 1 --workers 2';
const pinned = 'docker service create -q --name db -p 80:80 --constraint node.hostname==worker1 nginx';
const web = 'docker service create -q --name web --replicas 2 --constraint node.role==worker nginx';
const onFailure = [
  small,
  'lab image app:1 --stop 200ms',
  'docker network create -d overlay net',
  'docker service create -q --name web --network net --restart-condition on-failure --constraint node.role==worker app:1',
];
const saying = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });
const zones = '--label manager1:zone=a,manager2:zone=a,manager3:zone=b,worker1:zone=a,worker2:zone=b';

describe('a campaign', () => {
  test('outlasts an error budget', inFullRun, async () => {
    const flags = { seeds: ['1'], property: ['db.success >= 80% over 10m'] };
    expect(await campaign([small, pinned], flags)).toMatchObject(
      saying(1, /lab crash worker1\n +sleep 12\d/),
    );
  });

  test.each(['77', 'any'])('meets them whatever its first seed is, such as %s', inFullRun, async (seed) => {
    const lines = ['lab cluster --managers 1 --workers 8', pinned];
    expect((await campaign(lines, { seeds: [seed], property: ['db.running >= 1 within 5m'] })).code).toBe(1);
  });

  test('names the only manager if a service has run there', async () => {
    const lines = [small, 'docker service create -q --name web --mode global nginx'];
    const { code, text } = await campaign(lines, { seeds: ['1'], property: ['web.running >= 1'] });
    expect([code, text.match(/the loss of web on [\w ]+/g)]).toEqual([0, ['the loss of web on manager1']]);
    const flags = { seeds: ['1'], property: ['web.running >= 1'], failOn: 'caveat' } as const;
    expect(await campaign(lines, flags)).toMatchObject(saying(1, /caveat: only-manager/));
  });

  test('does not count a crash that the script repairs early', async () => {
    const lines = [small, pinned, "lab property 'db.running >= 1 within 2m'", 'lab faults begin'];
    const repairs = ['sleep 20; lab repair; sleep 60; lab repair; lab property --end all'];
    expect(await campaign([...lines, ...repairs], { seeds: ['1'] })).toMatchObject(
      saying(1, /not tested: no run has lost db on worker1 for longer than its limit/),
    );
  });

  test.each([{ faultDuration: '1s..5s' }, { faultKinds: ['isolate'] }, { faultKinds: ['reboot'] }])(
    'leaves them open as a caveat with %j',
    async (flags) => {
      const all = { ...flags, property: ['db.running >= 1 within 2m'], targets: ['worker1'] };
      expect(await campaign([small, pinned], all)).toMatchObject(
        saying(0, /the loss of db on worker1, for longer than "db.running >= 1 within 2m" allows/),
      );
    },
  );

  test('does not take a wrong clock for the loss of a zone', async () => {
    const flags = { seeds: ['1', '2'], by: 'zone', faultKinds: ['clock'], property: ['web.running >= 1'] };
    const { text } = await campaign([`lab cluster --managers 3 --workers 2 ${zones}`, web], flags);
    expect(text).toMatch(/loss of all machines with zone=a or zone=b/);
  });

  test('restarts the engine under a service that restarts only on failure', inFullRun, async () => {
    const flags = { seeds: ['1'], property: ['web.running >= 1 within 2m'] };
    expect(await campaign(onFailure, flags)).toMatchObject(saying(1, /lab daemon-restart worker/));
    // In a reboot the node is marked down, and its task is replaced.
    for (const kind of ['crash', 'reboot'])
      expect(await campaign(onFailure, { ...flags, seeds: ['1', '2'], faultKinds: [kind] })).toMatchObject(
        saying(0, /4 restarts of the engine under web on worker1 or worker2/),
      );
  });

  test('follows what an image needs', inFullRun, async () => {
    const lines = [
      small,
      'docker network create -d overlay net; lab image api --needs db:80',
      'docker service create -q --name db --network net --constraint node.hostname==worker1 nginx',
      'docker service create -q --name api --network net -p 80:80 --constraint node.hostname!=worker1 --replicas 2 api',
    ];
    const flags = { seeds: ['1'], property: ['api responds within 1m'] };
    expect(await campaign(lines, flags)).toMatchObject(saying(1, /lab crash worker1/));
    expect((await campaign(lines, { ...flags, spare: ['worker1'] })).text).toMatch(
      /(the loss of|has lost) db on worker1/,
    );
  });

  test('tells machines apart by what other services reserve there', async () => {
    const lines = [
      small,
      'docker service create -q --name big --constraint node.hostname==worker1 --reserve-memory 4g nginx',
      web.replace('nginx', '--reserve-memory 3g nginx'),
    ];
    const flags = { seeds: ['1'], property: ['web.running >= 2 within 2m'], spare: ['worker2'] };
    expect((await campaign(lines, flags)).text).toMatch(/the loss of web on worker2/);
  });

  test('has a caveat of its own for an assumed boot time', async () => {
    const flags = { property: ['db.running >= 1 within 2m'], failOn: 'caveat' } as const;
    const reboots = { seeds: ['1'], faultKinds: ['reboot'], targets: ['worker1'] };
    const { text } = await campaign([small, pinned], { ...flags, ...reboots });
    expect(text.match(/caveat: (boot-time|ideal-load-balancer)/g)).toEqual(['caveat: boot-time']);
  });

  test('says that some runs never stated a property', async () => {
    const lines = [small, web, "lab property 'web.running >= 1 within 3m'", 'if ((RANDOM % 2)); then'];
    const flags = { seeds: ['1', '2', '3', '4', '5', '6'], rounds: 1, failOn: 'caveat' } as const;
    expect(await campaign([...lines, "lab property 'web.running >= 1 within 2m'; fi"], flags)).toMatchObject(
      saying(1, /never stated it.*caveat: not-stated/s),
    );
  });

  test('repeats a loss that an update has made good', inFullRun, async () => {
    const slow =
      'docker service create -q --name web --restart-delay 3m --constraint node.role==worker nginx';
    const update = ['lab faults begin', 'docker service update -d --image nginx:2 web'];
    const check = holds('web.running >= 1 within 2m');
    const file = write('update.sh', [small, slow, ...update].join('\n'));
    for (const seed of [1, 2, 3])
      await expect(check.assert(plans({ file }), { seed, numRuns: 1, endOnFailure: true })).rejects.toThrow();
  });

  test('names a loss that an update has made good, if it cannot be repeated', async () => {
    const lines = [
      small,
      'docker node update --availability pause worker2',
      'docker service create -q --name web --restart-condition none --constraint node.role==worker nginx',
      'docker node update --availability active worker2',
      'lab faults begin; sleep 30; docker service update -d --image nginx:2 web',
    ];
    const flags = { seeds: ['1'], property: ['web.running >= 1 within 2m'], targets: ['worker1'] };
    expect(await campaign(lines, flags)).toMatchObject(
      saying(0, /the loss of web on worker1 or worker2, for .* allows, except during an update/),
    );
  });

  test('says that the workload has waited for a lost machine', inFullRun, async () => {
    const lines = [
      small,
      web.replace('nginx', '--replicas-max-per-node 1 --update-failure-action continue nginx'),
      'lab faults begin; sleep 1; docker service update -q --image nginx:2 web',
    ];
    expect(await campaign(lines, { seeds: ['1'] })).toMatchObject(saying(0, /may wait for ever/));
    const free = lines.map((line) => line.replace('update -q', 'update -d'));
    expect((await campaign(free, { seeds: ['1'] })).text).not.toContain('for ever');
  });

  test('says in which runs a property was never stated', async () => {
    const lines = [
      small,
      web,
      "lab property 'web.running >= 1 within 1m'; lab faults begin; sleep 20",
      'docker --context worker1 ps >/dev/null 2>&1 || exit 0',
      "lab property 'eventually all converged'",
    ];
    const flags = { seeds: ['1', '2', '3', '4'], faultKinds: ['crash'], rounds: 1 };
    expect((await campaign(lines, flags)).text).toMatch(/all converged: not judged in \d runs?, such as 1/);
  });
});

describe('holds().assert', () => {
  test('finds a service that is pinned to one of many machines', inFullRun, async () => {
    const swarms = plans({ managers: [1], workers: [14], setup: [pinned] });
    await expect(
      holds('db.running >= 1 within 5m').assert(swarms, { seed: 1, numRuns: 2 }),
    ).rejects.toMatchObject({ cause: { message: expect.stringContaining('crash of worker1') } });
  });

  test('names the sizes of swarm that never lose a manager', async () => {
    const predicate = holds('has quorum');
    await predicate.assert(
      plans({ managers: [1, 3], workers: [1], faults: { kinds: ['crash'], rounds: 1 } }),
      { seed: 1, numRuns: 6 },
    );
    expect([predicate.runs, predicate.summary]).toEqual([
      6,
      expect.stringMatching(/(the loss of|has lost) manager1\b/),
    ]);
  });
});

describe('a search', () => {
  test('meets no --require for a property that it has never exposed', async () => {
    const flags = { property: ['db.running >= 1 within 1m'], spare: ['worker1', 'manager1'] };
    expect(await search([small, pinned], { ...flags, require: 1 })).toMatchObject(
      saying(1, /no tolerance was shown/),
    );
    expect((await search([small, web], { spare: ['manager1'], require: 1 })).code).toBe(0);
  });

  test('says that a zone with a spared machine has not failed as a whole', async () => {
    const { out } = await search([`lab cluster --managers 3 --workers 2 ${zones}`], {
      by: 'zone',
      spare: ['manager1'],
    });
    expect(out).toMatch(/has quorum.*tolerates any 1 zone while manager1 cannot fail/);
  });

  test('counts a drain that the script undoes later', async () => {
    const lines = [
      small,
      web,
      "lab property 'web.running >= 1 within 1m'; lab faults begin; sleep 20",
      'docker node update --availability active worker1',
    ];
    const flags = { fault: 'drain', spare: ['managers'], momentSeeds: 0, require: 1 } as const;
    expect((await search(lines, flags)).code).toBe(0);
  });

  test('does not hold `never` for a condition that no manager is left to answer', async () => {
    const lines = ['lab cluster --managers 1 --workers 0', 'docker service create -q --name web nginx'];
    expect(await search(lines, { property: ['never tasks web 0 within 1m'] })).toMatchObject(
      saying(1, /not tested.*no manager runs/),
    );
  });
});

test('a search of single machines says that it has lost no zone', async () => {
  const lines = [`lab cluster --managers 3 --workers 2 ${zones}`, web];
  const { text } = await search(lines, { property: ['web.running >= 1 within 2m', 'has quorum within 2m'] });
  expect(text.match(/loss of all machines with .*/g)).toEqual([
    'loss of all machines with zone=a or zone=b (--by)',
  ]);
});

test('`run --seeds` names the commands that failed on the way', async () => {
  const { text } = await run([small, 'docker service update --imag nginx:2 web', 'true'], {
    seeds: ['1', '2'],
  });
  expect(text).toMatch(/line 2 failed without stopping the script in 2 runs/);
});

describe('a saved counterexample', () => {
  const db = (constraint: string) =>
    `docker service create -q --name db --constraint node.hostname==${constraint} nginx`;
  const find = async () => {
    const regressions = write('found.json', '');
    await campaign([small, db('worker1')], { seeds: ['1'], property: [limit('1m')], regressions });
    return readFileSync(regressions, 'utf8');
  };
  let found: Promise<string> | undefined;
  const saved = async (name: string) => {
    found ??= find();
    return write(name, await found);
  };
  const limit = (time: string) => `db.running >= 1 within ${time}`;
  /** The seed's own fault is too short to fail. */
  const mild = { seeds: ['1'], faultKinds: ['clock'] };

  test.each(
    tierItems(
      [
        ['its service', 'worker2', '1m'],
        ['its limit', 'worker1', '2m'],
      ],
      { inGate: (_, i) => i === 1 },
    ),
  )('follows %s', inBothTiers, async (name, machine, time) => {
    const flags = { ...mild, property: [limit(time)], regressions: await saved(`${name}.json`) };
    expect(await campaign([small, db(machine)], flags)).toMatchObject(
      saying(1, /run first: 0 passed, 1 failed/),
    );
  });

  test('is stale if its service has another name and machine', async () => {
    const property = [limit('1m').replace('db', 'pg')];
    const flags = { ...mild, targets: ['worker2'], property, regressions: await saved('renamed.json') };
    expect((await campaign([small, db('worker2').replace('name db', 'name pg')], flags)).text).toMatch(
      /0 passed, 0 failed, 1 stale/,
    );
  });

  test.each(['worker2', 'worker9'])('without `hit` is stale if it hits %s instead', async (machine) => {
    const file = JSON.parse(readFileSync(await saved(`${machine}.json`), 'utf8'));
    const { hit: _, faults, ...entry } = file.counterexamples[0];
    const counterexamples = [{ ...entry, faults: faults.replace('worker1', machine) }];
    const regressions = write('old.json', JSON.stringify({ ...file, counterexamples }));
    const flags = { ...mild, targets: ['worker1'], property: [limit('1m')], regressions };
    expect(await campaign([small, db('worker1')], flags)).toMatchObject(
      saying(0, /0 passed, 0 failed, 1 stale.*is stale/s),
    );
  });
});
