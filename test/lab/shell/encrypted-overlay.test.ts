// A firewall must admit ESP for an encrypted overlay network, unless it tracks an exchange with the peer (R-N29).

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function run(options: string, script: string): Promise<string> {
  const setup = `{
      lab cluster --managers 1 --workers 2; docker network create -d overlay ${options} back
      for n in 1 2; do docker service create -q --name app$n --network back --constraint node.hostname==worker$n nginx:alpine; done
    } > /dev/null
    ufw2() { ssh worker2 ufw "$@" > /dev/null; }
    close() { for port in 22 7946 4789/udp; do ufw2 allow $port; done; ufw2 --force enable; }
    ask() { docker -c worker$1 exec $(docker -c worker$1 ps -q) wget -q -T 2 -O /dev/null app$2 2> /dev/null && echo yes || echo no; }
  `;
  const { out, all, failure } = await runWith(setup + script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return out;
}

const allowEsp = 'ufw2 allow proto esp from any to any';

test.each([
  ['drops requests', 'close; ask 1 2', 'no'],
  ['admits them with a rule', `close; ${allowEsp}; ask 1 2`, 'yes'],
  ['still needs the port of VXLAN', `close; ${allowEsp}; ufw2 delete allow 4789/udp; ask 1 2`, 'no'],
  ['admits responses, and then requests of that peer', 'close; ask 2 1; ask 1 2', 'yes yes'],
  [
    'admits a peer until it has been idle for ten minutes',
    'ask 1 2; close; ask 1 2; sleep 601; ask 1 2',
    'yes yes no',
  ],
])('the firewall %s', async (_, script, expected) => {
  expect((await run('-o encrypted', script)).trim().replaceAll('\n', ' ')).toBe(expected);
});

test('a network without encryption needs no rule', async () => {
  expect(await run('', 'close; ask 1 2')).toBe('yes\n');
});

test('the explanation names ESP', async () => {
  const out = await run('-o encrypted', 'close; lab explain app2');
  expect(out).toContain('the firewall drops encrypted traffic (ESP) on worker2');
  expect(out).toContain('Allow the protocol ESP on worker2.');
});
