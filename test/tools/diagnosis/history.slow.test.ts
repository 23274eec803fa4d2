// A report names the cause that has lasted, and says at least what `lab explain` says about the same moment.

import { expect, test } from 'vitest';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule, scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { counterexampleOf } from '../../../src/tools/campaign/counterexample.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { script } from '../campaign/harness.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run, campaign } = commandsOnScripts();
const cluster = 'lab cluster --managers 1 --workers 2';
const create = 'docker service create -q --name app';
const reportOf = async (lines: string[], flags = {}) =>
  unwrapped((await run([cluster, ...lines], flags)).text);

test('a report says what a rollback has undone', async () => {
  const text = await reportOf([
    `${create} app:1`,
    'docker service update -q --image app:2 app',
    'docker service update -q --rollback-order start-first app',
    'docker service rollback -q app',
    "lab property 'eventually image app app:1 within 10s'",
  ]);
  expect(text).toContain('app runs 1 of 1 tasks: its last change was rolled back.');
  expect(text).toMatch(/ why app: its rollback undid .*, and kept the image app:2\./);
});

test('a report says that a job is done', async () => {
  const text = await reportOf([
    `${create} -d --mode replicated-job --restart-condition any alpine sleep 5`,
    "lab property 'app.running >= 1 within 20s'",
    'sleep 60',
  ]);
  expect(text).toContain(' why app is done: 1 of 1 task is complete.');
  expect(text).not.toContain('No cause is known');
});

test('the failure action is why an update is not rolled back, even if no updater watches', async () => {
  const text = await reportOf([
    'lab image app:2 --exit 1 --after 20s',
    `${create} --update-failure-action continue --update-monitor 1m app:1`,
    'docker service update -d --image app:2 app; sleep 10',
    'docker service update -d --label-add a=b app',
    "lab property 'app.running >= 1 within 2s'",
    'sleep 60',
  ]);
  expect(text).toContain('does not roll back, because the failure action is continue');
});

test('the title names the lost machine, and not the port that its old task holds when it returns', async () => {
  const port = '-p mode=host,published=443,target=443';
  const mount = '--mount type=bind,src=/etc/hostname,dst=/etc/h,ro';
  const report = await run(
    [
      'lab cluster --managers 1 --workers 3',
      'docker node update --label-add edge=true worker1',
      `docker service create -q --name proxy --constraint node.labels.edge==true ${port} ${mount} nginx`,
      "lab property 'proxy.running >= 1 within 1m'",
    ],
    { faults: 'crash worker1 at 0s for 1m' },
  );
  const text = unwrapped(report.text);
  expect(text).toMatch(/proxy\.1 waits for a node, because worker1 (is|was) off\./);
  expect(text).not.toContain('port already in use');
});

test('a needless fault is left out, although it has changed the version of a node', async () => {
  const { text } = await run([
    'lab cluster --managers 3 --workers 1',
    'docker node update --label-add disk=ssd worker1',
    `${create} --mode global --constraint node.labels.disk==ssd nginx`,
    'lab crash manager1; sleep 30',
    'ssh manager2 docker node update --label-rm disk worker1; sleep 10',
    "lab expect 'app.running = 1'",
  ]);
  expect(text).toContain('no node meets the constraint');
  expect(unwrapped(text)).not.toContain(' fault manager1 loses power');
});

test('an outage that a repair has kept short is said to be endless after a longer fault', async () => {
  const { text } = await campaign(
    [
      cluster,
      `${create} --restart-condition none --constraint node.hostname==worker1 nginx`,
      "lab property 'app.running >= 1 within 2s'",
    ],
    { seeds: ['1'], faultKinds: ['pause'] },
  );
  expect(unwrapped(text)).toMatch(/ outage \ds; if the fault lasts longer, it does not end/);
});

test('a report says that the only allowed machine has left the swarm', async () => {
  const text = await reportOf([
    `${create} --constraint node.hostname==worker1 nginx`,
    "lab property 'app.running >= 1 within 40s'",
    'ssh worker1 docker swarm leave; sleep 60',
  ]);
  expect(text).toContain('app.1 waits for a node, because worker1 is no longer in the swarm.');
});

test('shrinking does not turn a lost quorum into an election', async () => {
  const workload = script("lab cluster --managers 3 --workers 0; lab property 'has quorum within 5s'");
  const subject = { workload, properties: [] };
  const schedule = parseSchedule('faults', 'crash manager1,manager2 at 0s for 1m');
  const { broken: failure } = await checkDefinition(subject, { seed: '1', faults: fromSchedule(schedule) });
  const shrunk = failure && (await counterexampleOf(subject, { seed: '1', schedule, failure }, () => true));
  expect(shrunk && scheduleText(shrunk.schedule)).toBe('crash manager1,manager2 at 0s for 30s');
});
