// Conditions, `leader` and explanations are about the swarm under test.

import { describe, expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

const startAnew = 'docker swarm leave --force >/dev/null; docker swarm init >/dev/null';
const withStray = `set -e; lab cluster --managers 3 --workers 1
docker service create -q --name web --replicas 2 -p 8080:80 --constraint node.role==manager nginx
ssh worker1 '${startAnew}'`;
const createOwn = 'ssh worker1 docker service create -q --name own -p 9090:80 nginx';

async function expectPass(script: string): Promise<string> {
  const { failure, all } = await runWith(script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return all;
}

describe('beside a stray swarm', () => {
  test('its leader is no leader, and gives no quorum', async () => {
    await expectPass(`${withStray}
lab expect managers 3
lab crash manager1 manager2; sleep 60
lab expect --not has quorum; lab expect --not leader; lab expect --not all converged
! lab crash leader`);
  });

  test('it does not replace a swarm whose managers are wiped', async () => {
    await expectPass(`${withStray}
lab crash manager1 manager2 manager3; lab wipe manager1 manager2 manager3; lab repair
ssh worker1 systemctl restart docker; sleep 60
lab expect --not has quorum`);
  });

  test('its service of the same name neither runs nor responds for the one under test', async () => {
    await expectPass(`${withStray}
ssh worker1 docker service create -q --name web --replicas 3 -p 8080:80 nginx
lab expect 'web.running = 2'
docker service scale web=0; sleep 10
lab expect --not web responds`);
  });

  test('a wait or an assertion can name its service, and the test then stays with its own swarm', async () => {
    await expectPass(`${withStray}\n${createOwn}
lab wait converged own; lab expect own responds; lab expect leader manager1`);
  });

  test('a property about its service makes it the swarm under test, also if the service comes later', async () => {
    await expectPass(`${withStray}\n${createOwn}\nlab property own responds; lab expect leader worker1`);
    await expectPass(
      `${withStray}\nlab property eventually own responds\n${createOwn}\nlab expect leader worker1`,
    );
  });

  test('a wait cannot leave the swarm of the properties', async () => {
    const script = `${withStray}\n${createOwn}\nlab property has quorum\nlab wait converged own`;
    expect((await runWith(script)).all).toContain('own is a service of the swarm of worker1');
  });

  test('a later property cannot take an earlier one to it', async () => {
    const [first, second] = ['lab property has quorum', 'lab property own responds'];
    const { all } = await runWith(`${withStray}\n${first}\n${createOwn}\n${second}`);
    expect(all).toContain('own is a service of the swarm of worker1');
    await expectPass(`${withStray}\n${createOwn}\n${first}; ${second}; lab expect leader worker1`);
  });

  test('an explanation names it while the quorum is lost, and not while all is well', async () => {
    const mention = 'worker1 is in another swarm';
    expect(await expectPass(`${withStray}\nsleep 30; lab explain leader; lab explain web`)).not.toContain(
      mention,
    );
    const lost = await expectPass(`${withStray}\nlab crash manager1 manager2; sleep 60; lab explain leader`);
    expect(lost).toMatch(/1 of 3 managers/);
    expect(lost).toContain(mention);
  });

  test('its port, and a machine that has only ever been in it, are explained in that swarm', async () => {
    const all = await expectPass(`set -e; lab cluster --managers 2 --workers 0 --fresh
docker swarm init; ssh manager2 docker swarm init
ssh manager2 docker service create -q --name own -p 9090:80 nginx
lab explain manager2; lab explain 9090`);
    expect(all).toMatch(/^manager2 is ready/m);
    expect(all).not.toContain('no service publishes');
  });

  test('its service is explained in its own swarm', async () => {
    const script = `${withStray}\n${createOwn}\nlab crash manager1 manager2; sleep 60; lab explain own.1`;
    expect(await expectPass(script)).toContain('The scheduler puts own.1 on worker1');
  });
});

describe('after the only manager has started a new swarm', () => {
  const cluster = 'set -e; lab cluster --managers 1 --workers 1';

  test('the test continues in that swarm', async () => {
    await expectPass(`${cluster}\n${startAnew}\nlab wait has quorum`);
  });

  test('the containers that the old workers still run can be checked', async () => {
    await expectPass(`${cluster}
docker service create -q --name web -p 80:80 --constraint node.role==worker nginx
${startAnew}
lab expect 'web.running = 1'; lab expect web responds`);
  });

  test('a property still sees that the old swarm has no quorum', async () => {
    const script = `${cluster}\nlab property 'has quorum within 1m'\n${startAnew}\nsleep 120`;
    expect((await runWith(script)).all).toContain('is violated: no manager runs');
  });

  test('a property follows its service into the new swarm', async () => {
    const create = 'docker service create -q --name web nginx';
    await expectPass(`${cluster}\n${create}\nlab property eventually converged web\n${startAnew}\n${create}`);
  });
});

test('a swarm whose managers are off stays under test, until its service is deployed in another', async () => {
  await expectPass(`set -e; lab cluster --managers 1 --workers 1
docker service create -q --name web nginx
lab crash manager1; ssh worker1 '${startAnew}'
ssh worker1 docker service create -q --name own nginx
lab expect --not has quorum
ssh worker1 docker service create -q --name web nginx
lab expect has quorum; lab expect converged web`);
});
