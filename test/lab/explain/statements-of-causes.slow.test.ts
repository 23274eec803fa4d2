// Sentences about why a task or a container has ended. Each is compared with what Docker shows.

import { expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { releasedSession } from '../../stored/sessions.ts';
import { type } from '../../support/typist.ts';
import { explainIn, play } from './harness.ts';
import { staged } from './statements.ts';

const alone = '--managers 1 --workers 0';
const create = 'docker service create -qd --name web --restart-condition none';
const inspect = (format: string): string => `docker inspect -f '${format}' $(docker ps -aq)`;
const health = inspect('{{.State.Health.Status}} {{range .State.Health.Log}}{{.ExitCode}} {{end}}');

test.each([
  {
    title: 'a memory limit',
    script: `lab image app --memory 200m; ${create} --limit-memory 50m app; sleep 10`,
    observation: inspect('{{.State.OOMKilled}} {{.State.ExitCode}}'),
    shows: /^true 137$/,
    says: 'web.1 exceeds its memory limit with image app:latest: the kernel kills it (OOM, exit code 137).',
  },
  {
    title: 'a failing health command',
    script: `${create} --health-cmd 'exit 3' --health-interval 1s nginx; sleep 20`,
    observation: health,
    shows: /^unhealthy 3 3 3$/,
    says: 'web.1 becomes unhealthy, because its health check exits with code 3: exit 3',
  },
  {
    title: 'a dependency that does not exist',
    script: `lab image app --needs db:5432 --if-unavailable waits
      ${create} --health-cmd 'curl localhost' --health-interval 1s app; sleep 20`,
    observation: `${health}; docker service ls --format '{{.Name}}'`,
    shows: /^unhealthy( [1-9]\d*){3} \nweb$/,
    says: 'web.1 fails its health check: image app:latest is still waiting for db:5432.',
  },
  {
    title: 'a program that hangs',
    script: `lab image app --unhealthy-after 20s; ${create} --health-interval 1s --health-timeout 1s app; sleep 60`,
    observation: `${health}; ${inspect('{{(index .State.Health.Log 4).Output}}')}`,
    shows: /^unhealthy 0 0 -1 -1 -1 \nHealth check exceeded timeout/,
    says: 'web.1 runs image app:latest, which hangs after 20.0 s: its health check times out.',
  },
  {
    title: 'a program that starts too slowly',
    script: `lab image app --healthy-after 60s; ${create} --health-interval 1s app; sleep 30`,
    observation: health,
    shows: /^unhealthy 1 1 1$/,
    says: 'web.1 runs image app:latest, which passes its health check only after 60.0 s.',
  },
  {
    title: 'a program that ignores its stop signal',
    script: `lab image app --stop ignores; ${create} --stop-grace-period 4s app; sleep 10
      docker node update --availability drain manager1; sleep 3`,
    observation: `${inspect('{{.State.Status}}')}; sleep 5; ${inspect('{{.State.Status}} {{.State.ExitCode}}')}`,
    shows: /^running\nexited 137$/,
    says: 'web.1 still runs 4s after its stop signal, and is killed',
  },
  {
    title: 'a command that is not simulated',
    script: `${create} -p 80:80 alpine top; sleep 10`,
    observation: inspect('{{.State.Status}}'),
    shows: /^running$/,
    says: 'the command of web, because it does not simulate the program top. The container keeps running.',
  },
])('a task with $title', async ({ script, observation, shows, says }) => {
  const { seen, explain } = await staged(alone, script, observation);
  expect(seen).toMatch(shows);
  expect(explain('web.1')).toContain(says);
});

test('standalone containers that are unhealthy, restarted or starting', async () => {
  const { seen, explain } = await staged(
    alone,
    `lab image sick --unhealthy; lab image once --exit 1 --after 20s; lab image slow --start 1m
    docker run -qd --name sick --restart always --health-interval 1s sick
    docker run -qd --name looping --restart always once
    docker run -qd --name slow slow & sleep 30`,
    `docker inspect -f '{{.State.Status}} {{.RestartCount}}' sick looping slow
    docker inspect -f '{{.State.Health.Status}}' sick`,
  );
  expect(seen.split('\n')).toEqual(['running 0', 'running 1', 'created 0', 'unhealthy']);
  expect(explain('sick')).toContain('sick runs on manager1, but it is unhealthy, which restarts only');
  expect(explain('looping')).toContain('but its restart policy has restarted it once.');
  expect(explain('slow')).toMatch(/^slow is being started on manager1\..*Next: In \S+ s, slow runs/s);
});

test('a task whose restarted node waits for a peer to join an overlay', async () => {
  const onNode = 'docker service create -q --network back --constraint node.hostname==';
  const { seen, explain } = await staged(
    '--managers 1 --workers 2',
    `lab race slow-joins always; docker network create -d overlay back
    ${onNode}worker1 --name api nginx; ${onNode}worker2 --name db nginx
    lab crash worker1; sleep 30; lab restart worker1; sleep 15`,
    "docker service ps api -f desired-state=running --format '{{.CurrentState}}'",
  );
  expect(seen).toMatch(/^Preparing 1\d seconds ago$/);
  expect(explain('api.1')).toMatch(/a reply from worker2\..*Rule: A restarted engine has a new name/s);
});

test('the faults in force beyond the first ten are counted', async () => {
  const { seen, explain } = await staged(
    '--managers 1 --workers 11',
    'docker service create -q --name web --mode global nginx; lab slow-disk $(seq -f worker%g 11)',
    "docker service ps web --format '{{.Node}}' | grep -c worker",
  );
  expect(seen).toBe('11');
  expect(explain('web')).toMatch(/Also in force:\n(?:.*The disk of worker\d+ .*\n){10} {2}1 more\n/);
});

test('machines that have formed no swarm have no last change', async () => {
  const { seen, record } = await staged(
    `--fresh ${alone}`,
    ':',
    "docker info -f '{{.Swarm.LocalNodeState}}'",
  );
  expect(seen).toBe('inactive');
  expect(explanationText(explainIn(record, 'last'))).toBe('No change has been recorded yet.');
});

test('an engine stop that no user has typed is named as the end of a container', () => {
  const { world } = play({ managers: 1, workers: 1 }, (lab) => {
    lab.docker('-H tcp://worker1:2375 run -qd --name solo nginx');
  });
  world.inject({ kind: 'command', host: 'worker1', body: { kind: 'node.stop-daemon', restart: false } });
  world.runUntil(world.now + minute);
  expect(world.hasExited('worker1')).toBe(true);
  expect(explanationText(explainIn(RunRecord.of(world), 'solo'))).toContain('worker1 stops its engine.');
});

test('a task of a world that another release has saved cannot be explained, although it exists', () => {
  const session = new Session({ seed: 'another', cluster: { managers: 1 }, fresh: true });
  session.load(releasedSession(1, 'quiet'));
  expect(type(session, "docker service ps web --format '{{.Name}}'")).toContain('web.1');
  expect(() => type(session, 'lab explain web.1')).toThrow('"web.1" is older or does not exist');
});
