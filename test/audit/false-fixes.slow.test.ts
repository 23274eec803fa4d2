// Fixes and advice that are false by construction. Each check must report its own.

import { expect, test } from 'vitest';
import { checkAdvice, occasionOf } from './checks/advice.ts';
import { checkFixes } from './checks/fixes.ts';
import { Findings } from './findings.ts';
import { checkAdviceRows, runOf } from './front-ends/fixes.ts';
import { type Incident, lastSecond, stepOf } from './incident.ts';
import { type Program, pollProgram } from './program.ts';

const pinned: Incident = {
  ...{ seed: '3', managers: 1, workers: 2, image: 'plain:1', condition: 'one', limit: 10, asked: 40 },
  flags: { '--replicas': '1', '--constraint': 'node.hostname==worker1' },
  steps: [stepOf('crash worker1 at 30s')],
};
const pin = '--constraint node.hostname==worker1';
const elsewhere = `--constraint node.hostname==worker2 instead of ${pin}`;
/** The seed decides whether the task then runs on the worker that crashes. */
const lucky = `Let web run on other machines (--constraint node.role==worker instead of ${pin})`;

async function findingsOf(title: string, fix: string, incident = pinned): Promise<Findings> {
  const findings = new Findings();
  await checkFixes(findings, runOf(incident), `  ${title}\n  fix       ${fix}\n`);
  return findings;
}

const falseKinds = ({ falseClaims }: Findings) => [
  ...new Set(falseClaims.map((claim) => claim.split(':')[0])),
];

test.each([
  ['fix in the same test', 'worker1 is off.', 'Give web 2 replicas (--replicas 2). Tested in this run only.'],
  [
    'fix without a part',
    'worker1 is off.',
    `Move web (${elsewhere}), and give web 2 replicas (--replicas 2). Tested in this run only.`,
  ],
  [
    'fix for the cause',
    'The managers have no quorum.',
    `Give web 2 replicas (--replicas 2 ${elsewhere}). Tested in this run only.`,
  ],
  ['fix from its words', 'worker1 is off.', 'Make web more robust. Tested in this run only.'],
  ['fix with another seed', 'worker1 is off.', `${lucky}. Tested in the same campaign.`],
])('the check "%s" reports a planted fix', async (check, title, fix) => {
  expect(falseKinds(await findingsOf(title, fix))).toEqual([check]);
});

test('a fix of one run that fails with another seed is only counted', async () => {
  const { falseClaims, checked } = await findingsOf('worker1 is off.', `${lucky}. Tested in this run only.`);
  expect(falseClaims).toEqual([]);
  expect([...checked.keys()]).toContain('fix of one run violated with another seed');
});

const onWorkers = { '--constraint': 'node.role==worker' };
const volume = { ...onWorkers, '--mount': 'source=data,target=/data' };
const oneEach = { '--replicas': '2', '--replicas-max-per-node': '1' };
const besideDrained: Incident = {
  ...pinned,
  limit: 40,
  inactive: { worker2: 'drain' },
  flags: { '--replicas': '1', ...volume },
};
const twoDatabases: Incident = { ...pinned, condition: 'all', limit: 40, flags: { ...oneEach, ...volume } };
const twoReplicas: Incident = { ...pinned, flags: { '--replicas': '2', ...onWorkers } };
const earlyCheck: Incident = { ...twoReplicas, moment: { at: 35, expects: '=' } };
const onOnlyManager: Incident = {
  ...pinned,
  condition: 'quorum',
  limit: 40,
  flags: { ...volume, '--replicas': '1', '--constraint': 'node.role==manager' },
  steps: [stepOf('cut worker1 at 30s for 8s')],
};
const keepData = (machine: string) =>
  `pin web to the machine with its data (--constraint node.hostname==${machine})`;
const activate = 'docker node update --availability active worker2';
const tooMany = 'Give web 3 replicas (--replicas 3 --replicas-max-per-node 1)';

test.each<[string[], Incident, string]>([
  [
    ['fix keeps the data'],
    {
      ...besideDrained,
      workers: 1,
      inactive: { manager1: 'drain' },
      flags: { '--mount': volume['--mount'] },
    },
    'Activate manager1 (docker node update --availability active manager1)',
  ],
  [
    ['fix keeps each replica at its data', 'fix adds no writer'],
    twoDatabases,
    'Allow 2 replicas of web per node (--replicas-max-per-node 2)',
  ],
  [['fix keeps the data in a crash'], { ...onOnlyManager, seed: '1' }, 'Use 3 managers'],
  [[], onOnlyManager, `Use 3 managers, and ${keepData('manager1')}`],
  [
    ['fix adds no database'],
    { ...pinned, image: 'redis:7 redis-server --appendonly yes', steps: [] },
    'Give web 2 replicas (--replicas 2)',
  ],
  [['fix leaves no task missing'], twoReplicas, tooMany],
  [
    ['fix leaves no task missing', 'fix breaks no command'],
    {
      ...twoReplicas,
      steps: [stepOf('30 service update -d --image slow:2 web')],
      moment: { at: 33, expects: 'responds', waits: true },
    },
    tooMany,
  ],
  [['fix lasts'], { ...earlyCheck, workers: 3 }, 'Give web 3 replicas (--replicas 3)'],
  [
    [],
    earlyCheck,
    `Wait before the check (lab.until('web.running = 2')): its condition became true at 02:30.000, 15s later`,
  ],
])('the checks %j report the harm of a fix that was only tried', async (checks, incident, fix) => {
  const findings = await findingsOf('web is down.', `${fix}. Tried only in the failing run.`, incident);
  expect(falseKinds(findings)).toEqual(checks);
  expect([findings.checked.get('fix'), findings.isGrave]).toEqual([1, checks.length > 0]);
});

test('a pin is reported if the rest of its fix does no harm', async () => {
  const fix = `Shorten the restart delay of web (--restart-delay 1s), and ${keepData('worker1')}. Tested in this run only.`;
  const incident = { ...pinned, flags: { ...pinned.flags, ...volume }, limit: 5, workers: 1 };
  const steps = [stepOf('kill web on worker1 at 30s')];
  expect(falseKinds(await findingsOf('web is down.', fix, { ...incident, steps }))).toEqual([
    'fix without its pin',
  ]);
});

const calm: Incident = { ...pinned, steps: [] };

test.each<[string[], Incident, string]>([
  [['advice is accepted'], pinned, 'docker node update --availability active worker9'],
  [['advice has an effect'], calm, 'docker service update web'],
  [['advice has an effect'], pinned, activate],
  [['advice keeps the data'], besideDrained, activate],
  [['advice keeps the data'], { ...besideDrained, flags: { '--mode': 'global', ...volume } }, activate],
  [['advice keeps the data in a crash'], { ...besideDrained, steps: [] }, activate],
  [
    ['advice keeps each replica at its data', 'advice adds no writer'],
    twoDatabases,
    'docker service update --replicas-max-per-node 2 web',
  ],
  [['advice keeps the containers'], calm, 'docker node update --availability drain worker1'],
  // A replica that has never run has no data to lose.
  [[], { ...twoDatabases, inactive: { worker2: 'drain' }, steps: [] }, activate],
  // This command still waits when its time is over.
  [
    [],
    calm,
    'docker service scale web=2 && docker service update --replicas-max-per-node 1 --replicas 3 web',
  ],
])('the checks %j report planted advice', async (checks, incident, line) => {
  const findings = new Findings();
  await checkAdvice(findings, occasionOf(incident, 80), [line]);
  expect(falseKinds(findings)).toEqual(checks);
  expect(findings.checked.get('advice')).toBe(1);
});

test('a repair among the commands of advice is made too', async () => {
  const findings = new Findings();
  const report = '  advice    Restart worker1. Move web (docker service update --force web).\n';
  const [script] = await checkAdviceRows(findings, runOf(pinned), report);
  expect(findings.falseClaims).toEqual([]);
  expect(script).toMatch(/in worker1; do lab restart \$host; done\n.*\n.*--force web/);
});

test('the command of a row advice is run at the moment of the failure', async () => {
  const findings = new Findings();
  const report = '  advice    Remove the node (docker node\n            rm worker1).\n';
  const [script] = await checkAdviceRows(findings, runOf(pinned), report);
  expect(findings.falseClaims).toEqual([expect.stringMatching(/^advice is accepted.*is not down/)]);
  expect(script).toMatch(/lab wait to 140\d{3}ms\ntimeout 60 ssh manager1 'docker node rm worker1'/);
});

test('a scenario and its script are the same run, so the advice of one fits the other', async () => {
  const incident = { ...besideDrained, steps: [stepOf('30 service update -d --image tiring:2 web')] };
  const tasksOf = async (program: Program) =>
    (await pollProgram(program)).snapshots.find(({ at }) => at === 200)?.tasks;
  const tasks = await tasksOf(runOf(incident).program);
  expect(tasks?.length).toBeGreaterThan(2);
  expect(await tasksOf(occasionOf(incident, lastSecond))).toEqual(tasks);
});
