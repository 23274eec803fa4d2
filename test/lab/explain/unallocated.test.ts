// A task that stays new or preparing shows no error. Only `explain` reports what the allocator is missing.

import { describe, expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerHost } from '../../../src/lab/session/terminal.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { quietTerminal } from '../api/terminal.ts';
import { explainIn, linkOf } from './harness.ts';
import { styleViolations } from './style-rules.ts';

const terminal = quietTerminal({ stdin: () => 'y\n' });

/** Runs docker commands 30 s apart, and explains `subject` 30 s after the last. */
function explainAfter(subject: string, ...commands: readonly string[]) {
  return explainAfterIn(
    new Session({ seed: '1', cluster: { managers: 1 }, fresh: false }),
    subject,
    ...commands,
  );
}

function explainAfterIn(session: Session, subject: string, ...commands: readonly string[]) {
  for (const command of commands) {
    const task = session.fibers.start(docker(command.split(' '), dockerHost(session, terminal)));
    const end = session.swarm.world.now + minute / 2;
    while (session.fibers.step(end)) {}
    expect(task.end, command).toEqual({ result: 0 });
  }
  const record = RunRecord.of(session.swarm.world);
  const explanation = explainIn(record, subject);
  expect(styleViolations(record, explanation)).toEqual([]);
  return explanation;
}

test('a port that another service has taken is named with its holder (R-A31, R-O102)', () => {
  const explanation = explainAfter(
    'web.1',
    'service create -d --name web -p 8080:80 nginx',
    'service update -d --publish-rm 8080:80 --publish-add 9090:80 web',
    'service create -d --name other -p 8080:80 nginx',
    'service rollback -d web',
  );
  expect(explanation).toMatchObject({
    line: 'web.1 is new: the allocator has no port tcp/8080 for web, since other has it.',
    next: 'Nothing changes in the next 3 minutes.',
    youCan: 'Publish another port: docker service update --publish-rm 8080:80 --publish-add 8081:80 web.',
  });
  linkOf(explanation, /^The allocator needs tcp\/8080 for web, and other has tcp\/8080\.$/);
});

test('only the network with no free address is named (R-A17)', () => {
  const explanation = explainAfter(
    'web.4',
    'network create -d overlay roomy',
    'network create -d overlay --subnet 10.5.0.0/29 small',
    'service create -d --name web --replicas 3 --network roomy --network small -p 80:80 nginx',
    'service scale -d web=4',
  );
  linkOf(
    explanation,
    /^The allocator needs an address for web\.4 on small \(10\.5\.0\.0\/29\), and has none\.$/,
  );
});

test('a service without a virtual IP keeps its tasks waiting (R-A17)', () => {
  const explanation = explainAfter(
    'other.1',
    'network create -d overlay --subnet 10.5.0.0/29 small',
    'service create -d --name web --replicas 3 --network small nginx',
    'service create -d --name other --network small nginx',
  );
  expect(explanation.line).toBe('other.1 is new: the allocator has no virtual IP for other.');
  linkOf(
    explanation,
    /^The allocator needs a virtual IP for other on small \(10\.5\.0\.0\/29\), and has none\.$/,
  );
});

test('an exhausted dynamic port range is reported (R-A31)', () => {
  const explanation = explainAfter('web.1', 'service create -d --name web -p 1-2769 nginx');
  linkOf(explanation, /^The allocator needs a port from 30000 to 32767 for web, and all are taken\.$/);
});

test('a network with an overlapping subnet names the other network', () => {
  const explanation = explainAfter(
    'web.1',
    'network create -d overlay --subnet 10.0.0.0/16 proxy',
    'service create -d --name web --network proxy nginx',
  );
  linkOf(explanation, /on proxy \(its subnet overlaps that of ingress\), and has none\.$/);
  expect(explanation.next).toBe('Nothing changes in the next 3 minutes.');
});

test('an ingress network that was never allocated is reported (R-A24)', () => {
  const explanation = explainAfter(
    'web.1',
    'network rm ingress',
    'network create -d overlay --subnet 10.5.0.0/24 mine',
    'network create -d overlay --ingress --subnet 10.5.0.0/16 front',
    'service create -d --name web -p 80:80 nginx',
  );
  expect(explanation.line).toBe('web.1 is new: the allocator has no ingress network for web.');
});

describe('nodes without an address of their own (R-A53)', () => {
  // Six addresses: the gateway's, the virtual IP of the service, and four for tasks.
  const commands = [
    'network create -d overlay --subnet 10.5.0.0/29 small',
    'service create -d --name web --replicas 4 --network small nginx',
  ];
  const swarm = () => new Session({ seed: '1', cluster: { managers: 1, workers: 2 }, fresh: false });

  test('a task names the network that its node is waiting on, and the owners of its addresses', () => {
    const explanation = explainAfterIn(swarm(), 'web.1', ...commands);
    const [node] = /(manager|worker)\d/.exec(explanation.line) ?? [];
    expect(explanation).toMatchObject({
      line: `web.1 is preparing: ${node} waits for an address on small, where none is left.`,
      rule: { reference: 'R-A53' },
      next: expect.stringMatching(`^In \\d+\\.\\d s, web\\.1 fails to start on ${node}\\.`),
      youCan: 'Scale the service down: docker service scale web=2.',
    });
    linkOf(
      explanation,
      /^The allocator has no address left on small \(10\.5\.0\.0\/29\): 1 service, 4 tasks and the gateway have them\.$/,
    );
  });

  test('its service reports the same for all its tasks', () => {
    expect(explainAfterIn(swarm(), 'web', ...commands).line).toBe(
      'web runs 0 of 4 tasks: 4 tasks wait for addresses of their nodes on small.',
    );
  });

  test('a task that is waiting for its image does not report it', () => {
    const session = swarm();
    session.swarm.scriptImage('slow', { pull: { kind: 'time', time: 10 * minute } });
    const explanation = explainAfterIn(
      session,
      'web.1',
      'network create -d overlay roomy',
      'service create -d --name web --network roomy slow',
    );
    expect(explanation.line).toMatch(/^web\.1 is preparing on \w+; its desired state is running\.$/);
  });
});
