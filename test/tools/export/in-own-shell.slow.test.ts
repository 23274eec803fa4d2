// Exported scripts, run in swarmlab's own shell against simulated machines.

import { describe, expect, test } from 'vitest';
import { generateTest } from '../../conformance/real-swarm/verdicts/draw.ts';
import { caseSeeds, cases, inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { confirm, Folder, swarmFile, verdictsIn } from './harness.ts';
import { solo } from './mock-swarm.ts';

const cluster = 'lab cluster --managers 1 --workers 2\n';
const db = `${cluster}docker service create -d --name db --constraint node.role==worker -e POSTGRES_PASSWORD=example postgres\nlab wait converged\n`;
const limit = 'db.running >= 1 within 5s';
const workload = 'the workload succeeds';

describe('for generated tests, the verdicts equal those of the original run', inBothTiers, () => {
  const tests = [
    ...cases([12], [1, 3, 4, 10]).map((number) => ({ ...generateTest(number), isDrawn: false })),
    ...caseSeeds(0, 8).map((number) => ({ ...generateTest(number), isDrawn: true })),
  ];
  test.each(tests)('$name: $faults', async ({ script, faults, isDrawn }) => {
    const folder = new Folder();
    const { code } = await folder.export('a.sh', script, { faults });
    const { exitCode, output } = await folder.simulate(`${script.split('\n')[1]}\n${confirm}`);
    // The exported script has its own timing. It can get the other verdict, if the prediction warns of that.
    if (isDrawn && output.includes('Not confirmed: 1 of 2')) {
      expect(output).toMatch(/swarmlab: .* with [1-6] of 6 other seeds/);
    } else {
      expect(output).toContain('Confirmed: 2 of 2');
      expect(exitCode).toBe(code);
    }
  });
});

test.each(
  tierItems([
    ['kill db on leader', /fault: kill manager1 db\.1\./],
    [
      'lead manager2 at 0s; daemon-restart manager2 at 20s',
      /target: (\w+) \(1 manager, the leader.*restart_docker \1/s,
    ],
    ['pause leader for 5s; registry at 1s for 2s', /repair: registry_up\n.*repair: resume manager1/s],
    ['partition leader for 5s', /fault: block manager3 manager1.*repair: unblock manager3 manager1/s],
  ]),
)('plays %s', inBothTiers, async (faults, played) => {
  const folder = new Folder();
  const managers = 'lab cluster --managers 3 --workers 0\n';
  const text = `${managers}docker service create -q --name db --constraint node.hostname==$(docker info -f '{{.Name}}') -e POSTGRES_PASSWORD=example postgres\n`;
  await folder.export('a.sh', text, { faults });
  const { exitCode, output } = await folder.simulate(managers + confirm);
  expect(output).toMatch(played);
  expect(exitCode).toBe(0);
});

test(
  'measures requests, the quorum and convergence of a stack, on machines with other names',
  inFullRun,
  async () => {
    const folder = new Folder();
    folder.write('swarmlab.yml', 'managers: 1\nworkers: 1\n');
    const stack =
      'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n    deploy: { placement: { constraints: [node.hostname == worker1] } }\n';
    const property = [
      'web responds within 5s',
      'has quorum',
      'eventually all converged',
      'never web.running > 1',
      'sometimes web.running = 0',
    ];
    const { code, err } = await folder.export('shop.yml', stack, {
      faults: 'crash worker1 for 10s',
      property,
      name: 'shop',
    });
    expect(err).toContain('"web responds within 5s" is violated');
    const { exitCode, output } = await folder.simulate(`lab cluster --managers 1 --workers 0
lab node add edge
lab wait node edge ready; ${confirm}`);
    expect(output).toContain('node.hostname == edge');
    expect(Object.values(verdictsIn(output))).toEqual(['violated', 'held', 'held', 'held', 'held', 'held']);
    expect([code, exitCode]).toEqual([1, 1]);
  },
);

test(
  'hits the machine that runs the service, and says when that is not like the simulated one',
  inFullRun,
  async () => {
    const folder = new Folder();
    const text = `${cluster}docker service create -d --name db -e POSTGRES_PASSWORD=example postgres\nlab wait converged\n`;
    const { script = '' } = await folder.export('a.sh', text, {
      faults: 'kill db',
      property: ['db.running >= 1 within 2s'],
    });
    const host = /target (\w+) 'runs db'/.exec(script)?.[1];
    const other = host === 'manager1' ? 'worker1' : 'manager1';
    // Another service on each of the other machines sends db to this one.
    const ballast = ['manager1', 'worker1', 'worker2']
      .filter((name) => name !== other)
      .map((name) => `docker service create -q --name on-${name} --constraint node.hostname==${name} nginx`);
    const { output } = await folder.simulate(
      `${cluster}${ballast.join('\n')}\n${confirm} --allow-other-services`,
    );
    expect(output).toContain(`fault: kill ${other} db.1.`);
    expect(output).toContain(`Difference: a fault hit ${other}`);
    expect(verdictsIn(output)['db.running >= 1 within 2s']).toBe('violated');
  },
);

test('does not refute a finding with a fault that has missed the service', inFullRun, async () => {
  const folder = new Folder();
  const zoned = (a: string, b: string) =>
    `lab cluster --managers 1 --workers 2 --label ${a}:zone=a --label ${b}:zone=b\n`;
  const text = `${zoned('worker1', 'worker2')}docker service create -q --name db --constraint node.hostname==worker1 -e POSTGRES_PASSWORD=example postgres\n`;
  await folder.export('a.sh', text.replace('==worker1', '==$(echo 1rekrow | rev)'), {
    faults: 'crash zone=a for 10s',
    property: [limit],
  });
  const { exitCode, output } = await folder.simulate(`${zoned('worker2', 'worker1')}${confirm}`);
  expect(output).toContain('that differs from swarmlab: 1 of db');
  expect([verdictsIn(output)[limit], exitCode]).toEqual(['not tested', 1]);
});

test("plays the workload's own faults and assertions, and keeps its text as text", inFullRun, async () => {
  const folder = new Folder();
  const text = `${db}lab expect --message 'it'\\''s $(touch /lab/evaluated) ] "END_OF_WORKLOAD"' has quorum
lab property 'db.running >= 1 within 1m'
lab isolate worker1 worker2; lab wait node worker1 down; lab heal
lab wait until 'docker node ls | grep worker1 | grep Ready'
ssh worker2 hostname; docker --context worker1 info --format 'on {{.Name}}'
lab property --end all
lab expect db.running = 7\n`;
  const { code } = await folder.export('a.sh', text);
  const { exitCode, output } = await folder.simulate(
    `${cluster}${confirm}; s=$?; test -e evaluated && echo was evaluated; exit $s`,
  );
  expect(output).toMatch(/fault: isolate worker2\n.*repair: heal worker2\n.*\nworker2\non worker1\n/s);
  expect(output).not.toContain('was evaluated');
  expect(verdictsIn(output)).toEqual({ 'db.running >= 1 within 1m': 'held', [workload]: 'violated' });
  expect([code, exitCode]).toEqual([1, 1]);
});

test.each([
  ['lab wait --timeout 2s db.running = 7', 'violated'],
  ["lab wait until 'false' --timeout 2s", 'violated'],
  ['lab wait --timeout 2s db.running = 7 || true', 'held'],
])('the workload `%s` is %s, as in swarmlab', async (wait, verdict) => {
  const folder = new Folder();
  const create = 'docker service create -d --name db nginx';
  await folder.export('a.sh', `${solo}${create}\nlab expect has quorum\n${wait}\ntrue\n`);
  const { output } = await folder.simulate(solo + confirm);
  expect([verdictsIn(output)[workload], output]).toEqual([verdict, expect.stringContaining('Confirmed: ')]);
});

test('does not pass what it has not measured', inFullRun, async () => {
  const folder = new Folder();
  const text = `${db}lab expect tasks db 1\nlab clock worker1 --percent 101\n`;
  const { code } = await folder.export('a.sh', text, { property: ['db keeps its data', limit] });
  const { exitCode, output } = await folder.simulate(cluster + confirm);
  expect(Object.values(verdictsIn(output))).toEqual(['not tested', 'not tested', 'not tested']);
  expect([code, exitCode]).toEqual([0, 1]);
});

describe('safety', () => {
  let script: string | undefined;

  async function exported(): Promise<Folder> {
    const folder = new Folder();
    script ??= (await folder.export('a.sh', db, { faults: 'crash workers for 10m', property: [limit] }))
      .script;
    folder.write('out.sh', script ?? '');
    return folder;
  }

  test.each([
    ['without --yes', cluster, '', '', 'at 0s: crash of workers for 600s'],
    [
      'another number of machines',
      'lab cluster --managers 1 --workers 3\n',
      '',
      '--yes',
      'a swarm of 3 machines, and this one has 4',
    ],
    [
      'other roles',
      'lab cluster --managers 2 --workers 1\n',
      '',
      '--yes',
      'No node is left that is like worker2',
    ],
    [
      'other services',
      `${cluster}docker service create -d --name shop nginx\n`,
      '',
      '--yes',
      'already has services, which the faults would hit too: shop',
    ],
    ['a missing function', cluster, 'unset -f power_on', '--yes', 'has no function power_on'],
    [
      'a node that the file does not list',
      cluster,
      'unset "engines[worker2]"',
      '--yes',
      'a node worker2 that is not in',
    ],
    [
      'the address of another machine',
      cluster,
      'engines[worker2]=tcp://worker1:2375',
      '--yes',
      'is the machine worker1, not worker2',
    ],
    [
      'a machine outside the swarm',
      `${cluster}lab node add other; lab wait node other ready; docker -c other swarm leave; docker node rm -f other\n`,
      '',
      '--yes',
      'other is not in the swarm',
    ],
  ])('changes nothing: %s', async (_, setup, change, flag, message) => {
    const folder = await exported();
    folder.write('swarm.bash', `${swarmFile}${change}\n`);
    const { output } = await folder.simulate(
      `${setup}bash out.sh swarm.bash ${flag}; echo "status $?"; docker service inspect db`,
    );
    expect(output).toContain(message);
    expect(output).toMatch(/status 2\n.*no such service: db/s);
    expect(output).not.toContain('fault:');
  });

  test.each([
    ['crash() { :; }', 'worker1 still answers after its fault'],
    ['crash() { lab crash "$1"; echo no luck; return 7; }', '`crash worker1` failed with status 7: no luck'],
  ])('stops, repairs and gives no verdict after %s', async (change, message) => {
    const folder = await exported();
    folder.write('swarm.bash', `${swarmFile}${change}\n`);
    const { output } = await folder.simulate(
      `${cluster}${confirm}; echo "status $?"; sleep 1; docker -c worker1 ps -q >/dev/null && echo is on`,
    );
    expect(output).toContain(message);
    expect(verdictsIn(output)[limit]).toBe('not tested');
    expect(output).toMatch(/status 1\nis on\n/);
  });

  test('says which repair has failed', async () => {
    const folder = await exported();
    folder.write('swarm.bash', `${swarmFile}power_on() { return 1; }\n`);
    const { output } = await folder.simulate(`${cluster}${confirm} & sleep 20; kill $!; wait $!`);
    expect(output).toContain('NOT REPAIRED: `power_on worker2` failed');
  });
});

describe('a fault that misses the tasks of a passing run', () => {
  const zoned = (a: string, b: string) =>
    `lab cluster --managers 1 --workers 2 --label ${a}:zone=a --label ${b}:zone=b\n`;
  const pinned =
    'docker service create -q --name db --constraint node.hostname==$(echo 1rekrow | rev) -e POSTGRES_PASSWORD=example postgres\n';

  test.each(
    tierItems([
      ['db.running >= 1 within 2m', 'not tested', 1],
      ['eventually all converged', 'not tested', 1],
      ['has quorum', 'held', 0],
      [workload, 'not tested', 1],
    ] as const),
  )('leaves "%s" %s', inBothTiers, async (text, verdict, code) => {
    const folder = new Folder();
    await folder.export('a.sh', zoned('worker1', 'worker2') + pinned, {
      faults: 'crash zone=a for 10s',
      property: text === workload ? [] : [text],
    });
    const { exitCode, output } = await folder.simulate(zoned('worker2', 'worker1') + confirm);
    expect([verdictsIn(output)[text], exitCode]).toEqual([verdict, code]);
  });
});

test('a kill waits for a container that restarts later than in swarmlab', inFullRun, async () => {
  const folder = new Folder();
  const property = 'db.running >= 1 within 1m';
  await folder.export('a.sh', db, { faults: 'kill db at 0s; kill db at 12s', property: [property] });
  const { exitCode, output } = await folder.simulate(`${cluster}lab image postgres --start 15s\n${confirm}`);
  expect([output.match(/fault: kill/g)?.length, verdictsIn(output)[property], exitCode]).toEqual([
    2,
    'held',
    0,
  ]);
});

test('ends after the workload if it can measure no property', inFullRun, async () => {
  const folder = new Folder();
  await folder.export('a.sh', db, { faults: 'crash worker1 for 10s', property: ['eventually all settled'] });
  const { exitCode, output } = await folder.simulate(cluster + confirm);
  expect([exitCode, output]).toEqual([1, expect.stringContaining('no property can be measured')]);
  expect(output).not.toMatch(/fault: crash|Compare the times/);
});
