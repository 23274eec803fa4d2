// What systemd does with Docker's units: it limits their starts, and `docker.socket` starts a stopped daemon.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function run(script: string): Promise<string> {
  const setup = `lab cluster --managers 1 --workers 1 > /dev/null
    state() { ssh worker1 systemctl is-active docker || :; }
    ctl() { ssh worker1 systemctl "$@"; }
  `;
  const { all, failure } = await runWith(setup + script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return all;
}

const threeRestarts = 'for i in 1 2 3; do ctl restart docker; done';

test.each([
  ['a docker command on the machine starts it', 'ctl stop docker; ssh worker1 docker ps -q', 'active'],
  ['so does one over ssh', 'ctl stop docker; docker -H ssh://worker1 ps -q', 'active'],
  [
    'a copy of the world does the same',
    'ctl stop docker; lab fork a; lab load-world a; ssh worker1 docker ps -q',
    'active',
  ],
  ['one over TCP does not', 'ctl stop docker; docker -c worker1 ps', 'inactive'],
  [
    'none does once the socket is stopped',
    'ctl stop docker.socket docker; ssh worker1 docker ps',
    'inactive',
  ],
  ['also if that comes later', 'ctl stop docker; ctl stop docker.socket; ssh worker1 docker ps', 'inactive'],
])('Docker is stopped: %s', async (_, script, expected) => {
  expect(await run(`{ ${script}; } > /dev/null 2>&1; state`)).toBe(`${expected}\n`);
});

test.each([
  ['fails', 'ctl restart docker', 'failed'],
  ['fails after a kill', 'ssh worker1 pkill -9 dockerd; sleep 20', 'failed'],
  ['fails after a stop', 'ctl stop docker; ctl start docker', 'failed'],
  ['fails through the socket', 'ctl stop docker; ssh worker1 docker ps', 'failed'],
  ['is not repeated by itself', 'ctl restart docker; sleep 120; ssh worker1 docker ps', 'failed'],
  ['succeeds a minute later', 'ctl restart docker; sleep 60; ctl start docker', 'active'],
  ['succeeds after reset-failed', 'ctl restart docker; ctl reset-failed docker; ctl start docker', 'active'],
  ['succeeds if reset-failed comes first', 'ctl reset-failed docker; ctl restart docker', 'active'],
  ['succeeds after a power cut', 'lab crash worker1; lab restart worker1; ctl restart docker', 'active'],
  ['succeeds as a repair', 'ctl restart docker; lab restart worker1; sleep 30', 'active'],
])('the fourth start within a minute %s', async (_, script, expected) => {
  expect(await run(`${threeRestarts}; { ${script}; } > /dev/null 2>&1; state`)).toBe(`${expected}\n`);
});

test('systemctl and the explanation say why the start was refused', async () => {
  const all = await run(
    `${threeRestarts}; ctl restart docker; echo "exit $?"; sleep 30; lab explain worker1`,
  );
  expect(all).toMatch(/start of the service was attempted too often.*\nexit 1\n/s);
  expect(all).toContain('The engine of worker1 stops, and systemd refuses its fourth start within a minute.');
});
