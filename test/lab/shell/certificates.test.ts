// The expiry and renewal of node certificates.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

const setup = `
  lab cluster --managers 1 --workers 0 > /dev/null
  docker swarm update --cert-expiry 1h > /dev/null
  lab node add worker1 > /dev/null; sleep 10
  on() { docker --context worker1 "$@"; }
  state() { echo "$(on info -f '{{.Swarm.LocalNodeState}}') $(docker node ls -f role=worker --format '{{.Status}}' | sort | xargs)"; }`;

test('a node that was off for too long shows the error, and can leave and join again', async () => {
  const { all } = await runWith(`${setup}
    lab crash worker1; sleep 61m; lab restart worker1; sleep 30
    state; on info -f '{{.Swarm.Error}}'; lab explain worker1 | head -n 1
    on swarm leave; on swarm join --token $(docker swarm join-token -q worker) manager1; sleep 10; state`);
  expect(all.split('\n')).toEqual([
    'error Down',
    expect.stringMatching(
      /^error while loading TLS certificate in \S+swarm-node\.crt: certificate \(1 - \w{25}\) not valid after \w{3}, \d\d \w{3} \d{4} [\d:]{8} UTC, and it is currently .*: x509: certificate has expired or is not yet valid: $/,
    ),
    'worker1 cannot connect to the swarm: its certificate has expired.',
    'Node left the swarm.',
    'This node joined a swarm as a worker.',
    'active Down Ready',
    '',
  ]);
});

test('a connected node renews its certificate, also after an outage that it outlasts', async () => {
  const { all } = await runWith(`${setup}
    lab isolate worker1; sleep 55m; lab heal; sleep 70m
    ssh worker1 systemctl restart docker; sleep 30; state`);
  expect(all).toBe('active Ready\n');
});

test('a node that was cut off for too long stays down, and shows the error after a restart', async () => {
  const { all } = await runWith(`${setup}
    lab isolate worker1; sleep 61m; lab heal; sleep 60; state
    ssh worker1 systemctl restart docker; sleep 5; state`);
  expect(all).toBe('active Down\nerror Down\n');
});
