// The files that release 1.4.0 wrote.

import { describe, expect, test } from 'vitest';
import { filesOf } from './files.ts';

const { shell, swarmlab } = filesOf('1.4.0');

describe('a session with two swarms, an update from a private registry and a crashed manager', () => {
  const outputOf = (...commands: readonly string[]) => shell('two-swarms.json', `${commands.join('\n')}\n`);
  const listServices = "service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'";

  test('has its fault, and the swarm of worker3', async () => {
    const lines = await outputOf(
      'lab status',
      "docker -H tcp://worker3:2375 node ls --format 'member {{.Hostname}}'",
      `docker -H tcp://worker3:2375 ${listServices}`,
    );
    const patterns = [/^manager1 off/, /^own 1\/1/];
    expect(lines).toEqual(expect.arrayContaining(patterns.map((pattern) => expect.stringMatching(pattern))));
    expect(lines.filter((line) => line.startsWith('member '))).toEqual(['member worker3']);
  });

  test('completes the update after a repair, and both swarms respond', async () => {
    const lines = await outputOf(
      'lab repair; sleep 240',
      "docker service ps web -f desired-state=running --format 'task {{.Image}} {{.CurrentState}}'",
      "docker secret ls --format 'secret {{.Name}}'",
      'curl -fsS -o /dev/null worker2:8080; echo web=$?',
      'curl -fsS -o /dev/null worker3:9090; echo own=$?',
    );
    expect(lines.filter((line) => line.startsWith('task '))).toEqual(
      Array(3).fill(expect.stringMatching(/app:2 Running/)),
    );
    expect(lines).toEqual(expect.arrayContaining(['secret token', 'web=0', 'own=0']));
  });

  test('restarts its database, which has data and no password, after a reboot', async () => {
    const lines = await outputOf(
      'lab repair; sleep 240; lab reboot worker1; sleep 240',
      `docker ${listServices}`,
      'echo orders=$(lab volume worker1 pg orders)',
    );
    expect(lines).toEqual(expect.arrayContaining([expect.stringMatching(/^db 1\/1/), 'orders=42']));
  });
});

test.each(['old-words.json', 'old-words-plan.sh'])('%s passes, with three checks', async (file) => {
  const { code, out } = await swarmlab('run', file, '--quiet', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([0, { passed: true, assertions: 3 }]);
});
