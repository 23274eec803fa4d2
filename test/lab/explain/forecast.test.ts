// What a copy of the world shows of the future, the faults in force, and causes from public reports.

import { expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { checkPredictions } from './predictions.ts';
import { styleViolations } from './style-rules.ts';

/** Explains the end of a script, and checks that the original world then does what was predicted. */
async function explainedAfter(script: string, subject: string) {
  const { world } = (await sessionAfter(script)).session.swarm;
  const record = RunRecord.of(world);
  const explanation = explainIn(record, subject);
  expect(styleViolations(record, explanation)).toEqual([]);
  expect(checkPredictions(world, [explanation]).wrong).toEqual([]);
  return { ...explanation, text: explanationText(explanation) };
}

test('a task that only waits for its predecessor to free a port is predicted to run, and needs no remedy', async () => {
  const { next, ifOnly, youCan } = await explainedAfter(
    `lab cluster --managers 1 --workers 2 --label worker1:site=a
    lab image edge:1 --stop ignores
    docker service create -q --name edge --constraint node.labels.site==a -p mode=host,published=8443,target=443 edge:1
    docker service update -d --env-add A=1 edge; sleep 3`,
    'edge',
  );
  expect(next).toMatch(/edge\.1 exits on worker1 with code 137\. .*edge\.1 runs on worker1\./);
  expect([ifOnly, youCan]).toEqual([undefined, undefined]);
});

test.each([
  ['lab crash manager1', '--pull 40s'],
  ['lab crash manager1', '--healthy-after 40s'],
  ['lab isolate worker1', '--healthy-after 40s'],
])('a start that no manager records is predicted: `%s`, with %s', async (fault, image) => {
  const { next } = await explainedAfter(
    `lab cluster --managers 1 --workers 1
    lab image slow:1 ${image}
    docker service create -d --name web --constraint node.role==worker --health-cmd /check --health-interval 5s --health-start-period 1m slow:1
    sleep 5; ${fault}; sleep 30`,
    'web',
  );
  expect(next).toMatch(/^In [\d.]+ s, web\.1 runs on worker1\./);
});

test('slow disks that prevent every election are named, and no election is promised', async () => {
  const { line, text } = await explainedAfter(
    `lab cluster --managers 3 --workers 0
    lab slow-disk manager1 manager2 manager3 --latency 40s
    docker service create -d --name web nginx; sleep 120`,
    'leader',
  );
  expect(line).toMatch(/no election succeeds/);
  expect(text).toContain('Undo this fault: The disk of manager1');
  expect(text.match(/ {2}The disk of manager\d takes 40s/g)).toHaveLength(3);
});

test('a fault is not named once it is repaired, or if it is on another machine', async () => {
  const slow = `lab cluster --managers 1 --workers 2
    docker service create -q --name db --constraint node.hostname==worker1 db:1
    lab slow-disk worker1 --latency 1s; lab clock worker2 --percent 50`;
  expect((await explainedAfter(slow, 'worker1')).faults?.map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^The disk of worker1/),
  ]);
  expect((await explainedAfter(`${slow}; lab repair`, 'worker1')).faults).toBeUndefined();
});

test('an update that gives a task a new anonymous volume says so', async () => {
  const { text } = await explainedAfter(
    `lab cluster --managers 1 --workers 0
    docker service create -q --name db --mount dst=/srv/state store:1
    docker service update -q --image store:2 db`,
    'db',
  );
  expect(text).toContain('gives db.1 a new anonymous volume at /srv/state');
});

test('restarts beyond the limit are explained by the restart window', async () => {
  const { text } = await explainedAfter(
    `lab cluster --managers 1 --workers 0
    lab image slow --exit 1 --after 90s
    docker service create -d --name slow --restart-max-attempts 2 --restart-window 1m slow
    sleep 500`,
    'slow',
  );
  expect(text).toContain('forgets attempts older than the restart window of 60 s');
});

test('a container on an attachable network is called by its name', async () => {
  const { text } = await explainedAfter(
    `lab cluster --managers 1 --workers 1
    docker network create -d overlay --attachable shared
    docker --context worker1 run -d --name probe --network shared alpine sleep 1d`,
    'shared',
  );
  expect(text).toContain('The scheduler puts probe on worker1.');
});

test('a worker that knows only a lost manager is told to join again, and the command works', async () => {
  const restore = `lab cluster --fresh --managers 2 --workers 1
    docker swarm init; ssh worker1 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377; sleep 5
    systemctl stop docker; tar czf /tmp/b.tgz -C /var/lib/docker swarm; scp /tmp/b.tgz manager2:/tmp/; lab crash manager1
    ssh manager2 'systemctl stop docker; rm -rf /var/lib/docker/swarm; tar xzf /tmp/b.tgz -C /var/lib/docker
      systemctl start docker; docker swarm init --force-new-cluster'
    sleep 90`;
  const { line, suggestions } = await explainedAfter(restore, 'worker1');
  expect(line).toBe('worker1 is down: it knows only former managers, at the address of manager1.');
  const joined = await explainedAfter(
    `${restore}; ssh worker1 '${suggestions?.[0]?.command}'; sleep 10`,
    'worker1',
  );
  expect(joined.line).toMatch(/^worker1 is ready|^worker1 runs/);
});
