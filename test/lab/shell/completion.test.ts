// Tab completion.

import { describe, expect, test } from 'vitest';
import { Fibers } from '../../../src/lab/base/fibers.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerHost } from '../../../src/lab/session/terminal.ts';
import { complete } from '../../../src/lab/shell/completion.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import { quietTerminal } from '../api/terminal.ts';

const session = new Session({ seed: '1', cluster: { managers: 1, workers: 2 }, fresh: false });
const terminal = quietTerminal({ stdin: () => 'text' });
for (const line of [
  'service create -d --name web nginx',
  'network create -d overlay inside',
  'config create greeting -',
]) {
  new Fibers(session.swarm).drive(docker(line.split(' '), dockerHost(session, terminal)));
}

describe.each([
  ['', 'docker'],
  ['docker ', 'service'],
  ['docker service ', 'create'],
  ['docker service create --', '--replicas'],
  ['docker service ps ', 'web'],
  ['docker network rm ', 'inside'],
  ['docker config rm ', 'greeting'],
  ['docker node inspect ', 'worker1'],
  ['lab ', 'crash'],
  ['lab node ', 'add'],
  ['lab wait --', '--timeout'],
  ['lab crash ', 'worker2'],
  ['ssh ', 'worker1'],
  ['ssh worker1 ', 'docker'],
  ['ssh worker1 docker ', 'service'],
  ['echo a | ', 'grep'],
  ['true && docker ', 'node'],
  ['x=$(docker ', 'node'],
])('%j', (line, offer) => {
  test(`offers ${offer}`, () => {
    const [found, word] = complete(line, session);
    expect(found.map((each) => each.trimEnd())).toContain(offer);
    expect(found).toEqual([...found].sort());
    expect(line.endsWith(word)).toBe(true);
  });
});

test.each([
  ['dock', 'docker '],
  ['docker serv', 'service '],
  ['docker service create --repl', undefined],
  ['docker service create --replicas-', '--replicas-max-per-node '],
  ['lab cra', 'crash '],
  ['lab crash worker1', 'worker1 '],
  ['docker service scale we', 'web='],
  ['lab frob', undefined],
  ['docker node update --availability dr', 'drain '],
  ['docker node update --availability=dr', '--availability=drain '],
  ['docker service create --network ins', 'inside '],
  ['docker service create --restart-condition on', 'on-failure '],
  ['docker service ps --no-trunc we', 'web '],
  ['docker swarm join-token wor', 'worker '],
  ['lab explain web.', 'web.1 '],
  ['lab wait node worker1 do', 'down '],
  ['lab wait update web rollback_c', 'rollback_completed '],
  ['lab wait conv', 'converged '],
  ['lab partition manager1,worker1 wo', undefined],
  ['lab partition manager1,worker1 worker2,ma', 'worker2,manager1 '],
  ['watch -n 5 docker service i', 'inspect '],
  ['help lab expl', 'explain '],
])('%j may only be %j', (line, whole) => {
  const [found] = complete(line, session);
  if (whole === undefined) expect(found.length).not.toBe(1);
  else expect(found).toEqual([whole]);
});

test('files are offered where a file name is expected', () => {
  const files = (path: string) => ['notes/', 'stack.yml'].filter((name) => name.startsWith(path));
  for (const line of [
    'docker stack deploy -c ',
    'cat ',
    'docker node ls > ',
    'lab save ',
    'docker config create x ',
  ]) {
    expect(complete(line, session, files), line).toEqual([['notes/', 'stack.yml'], '']);
  }
  expect(complete('cat no', session, files)[0], 'a folder has more in it').toEqual(['notes/']);
});

test('hidden flags and commands are not offered', () => {
  expect(complete('docker service create --with', session)[0]).toEqual(['--with-registry-auth ']);
  expect(complete('docker dial', session)[0]).toEqual([]);
});
