// Causes that are recorded where they happen: commands as they were written, changed settings, and waits.

import { expect, test } from 'vitest';
import { explanationText, type Lab, runScenario } from '../../../src/index.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { unwrapped } from '../../tools/report/unwrapped.ts';
import { commandsOnScripts } from '../../tools/sweep/commands.ts';

const { run } = commandsOnScripts();
const cluster = { managers: 1, workers: 2 };
const printed = async (...lines: readonly string[]) =>
  (await run(['lab cluster --managers 1 --workers 2 --label worker1:room=a', ...lines], {})).text;
const failureOf = (script: (lab: Lab) => void, limits = {}) =>
  assertScenario({ title: 'A test', cluster, limits, script }).then(
    () => '',
    ({ message }) => unwrapped(message),
  );

test('an update in a scenario is quoted with its flags, and names the setting that replaced the task', () => {
  let text = '';
  const script = (lab: Lab) => {
    lab.service.create('edge', { image: 'nginx', restart: { condition: 'any' } });
    lab.untilConverged('edge');
    lab.service.update('edge', { restart: { condition: 'none' } });
    lab.wait('1m');
    text = explanationText(lab.explain('edge'));
  };
  runScenario({ title: 'One setting', cluster, script });
  expect(text).toMatch(/^edge .* because restart-condition changed\.\n.*--restart-condition none edge/);
});

test('a command of a script is quoted with its line, also beside a later one in the background', async () => {
  const text = await printed(
    'docker service create -q --name web nginx &',
    'docker service create -q --name api nginx; wait',
    'lab explain web',
  );
  expect(text).toMatch(/"docker service create -q --name web nginx" on manager1\. \(\S+: line 2\)/);
});

test('a rollback to a removed secret names the secret, which is a subject too', async () => {
  const text = await printed(
    'for name in old new; do echo x | docker secret create $name -; done',
    'docker service create -q --name api --secret old api:1',
    'docker service update -q --secret-rm old --secret-add new api',
    'docker secret rm old; docker service rollback -d api; sleep 30',
    'lab explain api; lab explain old',
  );
  expect(text).toContain('its rollback is paused, because api:1 needs the secret old, which was removed.');
  expect(text).toMatch(/old was removed at .* of api needs it\.\n.*"docker secret rm old"/);
});

test('a port and a volume are subjects, and a refused request names the port that is not published', async () => {
  const text = await printed(
    'docker service create -q --name dns -p 53:53/udp --mount "src=zone{{.Task.Slot}},dst=/zones" nginx',
    'curl -s manager1:53 || lab explain request; lab explain 53/udp; lab explain zone1',
  );
  expect(text).toContain('no service publishes 53/tcp, and dns only 53/udp.');
  expect(text).toContain('53/udp: dns publishes 53/udp for its port 53, on every node.');
  expect(text).toMatch(/zone1 is local to \w+: a task on another machine/);
});

test('a placement says that a preference has had no effect', async () => {
  const text = await printed(
    'docker service create -q --name api --placement-pref spread=room nginx',
    'lab explain placement api',
  );
  expect(text).toMatch(/the preference room has no effect.*node\.labels\.room/s);
});

test('a service whose data stayed on another machine has not simply converged', async () => {
  const text = await printed(
    'docker service create -q --name db --constraint node.role==worker --mount src=rows,dst=/data nginx',
    'docker node update --availability drain $(docker service ps --format {{.Node}} db); sleep 30; lab explain db',
  );
  expect(text).toContain('db runs 1 of 1 tasks, but its newest task started without the old data.');
});

test('a refused command is the cause, for a subject that is well and for one that does not exist', async () => {
  const text = await printed(
    'docker service create -q --name web -p 80:80 nginx',
    'docker service create -q --name api -p 80:80 nginx || lab explain api',
    'docker service update -q --secret-add none web; echo x | docker secret create key -',
    'docker service update -q --secret-add key web; docker secret rm key || lab explain key; lab explain web',
  );
  expect(text).toMatch(
    /--name api -p 80:80 nginx" has failed: .*port '80' is already in use by service 'web'/,
  );
  expect(text).toMatch(/"docker secret rm key" has failed: .*is in use by the following service: web/);
  expect(text).toContain('its last update replaced 1 task, because secrets changed.');
});

test('a deploy names the settings that an existing network has not got', async () => {
  const deploy = (settings: string) =>
    `echo '{services: {web: {image: nginx, networks: [back]}}, networks: {back: {${settings}}}}' | docker stack deploy -d -c - shop`;
  const lines = [deploy('internal: true'), 'sleep 20', deploy('internal: true'), 'lab explain shop'];
  const text = await printed(
    ...lines,
    deploy('internal: true, attachable: true'),
    'lab explain shop_back; docker run --rm --network shop_back alpine true || lab explain shop_back',
  );
  expect(text).toMatch(
    /No service of the stack shop shows a problem.*has not changed attachable of shop_back/s,
  );
  expect(text).toMatch(/alpine true" has failed: .*not manually attachable/);
});

test('a job that a new leader has run again names that leader', async () => {
  const { text } = await run(
    [
      'lab cluster --managers 3 --workers 0; lab image gc:1 --exit 1 --after 2s',
      'docker service create -d --name gc --restart-condition none --mode replicated-job gc:1; sleep 20',
      'lab explain gc; lab lead manager2; sleep 30; lab explain gc; lab story',
    ],
    {},
  );
  expect(text).toMatch(/Nothing changes in the next 3 minutes\.\ngc ran again: manager2 became leader/);
  expect(text).toContain('creates gc.0 (gc:1)');
});

test('a migration that has paused its update by ending is not to be rolled back', async () => {
  const text = await printed(
    'for tag in 1 2; do lab image migrate:$tag --exit 0 --after 2s; done',
    'docker service create -d --name migrate --restart-condition none migrate:1; sleep 20',
    'docker service update -d --image migrate:2 migrate; sleep 30; lab explain migrate; lab explain migrate.1',
  );
  expect(text).toContain('its update is paused, because migrate:2 has exited with code 0.');
  expect(text).not.toContain('service rollback');
});

test.each([
  ['start-first', 'its start-first update ran two containers on rows at once.'],
  ['stop-first', 'its last update replaced 1 task, because it was forced.'],
])('a %s update of a service with a volume', async (order, line) => {
  const text = await printed(
    `docker service create -q --name db --constraint node.labels.room==a --update-order ${order} --mount src=rows,dst=/data nginx`,
    'docker service update -q --force db; lab explain db',
  );
  expect(text).toContain(line);
});

const tmpfs = 'src=logs,dst=/l,volume-opt=type=tmpfs,volume-opt=device=tmpfs';

test.each([
  [
    'a volume keeps its first options',
    [
      `create --name web --constraint node.labels.room==a --mount ${tmpfs} nginx`,
      `update --mount-add ${tmpfs},volume-opt=o=size=9m web`,
    ],
    'web: worker1 keeps logs with the options of its creation.',
  ],
  [
    'a label replaces no task',
    ['create --name web nginx', 'update --label-add a=b web'],
    'of labels, has replaced no task',
  ],
  [
    'a preference excludes no node',
    ['create --name web --replicas 2 --placement-pref spread=node.labels.room nginx'],
    'the nodes without node.labels.room get a share too',
  ],
  [
    'a new machine gets no task',
    ['create --name web --replicas 4 nginx; lab node add worker3; sleep 20'],
    'worker3 came too late, and running tasks never move',
  ],
  [
    'an update leaves a gap',
    ['create --name web nginx', 'update --force web'],
    'stop-first, so no task serves for',
  ],
])('a service that is well: %s', async (_, commands, line) => {
  const lines = commands.map((each) => `docker service ${each.replace(' ', ' -q ')}`);
  expect(await printed(...lines, 'lab explain web')).toContain(line);
});

test('a command that fails without a reason is explained by the error that it has printed, also in a scenario', () => {
  let text = '';
  const script = (lab: Lab) => {
    lab.docker('network create -d overlay back');
    lab.docker('service create -q --name web --network back nginx');
    lab.rejection(() => lab.docker('network rm back'));
    text = lab.explain('back').line;
  };
  runScenario({ title: 'In use', cluster, script });
  expect(text).toMatch(/^"docker network rm back" has failed: .*is in use by service/);
});

test('a port whose service is down has its cause, and its remedy leads back to the data', async () => {
  const text = await printed(
    'docker service create -q --name db -p 5432:80 --constraint node.hostname==worker1 --mount src=rows,dst=/data nginx',
    'docker service update -d --constraint-rm node.hostname==worker1 --constraint-add node.labels.db==true db',
    'sleep 20; lab explain 5432',
  );
  expect(text).toMatch(/waits for db.1.*You can: Roll back/s);
});

test('a warning of the client is the cause for a port', async () => {
  const text = await printed(
    `echo '{services: {web: {image: nginx, ports: ["127.0.0.1:81:80"]}}}' | docker stack deploy -d -c - shop`,
    'sleep 20; lab explain 81',
  );
  expect(text).toContain('has left something out: "ignoring IP-address (127.0.0.1:81:80/tcp)');
});

test('a lost manager that was replaced and not removed is named as a member', async () => {
  const { text } = await run(
    [
      'lab cluster --managers 3 --workers 1; lab crash manager2; sleep 30; docker node promote worker1; sleep 30',
      'lab crash manager3; sleep 60; lab explain leader',
    ],
    {},
  );
  expect(text).toContain('worker1 joins as one more manager: manager2 still counts');
});

test('a drained node still counts the task that is stopping there', async () => {
  const text = await printed(
    'lab image slow:1 --stop 8s; docker service create -q --name web --constraint node.labels.room==a slow:1',
    'docker node update --availability drain worker1; sleep 2; lab explain worker1',
  );
  expect(text).toContain('it gets no new tasks, and has 1.');
});

test('lab explain says what a command waits for', async () => {
  const text = await printed(
    'docker service create -q --name web --constraint node.labels.rom==a nginx &',
    'sleep 20; lab explain; kill %1',
  );
  expect(text).toContain('waits for web to converge: no node meets the constraint node.labels.rom==a.');
});

test.each([
  [{ time: '2m' }, {}, 'virtual time limit'],
  [{}, {}, 'can never end'],
  [{}, { timeout: '2m' }, 'timeout of 2m'],
])('a call that never returns names what it waits for: %o %o', async (limits, options, reason) => {
  const message = await failureOf((lab) => {
    lab.docker('service create --name agent --mode global agent:1');
    lab.crash('worker2');
    lab.untilNode('worker2', 'down');
    lab.docker('service update --image agent:1 agent', options);
  }, limits);
  expect(message).toMatch(
    new RegExp(`${reason}.*service update.*still counts the task on worker2, which is down`),
  );
});

test('a condition in TypeScript has the cause of the service that it reads', async () => {
  const message = await failureOf((lab) => {
    lab.docker('service create -d --name other --constraint node.hostname==nowhere nginx');
    lab.docker('service create -q --name web --constraint node.hostname==worker1 nginx');
    lab.property({ name: 'up', when: 'always', within: '1m', holds: () => lab.alive('web').length > 0 });
    lab.crash('worker1');
    lab.wait('2m');
  });
  expect(message).toContain('web.1 waits for a node, because worker1 is off.');
  expect(message).not.toContain('nowhere');
});
