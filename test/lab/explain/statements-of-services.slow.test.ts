// Compares the rarer statements about services, their updates and their tasks with what Docker prints.

import { expect, test } from 'vitest';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { explain as explainIn, play, reader } from './harness.ts';
import { create, onWorkers, ps, replicas, staged, update, updateState } from './staged.ts';

const onManager = '--constraint node.role==manager';
const leader = "$(docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | grep Leader | cut -d' ' -f1)";

test.each([
  ['replicated', 'app runs 0 of 1 tasks: the orchestrator has not created 1 task yet.'],
  ['replicated-job', 'app: 0 of 1 task is complete.'],
])('a %s service in the moment after its creation', async (mode, line) => {
  const { record, explain } = await staged(`${create} --mode ${mode} app:1`);
  expect(record.state()?.list('task')).toEqual([]);
  expect(explain('app').line).toBe(line);
});

test('a task without networks is new until the allocator has processed it', () => {
  const swarm = play({ managers: 1, workers: 0 }, (lab) => {
    lab.service.create('app', { image: 'app:1' });
    lab.until('a task exists', () => lab.tasks('app').length > 0);
  });
  expect(reader(swarm).list('task')).toMatchObject([{ status: { state: TaskState.New }, networks: [] }]);
  expect(explainIn(swarm.world, 'app.1')).toMatchObject({
    line: 'app.1 is new: the allocator has not processed it yet.',
    rule: { text: 'Every task passes through the allocator, even if it has no networks.' },
  });
});

test('a network that has got no subnet keeps a task new', async () => {
  const { explain, output } = await staged(
    `docker network create -d overlay --subnet 10.0.0.0/24 clash; ${create} --network clash app:1; sleep 20`,
  );
  expect(await output(ps('CurrentState'))).toMatch(/^New/);
  expect(explain('app').line).toBe('app runs 0 of 1 tasks: app.1 waits for the allocator.');
});

test('a new task gets the digest that the tag had at the creation of the service', async () => {
  const { chain, output } = await staged(
    `${create} app:1; sleep 5; lab image app:1 --content new; docker service scale -d app=2; sleep 5`,
  );
  const digest = async (command: string) => /sha256:\w{12}/.exec(await output(command))?.[0];
  const [pinned, current] = [await digest(ps('Image', '-f name=app.2')), await digest('docker pull app:1')];
  expect(pinned).not.toBe(current);
  expect(chain('app').at(-1)).toBe(
    `The orchestrator creates app.2 with the pinned digest ${pinned}, although the tag points to ${current}.`,
  );
});

test('a paused update whose failed task is no longer listed', async () => {
  const { explain, output } = await staged(
    `docker swarm update --task-history-limit 1; lab image app:2 --start-error no; ${create} app:1; sleep 5
    ${update} --image app:2 app; sleep 10; lab image app:2; sleep 30`,
  );
  expect(await output(updateState)).toBe('paused');
  expect(explain('app').line).toMatch(/^The updater pauses app: 1 of 1 task failed, above its limit/);
});

test('an update with the failure action continue completes while its tasks crash', async () => {
  const { explain, output } = await staged(
    `lab image app:2 --exit 1 --after 1s; ${create} app:1; sleep 5
    ${update} --update-failure-action continue --image app:2 app; sleep 30`,
  );
  expect(await output(`${updateState}; ${ps('Error')}`)).toMatch(/^completed.*non-zero exit/s);
  expect(explain('app').line).toBe(
    'app runs 0 of 1 tasks: its update ignores crashes, with failure action continue.',
  );
});

test('a new leader completes an update, and misses a crash within the monitor period', async () => {
  const release = `lab image app:2 --exit 1 --after 50s; ${create} ${onWorkers} --update-monitor 90s app:1; sleep 5
    ${update} --image app:2 app; sleep 10`;
  const watched = await staged(release, '--managers 3');
  expect(await watched.output(`sleep 70; ${updateState}`)).toBe('paused');
  const { explain, output } = await staged(
    `${release}; ssh ${leader} systemctl restart docker; sleep 45`,
    '--managers 3',
  );
  expect(await output(`${updateState}; ${ps('Error')}`)).toMatch(/^completed.*non-zero exit/s);
  expect(explain('app')).toMatchObject({
    line: 'app runs 1 of 1 tasks: no updater was watching when its new task crashed.',
    rule: { text: expect.stringMatching(/^A new leader resumes an update, and completes it at once/) },
  });
});

test('an update that takes the harmful side of a race, and the setting that avoids it', async () => {
  const release = (flags: string) =>
    staged(`lab race extra-slot always; lab image app:2 --unhealthy; ${create} --replicas 3 app:1; sleep 5
      ${update} ${flags} --image app:2 app; sleep 90`);
  const slotsReached = `${ps('Name Image')} | grep app:2 | sort -u | wc -l`;
  const { explain, chain, output } = await release('');
  expect(chain('app')).toContain(
    'The updater loses a race: it replaces one more task before it sees the failure.',
  );
  expect(await output(slotsReached)).toBe('2');
  expect(explain('app').youCan).toContain(
    'To avoid the race extra-slot, add --update-delay 10s to the next update.',
  );
  expect(await (await release('--update-delay 10s')).output(slotsReached)).toBe('1');
});

test('a start-first update is no deadlock if another service holds the port', async () => {
  const port = 'mode=host,published=80,target=80';
  const { explain, output } = await staged(
    `docker service create -q --name other --mode global -p ${port} other:1
    ${create} --update-order start-first app:1; sleep 5; ${update} --publish-add ${port} app; sleep 10`,
  );
  expect(explain('app').line).toMatch(
    /^The update of app waits for app\.1: no suitable node \(host-mode port/,
  );
  expect(await output(`docker service rm other; sleep 30; ${updateState}`)).toBe('other\ncompleted');
});

test('a task whose error is too long for the line', async () => {
  const error = 'the program could not open its settings because the file is not where the image expects it';
  const { explain, output } = await staged(
    `lab image app:1 --start-error '${error}'; ${create} app:1; sleep 22`,
  );
  const { length } = (await output(ps('CurrentState'))).match(/Failed/g) ?? [];
  expect(explain('app.1').line).toMatch(new RegExp(`^app\\.1 has ended ${length} times; it restarts in`));
});

test('a task whose exit the managers do not know yet', async () => {
  const { record, explain } = await staged(
    `${create} ${onManager} app:1; sleep 5; docker kill $(docker ps -q)`,
  );
  expect(record.state()?.list('task')).toMatchObject([{ status: { state: TaskState.Running } }]);
  expect(explain('app.1').line).toBe('app.1 has ended on manager1, and the managers do not know yet.');
});

test('a task on a machine that has just been cut off', async () => {
  const { explain, output } = await staged(
    `${create} --constraint node.hostname==worker1 app:1; sleep 5; lab isolate worker1; sleep 2`,
  );
  expect(await output(`ssh worker1 docker ps --format '{{.State}}'; ${replicas}`)).toBe('running\n1/1');
  expect(explain('app.1').line).toMatch(/^app\.1 still runs: worker1 has been cut off .* has not noticed\.$/);
});

test('a task of a removed service', async () => {
  const { explain, output } = await staged(
    `${create} ${onManager} app:1; sleep 5; docker service rm app; sleep 20`,
  );
  expect(await output('docker ps -aq')).toBe('');
  expect(explain('app.1').line).toMatch(/^app\.1 is gone: app was removed at 00:07\./);
});

test('a service has not converged while a removed machine still runs it', async () => {
  const { explain, output } = await staged(
    `${create} --mode global app:1; sleep 10; lab pause worker1; sleep 90
    docker node rm --force worker1; sleep 30; lab resume worker1; sleep 30`,
  );
  expect(await output('ssh worker1 docker ps -q | wc -l')).toMatch(/^1\b/);
  expect(explain('app').line).toMatch(/tasks: it also runs on worker1, unknown to the managers\.$/);
});
