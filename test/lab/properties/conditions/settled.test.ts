// `all settled` for users. The exemptions have their tests in test/tools/self-test/exemptions.slow.test.ts.

import { expect, test } from 'vitest';
import { runLines, verdict } from '../run.ts';

const web = 'docker service create -d --name web';
const small = { managers: 1, workers: 2 };
const secondSwarm = "ssh worker2 'docker swarm leave; docker swarm init'; sleep 20";
const slow = `lab image web:1 --pull 60s; ${web} web:1; sleep 5`;

/** What `lab expect all settled` says after these commands. */
async function expectation(commands: string) {
  const { checks } = await runLines([['5s', `${commands}; lab expect all settled`]], small);
  return checks.failed.map(({ verdict, message }) => `${verdict}: ${message}`).join() || 'held';
}

test.each([
  ['a task fits on no node', `${web} --constraint node.id==none nginx; sleep 5`],
  [
    'an update waits for such a task',
    `${web} nginx; sleep 5; docker service update -d --constraint-add node.id==none web; sleep 15`,
  ],
  ['an image is missing', `lab image gone --missing; ${web} gone; sleep 9`],
  ['a command keeps failing', `${web} alpine false; sleep 23`],
  ['the restart policy has given up', `${web} --restart-condition none alpine false; sleep 9`],
  ['a node has left', 'ssh worker1 docker swarm leave; sleep 20'],
  ['a machine is off and its node removed', 'lab crash worker1; docker node rm --force worker1; sleep 1'],
  ['both of two swarms are settled', secondSwarm],
])('holds if %s', async (_, commands) => {
  expect(await expectation(commands)).toBe('held');
});

test.each([
  ['the first of two swarms is busy', `${secondSwarm}; ${slow}`, /is preparing/],
  ['the second of two swarms is busy', `${secondSwarm}; ssh worker2 '${slow}'`, /is preparing/],
  [
    'the manager of the first is off',
    `${secondSwarm}; lab crash manager1`,
    /no manager runs in the swarm of/,
  ],
  ['a container is not healthy yet', `${web} --health-cmd 'sleep 1' nginx; sleep 5`, /is starting/],
  [
    'an image that will fail is still pulled',
    `lab image dies --exit 1 --pull 60s; ${web} dies; sleep 5`,
    /is preparing/,
  ],
  [
    'a command was killed once',
    `${web} --constraint node.role==manager alpine sleep 1d; sleep 5; docker kill $(docker ps -q); sleep 2`,
    /is ready, not running/,
  ],
  [
    'an update to a broken image goes on',
    `lab image gone --missing; ${web} --replicas 3 --update-delay 1m --update-failure-action continue nginx; sleep 5; docker service update -d --image gone web; sleep 20`,
    /its update is updating/,
  ],
])('is violated while %s', async (_, commands, found) => {
  expect(await expectation(commands)).toMatch(new RegExp(`^violated: .*${found.source}`));
});

const lost = 'lab crash manager1; lab wipe manager1; lab restart manager1; sleep 20';

test.each([
  ['expect', lost],
  ['expect beside a second swarm', `${secondSwarm}; ${lost}`],
])('a quorum that is lost for good is not tested: %s', async (_, commands) => {
  expect(await expectation(commands)).toMatch(
    /^not tested: .* it was not tested: .*too few managers are left/,
  );
});

test('nor does it satisfy --not, a wait or a property', async () => {
  const session = await runLines(
    [['5s', `${lost}; lab expect --not all settled; lab wait all settled`]],
    small,
  );
  expect([...session.checks.open].map(({ message }) => message)).toEqual([
    expect.stringMatching(/expected not all settled, but it was not tested/),
    expect.stringMatching(/timed out .* it was not tested/),
  ]);
  for (const property of ['all settled', 'always all settled within 1m'])
    expect(await verdict(property, [['5s', lost]], small)).toMatch(/was not tested: .*too few managers/);
});

test("the self-test's violation is also a user's", async () => {
  for (const condition of ['all settled', 'all settled with exemptions'])
    expect(await verdict(`${condition} within 9s`, [['5s', slow]], small)).toMatch(
      /is violated: .* is preparing/,
    );
});
