// A request that is explained after the swarm has changed: its cause is what was wrong at its own time.

import { expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { styleViolations } from './style-rules.ts';

async function explained(script: string): Promise<string> {
  const record = RunRecord.of((await sessionAfter(script)).session.swarm.world);
  const why = explainIn(record, 'request');
  expect(styleViolations(record, why)).toEqual([]);
  return explanationText(why);
}

const pinned = `lab cluster --managers 1 --workers 1
  lab image app --response-size 100k
  docker network create -d overlay n
  docker service create -q --name web --network n -p 80:80 --constraint node.role==worker app`;
const request = 'curl -m 1 manager1:80';
const closed = `lab close-port worker1 4789/udp; ${request}`;

test.each([
  [
    `${closed}; lab repair; docker service scale -d web=0`,
    /4789\/udp was closed.*would still fail\.$/s,
    /scale/,
  ],
  [`${closed}; lab repair; lab crash worker1`, /4789\/udp was closed/, /power|You can/],
  [`${closed}; docker service rm web`, /4789\/udp is closed.*You can: Open/s, /service rm/],
  [`lab pause worker1; ${request}; lab repair; lab close-port worker1 4789/udp`, /worker1 freezes/, /4789/],
  [
    `docker service scale web=0; sleep 5; ${request}; lab crash manager1`,
    /web=0/,
    /power|quorum|succeed now/,
  ],
])('what came after a request is not its cause: %s', async (script, cause, later) => {
  const text = await explained(`${pinned}; ${script}; sleep 5`);
  expect(text).toMatch(cause);
  expect(text).not.toMatch(later);
});

/** Its task starts on worker1, and may move to worker2. */
const movable = (managers: number) => `lab cluster --managers ${managers} --workers 2
  docker node update --availability pause worker2
  docker service create -q --name web -p 80:80 --constraint node.role==worker web:1
  docker node update --availability active worker2`;
const drain = 'docker node update --availability drain worker1';

test.each([
  // Setting an image's behaviour writes the registry's state again.
  `lab registry down; lab image other --exit 1; ${drain}`,
  `${drain}; lab registry down`,
])('a repaired outage of the registry is named with the drain that needed it: %s', async (script) => {
  const text = await explained(`${movable(1)}; ${script}; sleep 20; ${request}; lab repair; sleep 10`);
  expect(text).toMatch(/^[^\n]*The registry goes down/);
  expect(text).toContain('drain worker1');
  expect(text).not.toContain('pause');
});

test('a lost quorum is named with the crash that it left unrepaired', async () => {
  const text = await explained(`${movable(2)}
    lab crash manager2; sleep 25; lab crash worker1; sleep 40; curl -m 1 worker2:80; lab repair; sleep 60`);
  expect(text).toMatch(/because of 2 faults.*manager2 loses power.*worker1 loses power.*R-R29/s);
});

test('a fault is no cause because a command is out of sequence without it', async () => {
  const text = await explained(`lab cluster --managers 1 --workers 1; lab crash worker1; sleep 20
    docker service create -q --name web -p 80:80 nginx
    docker service scale web=0; sleep 5; ${request}; docker service scale web=1; lab repair`);
  expect(text).toContain('web=0');
  expect(text).not.toContain('power');
});

test.each([
  ['lab link manager1 worker1 --mtu 1400', /over 1350 bytes were lost.*\(MTU 1400\).*R-N18.*succeed now/s],
  ['lab link manager1 worker1 --latency 2s', /change \(latency 2s\)/],
  ['lab leave-vxlan worker1 n; sleep 30', /VXLAN device vx-.*ip link del.*R-N25/s],
])('a repaired fault is described well enough to act on: %s', async (fault, description) => {
  expect(await explained(`${pinned}; ${fault}; ${request}; lab repair; sleep 10`)).toMatch(description);
});

test.each([
  [
    'docker node update --label-add l$i=x manager1',
    /worker1 freezes.*of 14 faults and commands.* 2 went untried/s,
  ],
  [
    'lab close-port manager1 90$i/tcp',
    /limit on replays was reached: of 14 faults and commands.* 2 went untried/,
  ],
])('faults are tried before routine commands, and the limit is reported: %s', async (noise, pattern) => {
  const script = `lab pause worker1; for i in $(seq 13); do ${noise}; done; ${request}; lab repair`;
  expect(await explained(`${pinned}; ${script}`)).toMatch(pattern);
});

test.each(tierItems(['2', '3600']))(
  'an update that went well %s s before a power cut is not blamed',
  inBothTiers,
  async (seconds) => {
    const text = await explained(`lab cluster --managers 1 --workers 2
    docker network create -d overlay app; lab image api --needs db:5432 --if-unavailable waits
    docker service create -q --name db --network app --constraint node.hostname==worker1 db
    docker service create -q --name api --network app -p 80:80 --constraint node.hostname==worker2 api
    docker service update -q --env-add LOG=debug db; sleep ${seconds}
    lab crash worker1; sleep 2; curl -m 8 manager1:80; lab restart worker1; sleep 90`);
    expect(text).toMatch(/worker1 loses power.*\nIf: /s);
    expect(text).not.toMatch(/update/);
  },
);
