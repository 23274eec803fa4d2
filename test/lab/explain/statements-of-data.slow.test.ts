// Sentences about data. Each is compared with the volumes and tasks that Docker shows.

import { expect, test } from 'vitest';
import { staged } from './statements.ts';

const create = `docker service create -q --name db --constraint node.role==worker \\
  --mount src=pg,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x`;
const volumes = 'for each in worker1 worker2; do ssh $each docker volume ls -q; done';
const places = "docker service ps db -f desired-state=running --format '{{.Node}}' | sort";

test.each([
  {
    title: 'two replicas of a database',
    script: `${create} --replicas 2 postgres:16`,
    observation: `${volumes}; ${places}`,
    shows: 'pg\npg\nworker1\nworker2',
    says: /^db: each machine has a separate pg\./,
  },
  {
    title: 'a task whose predecessor started without the data',
    script: `${create} --constraint node.hostname==worker1 postgres:16
      docker service update -q --constraint-rm node.hostname==worker1 --constraint-add node.hostname==worker2 db
      docker service update -q --force db`,
    observation: `${volumes}; ${places}`,
    shows: 'pg\npg\nworker2',
    says: /^db: it has run without its data\./,
  },
  {
    title: 'the erased disk of a global service',
    script: `${create} --mode global postgres:16; lab crash worker2; lab wipe worker2; docker node rm -f worker2
      lab restart worker2; sleep 60`,
    observation: `${volumes}; ${places}`,
    shows: 'pg\nworker1',
    says: /^db: some of its data is gone\..*the disk of worker2 was erased/s,
  },
])('$title', async ({ script, observation, shows, says }) => {
  const { seen, explain } = await staged('--managers 1 --workers 2', script, observation);
  expect(seen).toBe(shows);
  expect(explain('db')).toMatch(says);
});

test('of six erased disks, four are named and the others are counted', async () => {
  const { seen, explain } = await staged(
    '--managers 1 --workers 6',
    `${create} --mode global postgres:16
    for n in 1 2 3 4 5 6; do lab crash worker$n; lab wipe worker$n; done; sleep 60`,
    "docker service ps db --format '{{.Node}}' | sort -u | wc -l",
  );
  const text = explain('db');
  expect([seen, text.match(/was erased/g)?.length]).toEqual(['6', 4]);
  expect(text).toContain('There are 2 more such cases.');
});
