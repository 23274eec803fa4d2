// An explanation names the cause that lasts, and blames a fault for a timeout only if that is observed or tested.

import { describe, expect, test } from 'vitest';
import { explainerAfter } from './explainer.ts';

const firstLine = (text: string) => text.split('\n')[0];
const chainOf = (text: string) => /(?:^ .*\n?)+/m.exec(text)?.[0];
const create = 'docker service create -d --name web';

describe('a program that exits without its dependency', () => {
  const setup = `lab image shop:1 --needs db:5432; ${create} shop:1`;
  /** Ends while a container runs. */
  const started = 'lab wait "web.running = 0"; lab wait "web.running = 1"';

  test('is not said to wait', async () => {
    expect(firstLine((await explainerAfter(`${setup}; ${started}`))('web'))).toMatch(
      /web\.1 is about to exit without db/,
    );
    expect(firstLine((await explainerAfter(`${setup}; sleep 30; ${started}`))('web'))).toMatch(
      /web\.1 keeps exiting without db/,
    );
  });

  test('has the loop as its forecast, and not the count of one moment', async () => {
    expect((await explainerAfter(`${setup}; sleep 30`))('web')).toContain(
      'After 3 minutes, web still restarts 1 of 1 tasks again and again.',
    );
  });
});

test('a program that exits with 0 does not fail', async () => {
  const image = 'lab image once:1 --exit 0 --after 1s';
  const periodic = (await explainerAfter(`${image}; ${create} --restart-delay 2m once:1; sleep 400`, 1, 0))(
    'web',
  );
  expect(firstLine(periodic)).toBe('web runs 0 of 1 tasks: web.1 waits for the restart delay of 2m0s.');
  expect(periodic).toContain('web.1 waits for its restart delay (--restart-delay 2m)');
  expect(periodic).not.toContain('and is restarted');
  const loop = (await explainerAfter(`${image}; ${create} once:1; sleep 60`, 1, 0))('web');
  expect(loop).toContain('web.1 exits and is restarted, again and again');
});

test('a manager whose certificate is not valid cannot vote', async () => {
  const why = await explainerAfter('lab crash manager1; lab clock manager2 --offset 2400h; sleep 90', 3, 0);
  expect(firstLine(why('leader'))).toBe(
    'There is no leader: 1 of 3 managers is reachable; a quorum needs 2.',
  );
  expect(why('leader')).toMatch(/\nmanager2 cannot vote: .* certificate/);
  expect(chainOf(why('leader'))).toMatch(/The clock of manager2 jumps/);
});

test('a node that was removed lacks no task of a global service', async () => {
  const left = `${create} --mode global nginx; sleep 10; ssh worker1 docker swarm leave; sleep 30`;
  expect(firstLine((await explainerAfter(left))('web'))).toBe('web: it has no task on worker1.');
  const why = await explainerAfter(`${left}; docker node rm worker1; sleep 10`);
  expect(firstLine(why('web'))).toBe('web runs 2 of 2 tasks: it has converged.');
});

test('a second bad release is not blamed on the first', async () => {
  const release = (image: string) =>
    `lab image ${image} --exit 1 --after 1s; docker service update -d --image ${image} web; sleep 30`;
  const why = await explainerAfter(`${create} web:1; sleep 10; ${release('web:2')}; ${release('web:3')}`);
  expect(chainOf(why('web'))).toContain('--image web:3');
  expect(chainOf(why('web'))).not.toContain('--image web:2');
});

test('a request between two containers of one machine has a route', async () => {
  const network = 'docker network create -d overlay --attachable inner';
  const client = 'docker run -q --rm --network inner alpine wget -qO-';
  const toService = await explainerAfter(
    `${network}; ${create} --network inner nginx; sleep 10; ${client} web`,
    1,
    0,
  );
  expect(toService('request route')).toMatch(
    /^web\.1 on manager1 responds\..*DNS resolves web on the network inner to web\..*DNS: web is 10\./s,
  );
  const toContainer = await explainerAfter(
    `${network}; docker run -d --name site --network inner nginx; sleep 5; ${client} site`,
    1,
    0,
  );
  expect(toContainer('request route')).toMatch(/DNS resolves site to 10\.0\.1\.\d+\./);
});

test('a timeout is not blamed on a later fault without which it occurs too', async () => {
  const why = await explainerAfter(
    `${create} --constraint node.hostname==worker1 nginx; sleep 10
    lab link worker1 manager1,manager2,manager3 --loss 100; sleep 1; lab clock worker1 --offset 1s; lab crash manager3; sleep 60`,
    3,
    1,
  );
  expect(chainOf(why('worker1'))).toContain('loss');
  expect(chainOf(why('worker1'))).not.toMatch(/manager3 loses power|clock/);
});

test('an outage of the registry is not blamed for an image that it lacks anyway', async () => {
  const update = 'sleep 10; lab registry down; docker service update -d --image web:2 web; sleep 20';
  const present = (await explainerAfter(`${create} web:1; ${update}`))('web');
  expect(firstLine(present)).toContain('while the registry is down');
  const missing = (await explainerAfter(`lab image web:2 --missing; ${create} web:1; ${update}`))('web');
  expect(firstLine(missing)).toContain('No such image: web:2');
  expect(chainOf(missing)).not.toContain('The registry goes down');
});
