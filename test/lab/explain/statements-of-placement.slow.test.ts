// Compares the rarer statements about placement with what Docker prints.

import { expect, test } from 'vitest';
import { create, onWorkers, ps, staged } from './staged.ts';

const node = 'docker node update';

test('an image for another platform', async () => {
  const { explain, chain, cause, output } = await staged(
    `lab image app:1 --platform linux/arm64; ${create} app:1; sleep 5`,
  );
  expect(await output(ps('Error'))).toContain('unsupported platform on 3 nodes');
  expect(chain('app.1')).toContain(
    'The scheduler finds an unsupported platform on manager1, worker1 and worker2.',
  );
  expect(cause()).toContain('Its image is built only for linux/arm64.');
  const actual = await output("docker node inspect worker1 -f '{{.Description.Platform.Architecture}}'");
  const { line, nodes } = explain('why-not worker1 for app');
  expect(line).toBe(`worker1 does not qualify for app.1: platform linux/${actual}.`);
  expect(JSON.stringify(nodes)).toContain(`needs linux/arm64, is linux/${actual}`);
});

test('a volume driver that no node has', async () => {
  const { explain, chain, output } = await staged(
    `${create} --mount type=volume,src=data,dst=/data,volume-driver=rexray app:1; sleep 5`,
  );
  expect(await output(ps('Error'))).toContain('missing plugin on 3 nodes');
  expect(chain('app.1')).toContain('The scheduler finds a missing plugin on manager1, worker1 and worker2.');
  expect(JSON.stringify(explain('app.1').nodes)).toContain('has no volume plugin rexray');
});

test('a label that keeps a task off a node', async () => {
  const { explain, output } = await staged(
    `${create} --constraint node.hostname==worker1 --constraint node.labels.disk!=hdd app:1; sleep 5`,
    '--label worker1:disk=hdd',
  );
  expect(explain('why-not worker1 for app').ifOnly).toBe('With no label disk=hdd, worker1 qualifies.');
  expect(await output(`${node} --label-rm disk worker1 >/dev/null; sleep 5; ${ps('Node')}`)).toBe('worker1');
});

test('a constraint without the prefix of a label', async () => {
  const { chain, output } = await staged(`${create} --constraint zone==a app:1; sleep 5`);
  expect(chain('app.1').at(-1)).toMatch(
    /^The scheduler does not know the key zone\. .* node\.labels\.zone\.$/,
  );
  const label = `${node} --label-add zone=a worker1 >/dev/null; sleep 5`;
  expect(await output(`${label}; ${ps('CurrentState')}`)).toMatch(/^Pending/);
});

test('a preference for a label that no node has', async () => {
  const { chain, output } = await staged(`${create} --placement-pref spread=node.labels.zone app:1; sleep 5`);
  expect(chain('app').at(-1)).toBe(
    'The scheduler spreads only over labels, and no node has one that node.labels.zone names.',
  );
  expect(await output('docker node ls -q -f node.label=zone')).toBe('');
});

test('a preference picks the only node of a zone, although another node has fewer tasks', async () => {
  const { explain, chain, output } = await staged(
    `${node} --availability pause worker2
    docker service create -q --name other --constraint node.hostname==worker1 other:1
    ${node} --availability pause worker1; ${node} --label-add zone=b worker2; ${node} --label-add zone=b manager1
    ${create} --placement-pref spread=node.labels.zone app:1; sleep 5
    ${node} --availability active worker1; ${node} --availability active worker2
    docker service scale -d app=2; sleep 5`,
    '--label worker1:zone=a',
  );
  expect(await output(ps('Name Node'))).toBe('app.1 manager1\napp.2 worker1');
  expect(chain('placement app.2').at(-1)).toBe(
    'The scheduler picks worker1: no other node in that group qualifies.',
  );
  expect(explain('why-not worker2 for app.2').line).toBe(
    'worker2 qualified for app.2, but worker1 ranked first: placement preferences apply before task counts.',
  );
});

test('why a second task is not beside the first, on a later node, or on a node that is paused now', async () => {
  const { explain, output } = await staged(
    `${create} app:1; sleep 5; docker service scale -d app=2; sleep 5; lab node add worker3; sleep 5`,
  );
  const [first = '', second] = (await output(ps('Node'))).split('\n');
  expect(explain(`why-not ${first} for app.2`).line).toBe(
    `${first} qualified for app.2, but ${second} ranked first: 0 of the service's tasks to 1.`,
  );
  expect(explain('why-not worker3 for app.2').line).toBe(
    'worker3 was not in the swarm when app.2 was scheduled.',
  );
  const paused = await staged(`${create} app:1; sleep 5; ${node} --availability pause ${second}`);
  expect(paused.explain(`why-not ${second} for app`).line).toBe(
    `${second} qualified when app.1 was placed, but the filter ready rejects it now.`,
  );
});

test('a node on which the service has failed ranks last', async () => {
  const { explain, output } = await staged(
    `lab image app:1 --on worker1 --exit 1 --after 1s; docker swarm update --task-history-limit 50
    ${node} --availability pause worker2; ${create} ${onWorkers} --restart-delay 1s app:1; sleep 20
    ${node} --availability active worker2; sleep 20`,
  );
  const failures = (await output(ps('Node CurrentState'))).match(/worker1 Failed/g)?.length;
  expect(explain('why-not worker1 for app').line).toBe(
    `worker1 qualified for app.1, but worker2 ranked first: 0 failures to ${failures}.`,
  );
});

test('a batch is assigned round-robin, even to the fullest node', async () => {
  const setWorkers = (to: string) => `for n in worker1 worker2; do ${node} --availability ${to} $n; done`;
  const { explain, chain, output } = await staged(
    `${setWorkers('pause')}; ${create} --replicas 3 app:1; sleep 5
    ${setWorkers('active')}; docker service scale -d app=10; sleep 5`,
  );
  const placed = await output(ps('Name Node'));
  expect([placed.match(/manager1/g)?.length, placed.match(/worker1/g)?.length]).toEqual([4, 2]);
  expect(placed).toContain('app.10 manager1');
  expect(chain('placement app.10').at(-1)).toMatch(/round-robin, and manager1 is next\.$/);
  const { line, ifOnly } = explain('why-not worker1 for app.10');
  expect(line).toBe('The scheduler puts app.10 on manager1: it assigns the batch round-robin.');
  expect(ifOnly).toBeUndefined();
});

test.each([
  ['worker2', 'worker1 was passed over for app.1: 3 scheduler filters rejected it then.'],
  ['', 'worker1 does not qualify for app.1: 3 scheduler filters reject it.'],
])('a node that is paused, too small and without a label (task on "%s")', async (host, line) => {
  const { explain, output } = await staged(
    `${node} --availability pause worker1
    ${create} --reserve-memory 10g --reserve-cpu 6 --constraint node.labels.disk==ssd app:1; sleep 5`,
    host && `--label ${host}:disk=ssd --memory ${host}=16g --cpus ${host}=8`,
  );
  expect(await output(ps('Node'))).toBe(host);
  expect(explain('why-not worker1 for app').line).toBe(line);
});

test('a node that qualifies before the scheduler has tried again', async () => {
  const { explain, output } = await staged(
    `${create} --constraint node.labels.db==1 app:1; sleep 5; ${node} --label-add db=1 worker1`,
  );
  expect(explain('why-not worker1 for app').line).toBe('worker1 qualifies for app.1, which has no node yet.');
  expect(await output(`sleep 1; ${ps('Node')}`)).toBe('worker1');
});

test('a global service whose task may not be restarted', async () => {
  const { explain, chain, output } = await staged(
    `${create} --mode global --restart-condition none app:1; sleep 5; lab kill app worker1; sleep 30`,
  );
  expect(await output(ps('Node DesiredState', '-f node=worker1'))).toBe('worker1 Shutdown');
  expect(explain('why-not worker1 for app').line).toBe('The orchestrator keeps no task of app on worker1.');
  expect(chain('why-not worker1 for app').at(-1)).toMatch(/ended and the restart policy allows no other\.$/);
});

test.each(['global', 'global-job'])('a new %s service has no task yet, and then gets all', async (mode) => {
  const { record, chain, output } = await staged(`${create} --mode ${mode} app:1`);
  expect(record.state()?.list('task')).toEqual([]);
  expect(chain('placement app').at(-1)).toMatch(/the last reconciliation has created none there\.$/);
  expect((await output(`sleep 1; ${ps('Node')}`)).split('\n')).toHaveLength(3);
});
