// What the picture and the story say in situations that learners meet. No browser is needed.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { headlineOf } from '../../../../src/apps/web/page/diagram/headline.ts';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { notableEvents } from '../../../../src/apps/web/page/timeline/notable-events.ts';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { plain } from '../../../../src/lab/base/sentence.ts';
import { ViewModelBuilder } from '../../../../src/lab/observe/view-model/build-view-model.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { inFullRun } from '../../../support/tiers.ts';

function start(managers = 1, workers = 2) {
  const run = new Run({
    kind: 'cluster',
    beginning: { seed: '1', cluster: { managers, workers }, fresh: false },
  });
  const builder = new ViewModelBuilder();
  const picture = () => builder.take(run.swarm);
  const fact = () => headlineOf(picture(), picture().machines, run.timeline.marks, run.now);
  return {
    run,
    picture,
    machine: (name: string) => picture().machines.find((each) => each.name === name),
    headline: (texts = en) => texts.headline(fact()).join(' '),
    story: () =>
      notableEvents(run.timeline.marks.timelineEvents).map((event) => plain(en.timelineEvent(event))),
    /** Types a line, lets time pass, and returns the output. */
    async type(line: string, seconds: number, on = 'manager1') {
      let output = '';
      run.onOutput = (text) => {
        output += text;
      };
      run.type(on, line, false);
      await run.advance(run.now + seconds * second);
      return output;
    },
  };
}

const create = 'docker service create -d --name';

test('the first picture has nothing but the swarm and its machines', () => {
  const { machines, ...picture } = start(3, 3).picture();
  const optional = [
    'balancers',
    'registry',
    'oldNodes',
    'sides',
    'objects',
    'ports',
    'networks',
    'images',
    'containers',
  ];
  expect([picture, ...machines].flatMap(Object.keys).filter((key) => optional.includes(key))).toEqual([]);
});

test('tasks that never pass their health check do not count, and the headline names the check', async () => {
  const { type, headline, picture } = start();
  await type(`${create} sick --health-cmd false --health-interval 10s --replicas 2 nginx`, 6);
  expect(headline()).toBe('0 of 2 tasks run. A task counts as running once its health check passes.');
  for (const seconds of [8, 33]) {
    await type('', seconds);
    expect(headline()).toBe('sick is down: its health check fails. The check is “false”. 0 of 2 tasks run.');
    expect(picture().services[0]).not.toHaveProperty('believed');
  }
  expect(headline(zh)).toBe('sick 不可用。 健康检查“false”失败。2 个任务中有 0 个在运行。');
});

test(
  'a crash loop with the policy `any` is never called final, and an elected leader is never denied',
  inFullRun,
  async () => {
    const { run, type, headline, picture } = start(3, 0);
    await type(`lab image app:2 --exit 1 --after 2s; ${create} app --replicas 3 app:1`, 6);
    const seen = new Set<string>();
    const watch = (line: string, seconds: number) => {
      run.type('manager2', line, false);
      return run.advance(run.now + seconds * second, () => {
        const isLed = picture().managers.some(({ state }) => state === 'leads');
        seen.add(`${isLed ? 'led' : 'not led'}: ${headline().replace(/\d[\d.]*/g, 'N')}`);
        return true;
      });
    };
    await watch('docker service update -d --image app:2 app', 8);
    await watch('lab crash manager1', 22);
    expect([...seen].filter((text) => /no replacement|not restarted|^led: .*no leader/i.test(text))).toEqual(
      [],
    );
    expect([...seen]).toContainEqual(expect.stringMatching(/Tasks have exited and are being replaced/));
    expect([...seen]).toContainEqual(expect.stringMatching(/^led: managerN has won the election/));
  },
);

test('a node that has joined again is drawn twice', async () => {
  const { type, headline, picture, machine } = start();
  const join = 'ssh worker1 docker swarm join --token $(docker swarm join-token -q worker) manager1:2377';
  await type(`ssh worker1 docker swarm leave; lab wait node worker1 down; ${join}`, 30);
  expect(picture().oldNodes).toMatchObject([{ name: 'worker1', belief: 'down' }]);
  expect(machine('worker1')?.belief).toBe('ready');
  expect(headline()).toMatch(/^An old entry of worker1 is still listed\./);
});

test('a stopped daemon is no loss of power, in the picture, the story and lab status', async () => {
  const { type, headline, picture, machine, story } = start(3, 0);
  await type('systemctl stop docker', 40);
  expect(machine('manager1')?.truth).toBe('stopped');
  expect(picture().managers[0]?.state).toBe('stopped');
  expect(headline()).toMatch(/^Docker is stopped on manager1\./);
  expect(await type('lab status', 1)).toMatch(/manager1 +on .*Docker is stopped/);
  await type('systemctl start docker', 5);
  expect(story().filter((line) => /Docker|power/.test(line))).toEqual([
    'Docker stops on manager1.',
    'Docker starts again on manager1.',
  ]);
});

test('the downtime of a drain is recorded, and neither a start nor a scale to 0 is one', async () => {
  const { run, type } = start();
  await type(`${create} web --constraint node.role==worker nginx`, 6);
  await type('docker service scale -d web=0; sleep 3; docker service scale -d web=1', 10);
  expect(run.timeline.marks.downtimes).toEqual([]);
  const told = await type(
    "docker node update --availability drain $(docker service ps -f desired-state=running --format '{{.Node}}' web)",
    10,
  );
  expect(told).toMatch(/^worker\d/);
  const [{ service = '', from = 0, to = 0 } = {}, ...others] = run.timeline.marks.downtimes ?? [];
  expect([service, others]).toEqual(['web', []]);
  expect(run.now - 10 * second).toBeLessThan(from);
  expect(from).toBeLessThan(to);
});

test('dead managers are named when there are no tasks', async () => {
  const { type, headline } = start(7, 0);
  await type('lab crash manager5 manager6 manager7', 1);
  expect(headline()).toMatch(/^manager5, manager6 and manager7 have no power\. Four nodes are up/);
});

test('a missing image is named, and the versions of the registry, the service and each machine are told apart', async () => {
  const { type, headline, picture, machine } = start();
  const app = 'registry.example.com/app:latest';
  const build = (version: number) =>
    `printf 'FROM nginx\\nENV V=${version}\\n' > app/Dockerfile; docker build -q -t ${app} app`;
  await type(`mkdir app; ${build(1)}; ${create} app --mode global ${app}`, 12);
  expect(headline()).toBe(`1 of 3 tasks runs. Tasks were rejected. No such image: ${app}.`);
  expect(picture().registry).toEqual({ isDown: false, images: [{ name: app }] });
  const push = async (before: string) =>
    /sha256:(\w{6})\w+ size/.exec(await type(`${before}; docker push ${app}`, 15))?.[1];
  const first = await push('true');
  await type(`docker service update -d --image ${app} app`, 15);
  const second = await push(build(2));
  expect(second).not.toBe(first);
  expect(picture().registry?.images).toEqual([{ name: app, digest: second }]);
  expect(picture().services[0]?.digest).toBe(first);
  expect(machine('manager1')?.images?.map(({ digest }) => digest)).toEqual([first, second]);
  expect(machine('worker1')?.images).toEqual([{ name: app, digest: first }]);
  expect(machine('worker1')?.tasks.filter(({ state }) => state === 'running')).toMatchObject([
    { digest: first },
  ]);
});

test('the nodes that listen, and what a load balancer knows of them', async () => {
  const { run, type, picture } = start();
  const ports = () => picture().machines.map((each) => each.ports?.map(({ mode }) => mode).join());
  await type(`${create} web --constraint node.hostname==worker1 -p 8080:80 nginx`, 6);
  await type('lab balancer lb manager1:8080 worker1:8080', 5);
  expect(ports()).toEqual(['ingress', 'ingress', 'ingress']);
  expect(await type('curl -s worker2:8080', 2)).toContain('web.1 on worker1');
  run.requests.take();
  await type(
    'docker service update -d --publish-rm 80 --publish-add published=8080,target=80,mode=host web',
    20,
  );
  expect(ports()).toEqual([undefined, 'host', undefined]);
  expect(picture().balancers).toMatchObject([{ name: 'lb', backends: [{ isUp: false }, { isUp: true }] }]);
  // Its health checks, half of which fail, are not drawn as requests.
  expect(run.requests.take()).toEqual([]);
  await type('curl lb', 1);
  expect(run.requests.take()).toContainEqual(
    expect.objectContaining({
      from: { machine: '', balancer: 'lb', port: 8080 },
      to: { machine: 'worker1' },
    }),
  );
});

test('a network is drawn once it exists, and on a machine once that needs it', async () => {
  const { type, picture } = start();
  await type(
    'docker network create -d overlay shop; echo a=1 | docker config create cfg -; echo b=2 | docker secret create key -',
    1,
  );
  expect(picture().objects).toEqual([
    { kind: 'network', name: 'shop', users: [] },
    { kind: 'config', name: 'cfg', content: 'a=1', users: [] },
    { kind: 'secret', name: 'key', users: [] },
  ]);
  await type(`${create} api --network shop --secret key --constraint node.hostname==worker1 nginx`, 5);
  expect(picture().objects?.map(({ users }) => users.map(({ service }) => service))).toEqual([
    ['api'],
    [],
    ['api'],
  ]);
  expect(picture().machines.map(({ networks }) => networks)).toEqual([undefined, ['shop'], undefined]);
});

test('a plain container is in the picture and in both stories', async () => {
  const { type, machine, story } = start();
  await type('docker run -d --name mine nginx', 5);
  expect(machine('manager1')?.containers).toMatchObject([{ name: 'mine', state: 'running' }]);
  await type('docker kill mine', 1);
  expect(machine('manager1')?.containers).toMatchObject([{ state: 'exited', exitCode: 137 }]);
  const told = await type('docker rm mine; lab story', 1);
  expect(story().filter((line) => line.includes('mine'))).toEqual([
    'The container mine starts on manager1. It belongs to no service, so the swarm does not manage it.',
    'The container mine on manager1 exits with code 137.',
    'The container mine on manager1 is removed.',
  ]);
  expect(told.match(/\w+ the container mine.*/g)).toEqual([
    'runs the container mine (nginx), which belongs to no service',
    'finished the container mine (exit 137)',
    'removes the container mine',
  ]);
});

test('a partition has sides, and every machine on the side without a quorum is cut off', async () => {
  const { type, picture, headline, machine } = start(3, 3);
  await type('lab partition manager1,worker1 manager2,manager3,worker2,worker3', 1);
  expect(picture().sides).toEqual([
    { machines: ['manager1', 'worker1'], hasQuorum: false },
    { machines: ['manager2', 'manager3', 'worker2', 'worker3'], hasQuorum: true },
  ]);
  expect(headline()).toMatch(/^The leader manager1 is cut off\./);
  await type('', 40);
  expect(headline()).toMatch(/^manager1 and worker1 are cut off\./);
  await type('lab heal; lab cut worker2 worker3', 1);
  expect(picture().sides).toBeUndefined();
  expect([machine('worker2')?.cutFrom, machine('worker3')?.cutFrom]).toEqual([['worker3'], undefined]);
});

test('the story says once that a made-up image exists, and not for known or scripted ones', async () => {
  const { type, story } = start();
  await type(
    `lab image mine --pull 1s; ${['ngnix', 'ngnix', 'nginx', 'mine'].map((image, i) => `${create} s${i} ${image}`).join('; ')}`,
    2,
  );
  expect(story().filter((line) => line.includes('every name'))).toEqual([
    expect.stringContaining('ngnix:latest'),
  ]);
});

test('Chinese texts say "more than half" without ambiguity, and name the roles in Chinese', () => {
  const texts = ['src/apps/web/page/texts/zh', 'src/lab/explain/catalogue/zh'].flatMap((folder) =>
    readdirSync(folder).flatMap((name) => readFileSync(`${folder}/${name}`, 'utf8').split('\n')),
  );
  expect(texts.filter((line) => line.includes('半数以上'))).toEqual([]);
  const roleInChinese = /\p{Script=Han} ?(?:manager|worker|leader|follower)s? ?[\p{Script=Han}。，]/u;
  expect(texts.filter((line) => roleInChinese.test(line))).toEqual([]);
});

test('a rollback names what it changes, and an anonymous volume is marked', async () => {
  const { type, story, machine } = start(1, 0);
  await type(
    `${create} web --mount src=data,dst=/own redis; sleep 6; docker service scale -d web=2; docker service rollback -d web`,
    7,
  );
  await type('docker service update -d --env-add A=1 web; docker service rollback -d web', 1);
  expect(story().filter((line) => line.startsWith('You rolled'))).toEqual([
    'You rolled web back to one replica.',
    'You rolled web back to its previous settings.',
  ]);
  const volumes = machine('manager1')?.volumes ?? [];
  expect(volumes.length).toBeGreaterThan(1);
  expect(volumes.filter(({ isAnonymous }) => !isAnonymous).map(({ name }) => name)).toEqual(['data']);
});

test.each([
  ['--constraint node.labels.disk==ssd', '没有合适的节点（2 个节点不满足约束；1 个节点不接受新任务）'],
  [
    '--replicas 3 --replicas-max-per-node 1',
    '没有合适的节点（已达到每个节点的副本上限；1 个节点不接受新任务）',
  ],
  ['--mode global --reserve-cpu 99', '1 个节点资源不足'],
])('the Chinese page says why the tasks of %s are pending', async (flags, reason) => {
  const { type, picture } = start();
  await type(`docker node update --availability drain worker2; docker service create -d ${flags} nginx`, 5);
  const pending = picture().services[0]?.pending;
  expect(pending && zh.pendingReason(pending)).toBe(reason);
});
