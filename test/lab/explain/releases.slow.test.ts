// Deploys that end half way, releases that exit with 0, and rollbacks.

import { expect, test } from 'vitest';
import { explainerAfter } from './explainer.ts';

const create = 'docker service create -q --name web';

test('a refused deploy explains its stack and the services that it has not reached', async () => {
  const why = await explainerAfter(
    `cat > shop.yml <<'END'
services:
  api: {image: "app:\${TAG}"}
  report: {image: alpine, command: sleep 1, deploy: {replicas: 0, restart_policy: {condition: none}}}
  web: {image: "front:\${TAG}"}
END
    TAG=1 docker stack deploy -d -c shop.yml shop; lab wait converged
    docker service update -d --replicas 1 shop_report &
    TAG=2 docker stack deploy -d -c shop.yml shop; wait; sleep 30
    docker service update -d --force shop_report; sleep 30`,
    3,
    1,
  );
  for (const subject of ['shop', 'shop_web', ''])
    expect(why(subject)).toMatch(
      /^"docker stack deploy .*out of sequence.*shop_web keeps its old definition/s,
    );
  expect(why('shop_api')).not.toContain('keeps its old definition');
});

test('a server that has exited with 0 after docker stop is a problem of the swarm', async () => {
  const why = await explainerAfter(
    `${create} --restart-condition on-failure nginx; id=$(docker ps -q)
    docker service create -d --name once --restart-condition none alpine sleep 1; sleep 9; docker stop $id; sleep 9`,
    1,
    0,
  );
  expect(why('')).toMatch(/^web runs 0 of 1.*Also ask about: once$/s);
});

test.each([
  ['2s', 'any'],
  ['2s', 'on-failure'],
  ['40s', 'any'],
  ['40s', 'on-failure'],
])(
  'a release that exits with 0 after %s is rolled back, with the restart condition %s',
  async (after, condition) => {
    const why = await explainerAfter(
      `lab image app:2 --exit 0 --after ${after}; ${create} --replicas 2 --restart-condition ${condition} app:1
    docker service update -d --image app:2 web; sleep 100`,
      1,
      0,
    );
    expect(why('web')).toMatch(/docker service rollback web$/);
  },
);

const updated = `${create} --replicas 2 --rollback-delay 1m --update-max-failure-ratio 1 app:1; docker service update -q --image app:2 web`;

test('a paused rollback names the option of rollbacks', async () => {
  const why = await explainerAfter(
    `${updated}; lab image app:1 --exit 1 --after 3s; docker service rollback -d web; sleep 30`,
  );
  expect(why('web')).toMatch(/Rule: .*--rollback-max-failure-ratio/);
});

test('a rollback in progress has the pace of rollbacks', async () => {
  const why = await explainerAfter(`${updated}; docker service rollback -d web; sleep 20`);
  expect(why('web')).toMatch(/delay of 1m.*Rule: .*--rollback-parallelism/s);
});
