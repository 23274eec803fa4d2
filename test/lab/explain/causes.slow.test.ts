// Tests that a chain starts at what the user did or configured, and names the cause that the simulator knows.
// The scripts run in the lab's shell, so the typed command lines are known.

import { expect, test } from 'vitest';
import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import { firstSeedWith } from '../../support/seeds.ts';
import { runWith } from '../shell/run.ts';

/** Runs a script, and returns the output of the command that follows it. */
async function runInShell(script: string, command: string): Promise<string> {
  return (await runWith(`${script}\necho =====\n${command}`)).out.split('=====\n')[1] ?? '';
}

/** Runs a script, and explains `subject` at its end. */
async function explainAfter(script: string, subject: string): Promise<Explanation> {
  return JSON.parse(await runInShell(script, `lab explain --json ${subject}`));
}

function rootsOf({ chain }: Explanation): readonly string[] {
  return chain.flatMap(({ root, sentence }) =>
    root === undefined || root === 'draw' ? [] : `${root}: ${sentence}`,
  );
}

test('exit code 137 is explained by the out-of-memory kill', async () => {
  const why = await explainAfter(
    'lab image --out-of-memory --after 20s app; docker service create -d --name app app; sleep 70',
    'app',
  );
  expect(rootsOf(why)).toEqual([
    'command: The operator types "docker service create -d --name app app" on manager1.',
    'image: app.1 runs out of memory after 20.0 s with image app:latest: the kernel kills it (OOM, exit code 137).',
  ]);
});

test('a request to a service on another network names both networks', async () => {
  const why = await explainAfter(
    `docker network create -d overlay back; docker network create -d overlay front
    docker service create -d --name db --network back -e POSTGRES_PASSWORD=example postgres
    docker service create -d --name proxy --network front nginx
    lab wait converged; sleep 3; lab load --from proxy --for 1s db:5432`,
    'request',
  );
  expect(why.chain.at(-1)?.sentence).toBe('proxy.1 is on front, and db is on back: they share no network.');
  expect(why.suggestions?.map(({ command }) => command)).toEqual([
    'docker service update --network-add back proxy',
  ]);
});

test('a port that is closed on every machine is named', async () => {
  const why = await explainAfter(
    `for n in manager1 worker1 worker2; do lab close-port $n 4789/udp; done
    docker network create -d overlay app
    docker service create -d --name db --network app --constraint node.hostname==worker2 -e POSTGRES_PASSWORD=example postgres
    docker service create -d --name api --network app --constraint node.hostname==worker1 nginx
    lab wait converged; sleep 15; lab load --from api --for 1s db:5432`,
    'request',
  );
  expect(why.line).toBe(
    'The request to db:5432 timed out: 4789/udp is closed on manager1, worker1 and worker2.',
  );
  expect(why.chain[0]?.root).toBe('fault');
});

test('peers that wait for each other name what they look for', async () => {
  const why = await explainAfter(
    `lab image --needs tasks.search:9300 --if-unavailable waits search; docker network create -d overlay app
    docker service create -d --name search --replicas 3 --network app --health-cmd true search; sleep 60`,
    'search',
  );
  expect(why.line).toMatch(/the program of search\.1 waits for tasks\.search:9300\.$/);
  expect(why.chain.at(-1)?.sentence).toContain('waits for its own peers');
});

test('a chain does not start at a service that was removed just before', async () => {
  const why = await explainAfter(
    `docker network create -d overlay n; lab image --needs tasks.old:9300 old; lab image --needs db:5432 app
    docker service create -d --name old --replicas 3 --network n old; sleep 60; docker service rm old
    docker service create -d --name app --network n app; sleep 20`,
    'app',
  );
  expect(rootsOf(why)).toEqual([
    'command: The operator types "docker service create -d --name app --network n app" on manager1.',
    'image: app.1 cannot reach db:5432, which image app:latest needs at startup.',
  ]);
});

test('a deploy that is rolled back quotes docker stack deploy and names the image', async () => {
  const why = await explainAfter(
    `echo 'services: {web: {image: "nginx:$TAG", deploy: {update_config: {failure_action: rollback}}}}' > s.yml
    lab image --exit 1 nginx:2
    TAG=1 docker stack deploy -d -c s.yml shop; lab wait converged
    TAG=2 docker stack deploy -d -c s.yml shop; docker service ls; sleep 60`,
    'shop_web',
  );
  expect(rootsOf(why)).toEqual([
    'command: The operator types "docker stack deploy -d -c s.yml shop" on manager1.',
    'image: shop_web.1 runs image nginx:2, which exits with code 1 after 0.0 s.',
  ]);
});

test('a paused update whose tasks keep crashing suggests the rollback, for the service and for a task', async () => {
  const script = `docker service create --name web --replicas 3 nginx:1; lab image nginx:2 --exit 1 --after 2s
    docker service update -d --image nginx:2 web; sleep 20`;
  const service = await explainAfter(script, 'web');
  expect(service.line).toBe(
    'web: its update is paused, because nginx:2 keeps failing with "task: non-zero exit (1)".',
  );
  const task = await explainAfter(script, service.chain.find(({ root }) => root === 'image')?.actor ?? '');
  for (const { suggestions } of [service, task]) {
    expect(suggestions?.map(({ command }) => command)).toEqual(['docker service rollback web']);
  }
});

test('a healthy worker that is marked down is traced to the crash of the leader', async () => {
  // Few workers miss their grace period, and they are down only for seconds.
  const explainFirstDown = `for second in $(seq 60); do
      down=$(ssh manager2 "docker node ls --format '{{.Hostname}} {{.Status}}'" | grep 'worker.* Down' | head -n 1 | cut -d ' ' -f 1)
      if [ -n "$down" ]; then lab explain --json $down; break; fi
      sleep 1
    done`;
  const output = await firstSeedWith(
    (seed) =>
      runInShell(
        `lab cluster --managers 3 --workers 20 --seed ${seed}
        lab wait to 40s; lab crash manager1; sleep 25`,
        explainFirstDown,
      ),
    (explanation) => explanation !== '',
  );
  const why: Explanation = JSON.parse(output);
  expect(why.line).toMatch(/^worker\d+ is down/);
  expect(why.chain[0]).toMatchObject({
    at: 40_000_000,
    sentence: 'manager1 loses power: an injected fault.',
  });
  expect(why.chain.map(({ sentence }) => sentence).join()).toContain('is running but has lost its session');
});

test('the language comes from --lang, or else from LANG', async () => {
  const script = 'docker service create --name web --constraint node.role==worker nginx';
  expect(await runInShell(script, 'lab explain --lang zh web')).toMatch(
    /^web 的 1 个任务中有 1 个在运行：已达到期望状态。\n/,
  );
  expect(await runInShell(script, 'LANG=zh_CN.UTF-8 lab why-not manager1 web.1')).toContain(
    '被排除：不满足约束 node.role==worker',
  );
  expect(await runInShell(script, 'LANG=zh_CN.UTF-8 lab explain --lang en web')).toMatch(/^web runs 1 of 1/);
});
