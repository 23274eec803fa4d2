// A fix is printed only if it works: each one here is applied to the script, as its author would, and run again.

import { expect, test } from 'vitest';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { diagnose } from '../../../src/tools/diagnosis/diagnose.ts';
import { givenRuns } from '../../../src/tools/diagnosis/user-test.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { asEdits, fixesIn, withFix } from '../../pairs/apply-fix.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { campaign, run } = commandsOnScripts('fix');
const script = (image: string, flags: string, property: string) => [
  'lab cluster --managers 1 --workers 3',
  `lab image web:1 ${image}`,
  `docker service create -q --name web --constraint node.role==worker ${flags} web:1`,
  'sleep 15',
  `lab property '${property}'`,
];
const flagsIn = (report: string) =>
  [...(/ fix (.*) repeat /.exec(asEdits(unwrapped(report)))?.[1] ?? '').matchAll(/\((--.*?)\)/g)].map(
    ([, flags]) => flags,
  );

test.each(
  tierItems(
    [
      ['--listens-after 8s', '--replicas 3 -p 80:80', 'web.success = 100%', 'drain', 1, '--health-cmd'],
      ['', '--restart-condition none', 'web.running >= 1 within 1m', 'crash', 1, '--restart-condition any'],
      // A second replica survives the counterexample, but not the loss of two machines.
      ['', '', 'web.running >= 1 within 5s', 'crash', 2, '--replicas 3'],
    ],
    { inGate: (_, i) => i === 1 },
  ),
)(
  'the fix for "%s" with "%s" makes the campaign pass',
  inBothTiers,
  async (image, flags, property, kind, concurrent, expected) => {
    const options = {
      seeds: ['1'],
      faultKinds: [kind],
      targets: ['workers'],
      concurrent,
      rounds: 1,
      verbose: false,
    };
    const fix = flagsIn((await campaign(script(image, flags, property), options)).out).join(' ');
    expect(fix).toContain(expected);
    expect((await campaign(script(image, `${flags} ${fix}`, property), options)).code).toBe(0);
  },
);

test('a service with data gets no second replica and no other machine', async () => {
  const flags = '--constraint node.hostname==worker1 --mount src=rows,dst=/data';
  const { text } = await run(script('', flags, 'web.running >= 1 within 1m'), {
    faults: 'crash worker1 for 2m',
  });
  expect(text).toContain('worker1 is off');
  expect(text).not.toMatch(/^ +fix /m);
  expect(text).toMatch(/^ +no fix +web keeps its data in rows on worker1/m);
});

test('a failed line is not blamed on a service that it does not name', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 0',
    'docker service create -qd --name migrate --restart-condition none alpine true',
    'docker service create -q --name web nginx',
    'set -e; docker service rollback web',
  ];
  const { code, text } = await run(lines, {});
  expect(code).toBe(1);
  expect(text).not.toContain('migrate');
});

test.each([
  ['--exit 1 --after 30s', '', 'image web web:1', '--update-failure-action rollback'],
  ['--memory 400m', '--limit-memory 256m', 'web.running >= 1', '--limit-memory 512m'],
])('the fix for a release with "%s" makes the script pass', async (image, flags, condition, expected) => {
  const lines = (more: string) => [
    `lab cluster --managers 1 --workers 0; lab image web:2 ${image}`,
    `docker service create -q --name web ${more} web:1; docker service update -d --image web:2 web`,
    `sleep 200; set -e; lab expect '${condition}'`,
  ];
  const { text } = await run(lines(flags), {});
  const [, fix] = / fix .*?\((--.*?)\)/.exec(asEdits(unwrapped(text))) ?? [];
  expect(fix).toContain(expected);
  expect((await run(lines(`${flags} ${fix}`), {})).code).toBe(0);
});

test.each([
  ['--replicas 2 --rollback-parallelism 2', '--rollback-parallelism 1'],
  ['--replicas 1', '--rollback-order start-first'],
])('the fix for a rollback with "%s" makes the script pass', inFullRun, async (flags, expected) => {
  const lines = (more: string) => [
    'lab cluster --managers 1 --workers 0; lab image web:1 --stop 5s; lab image web:2 --stop 5s',
    `docker service create -q --name web ${more} web:1; docker service update -q --image web:2 web`,
    "lab property 'web.running >= 1'; docker service rollback -q web",
  ];
  const { text } = await run(lines(flags), {});
  const [, fix] = / fix .*?\((--.*?)\)/.exec(asEdits(unwrapped(text))) ?? [];
  expect(fix, text).toBe(expected);
  expect((await run(lines(`${flags} ${fix}`), {})).code).toBe(0);
});

test('a change that passes only because it blocks the update is no fix', inFullRun, async () => {
  const flags = `--replicas 3 -p 80:80 --update-order start-first --health-cmd true --health-interval 1s`;
  const lines = script('', flags, 'always web responds within 15s');
  const update =
    'lab image web:2 --listens-after 40s; docker service update -d --no-healthcheck --image web:2 web';
  const { code, text } = await run([...lines, update, 'sleep 180'], {});
  expect(code).toBe(1);
  expect(text).not.toContain('replicas-max-per-node');
});

test('a change that breaks another property is no fix', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    'docker service create -q --name web --constraint node.role==worker nginx',
    "sleep 15; lab property 'web.running >= 1 within 5s'",
  ];
  const reportOf = async (...more: string[]) =>
    (await run([...lines, ...more], { faults: 'crash worker2 for 1m' })).text;
  expect(await reportOf()).toContain('--set web.replicas=2');
  expect(await reportOf("lab property 'web.running <= 1'")).not.toContain('web.replicas');
});

test('a fix says so if the update of the script would undo it', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 0; lab image web:2 --memory 400m',
    'docker service create -q --name web web:1',
    'docker service update -d --image web:2 --limit-memory 256m web',
    "sleep 60; set -e; lab expect 'web.running >= 1'",
  ];
  const [fix = ''] = fixesIn((await run(lines, {})).text);
  expect(fix).toContain('(--limit-memory 512m), also in the update of web. Tested');
  expect((await run([withFix(lines.join('\n'), fix)], {})).code).toBe(0);
});

test('a fix that was not tried in the whole test is not called tested', async () => {
  const subject = {
    workload: scriptWorkload(
      { file: 'a.sh', text: script('', '--restart-condition none', 'web.running >= 1 within 1m').join('\n') },
      () => {},
    ),
  };
  const schedule = parseSchedule('faults', 'restart workers');
  const checked = await checkDefinition(subject, { seed: '1', faults: fromSchedule(schedule) });
  const fixAfter = async (allowed: number) => {
    let runs = 0;
    const test = {
      ...givenRuns(subject, ['1', '2', '3'], schedule, {}),
      mayContinue: () => runs++ < allowed,
    };
    return checked.broken && (await diagnose(subject, checked, checked.broken, test)).fix;
  };
  expect(await fixAfter(0)).toBeUndefined();
  // The failing run is made with the change, before the three seeds.
  expect(await fixAfter(3)).toContain('Tried only in 2 runs of the same 3 seeds');
  expect(await fixAfter(4)).toContain('Tested in the same 3 seeds.');
});

test('a service behind a silent manager is kept off the managers', async () => {
  const lines = [
    'lab cluster --managers 3 --workers 1; lab race silent-manager always',
    'docker service create -q --name web --replicas 4 nginx',
    "lab property 'web.running >= 4 within 2m'",
    "lab crash manager1; sleep 2; ssh manager2 'docker ps -q | xargs -r docker kill'; sleep 150",
  ];
  const [fix = ''] = fixesIn((await run(lines, {})).text);
  expect(fix).toBe(
    'Keep web off the managers (--set web.constraint-add=node.role==worker). Tested in this run only.',
  );
});
