// The `mistake` lines of the course: a line holds only where its sentence is true.

import { expect, test } from 'vitest';
import { findInCourse, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { open } from './lessons.ts';

/** @param step starts at 1 */
async function after(id: string, step: number, commands: string, seed = '1') {
  const lesson = readLesson(`${findInCourse(id)?.folder}/en.md`);
  const { player, type } = await open(lesson, { step: step - 1 }, seed);
  await type(commands);
  const { sandbox, section } = player;
  const holds = ({ text }: { readonly text: string }): boolean => {
    sandbox.refresh();
    return sandbox.condition(text).succeeded;
  };
  return { sentence: section.mistakes.find(holds)?.comment ?? '', goal: section.until.map(holds) };
}

const update = 'docker service update -d';
const create = 'docker service create -d --name';
const none = /^$/;

type Case = readonly [id: string, step: number, commands: string, sentence: RegExp, seed?: string];

const cases: readonly Case[] = [
  ['8', 1, `${update} --publish-add 80:8080 web`, /ports are swapped/],
  ['8', 1, `${update} --publish-add 8081:80 web`, /not its port 80 as port 8080/],
  ['8', 2, 'lab balancer lb manager1:80 worker1:80', /Run `lab balancer` again/],
  ['8', 2, 'lab balancer lb manager1:80; lab balancer lb manager1:8080 worker1:8080', none],
  ['8', 5, `${update} --publish-rm 80 --publish-add 8080:80 --replicas 3 web`, /mode=host/],
  ['9', 6, `${create} stock --network shop alpine`, /another image/],
  ['9', 6, `${create} stock nginx`, /`api` and `stock` share no network/],
  ['12', 3, `${update} --image registry.example.com/app:lastest app`, /Compare its name and tag/],
  ['12', 3, `${update} --force app`, /`--force` only replaces/],
  [
    '19',
    2,
    `${create} api nginx; lab wait 5s; lab crash manager2; lab crash manager3`,
    /needs the constraint/,
  ],
  [
    '19',
    4,
    'systemctl stop docker; rm -rf /var/lib/docker/swarm; tar xzf swarm.tgz; systemctl start docker; docker swarm init --force-new-cluster',
    /backup is not restored/,
  ],
  ['5', 4, `${create} cache --replicas 5 --reserve-memory 5G redis`, /lacks the constraint/],
  ['16', 7, "sed -i 's/replicas: 2/replicas:3/' shop.yml", /cannot read `shop.yml`/],
  ['1', 5, 'true', /no service called `api`/],
  ['1', 5, `${create} api --replicas 3 nginx; lab crash manager1`, none],
  ['6', 6, 'lab heal', none],
  ['19', 5, 'lab node add manager4', /docker node promote/],
  ['e2', 1, 'docker swarm leave --force; docker swarm init', /started a new swarm/, '3'],
  ['e2', 1, 'docker swarm init --force-new-cluster; lab wait 30s; docker node rm -f worker1', none, '3'],
  ['e5', 1, "lab volume worker1 store_data orders '0 orders'", /still exist elsewhere/, '2'],
  ['e7', 1, `echo no | docker secret create junk -; ${update} --secret-add junk api`, /a new secret/, '3'],
  ['e8', 1, `docker service rm web; ${create} web nginx:1.28; lab wait 2s`, /Removing the service/, '2'],
  ['e9', 1, 'ssh worker3 docker run -d --name agent nginx', /start by hand/, '3'],
  ['7', 6, 'docker service scale web=0; lab wait 20s', /no replica of `web` was running/],
  ['15', 6, `${update} --image app:4 app; lab wait 1m; ${update} --image app:1 app`, none],
  ['17', 5, 'lab crash leader', none],
  ['18', 6, 'lab cluster --managers 7 --workers 0; lab crash manager1', none],
  [
    'e9',
    1,
    'ssh worker3 docker swarm join --token $(docker swarm join-token -q manager) manager1:2377',
    none,
  ],
];

const inGate = ([id, step]: Case): boolean => id === '8' && step <= 2;

for (const [id, step, commands, sentence, seed] of tierItems(cases, { inGate }))
  test(`lesson ${id}, step ${step}: \`${commands}\` gets ${sentence}`, inBothTiers, async () => {
    expect((await after(id, step, commands, seed)).sentence).toMatch(sentence);
  });

test('the task of lesson 15 opens with no goal reached', inBothTiers, async () => {
  expect((await after('15', 6, 'true')).goal).not.toContain(true);
});

test(
  'in exercise 10, the mail does not reach the spool while a task is being replaced',
  inBothTiers,
  async () => {
    const commands = `${update} --mount-rm /spool mailer; lab wait 30s; ${update} --mount-add source=spool,target=/spool mailer`;
    const { sentence, goal } = await after('e10', 1, commands, '3');
    expect(sentence).toMatch(/no longer mounts `\/srv\/spool`/);
    expect(goal.at(-1)).toBe(false);
  },
);
