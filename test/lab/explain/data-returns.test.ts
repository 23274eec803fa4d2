// Data counts wherever its folder is, and an explanation says when it is back.

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

const postgres = 'dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17';
const moved = (rest: string) => `set -e; lab cluster --managers 1 --workers 1
  docker node update --availability pause manager1
  docker service create -q --name db --mount ${rest}
  docker node update --availability active manager1; docker node update --availability drain worker1; sleep 20`;
const pin = (machine: string) => `docker node update --availability active worker1
  docker service update -q --constraint-add node.hostname==${machine} --force db; lab explain db`;

test('a service that is back on its data still owes the loss to the drain', async () => {
  const { out } = await runWith(`${moved(`src=pg,${postgres}`)}; ${pin('worker1')}`);
  expect(out).toContain('db: it has run without its data, and is back on it.');
  expect(out).toMatch(/drain worker1.*the old data stays on worker1.*starts db.1 on its data again/s);
  expect(out).toContain(
    'Data: db.1 has its data again, on worker1. Earlier, db.1 ran on manager1 without its data.',
  );
});

test('a later task on the new volume is not back', async () => {
  const { out } = await runWith(`${moved(`src=pg,${postgres}`)}; ${pin('manager1')}`);
  expect(out).toMatch(/drain worker1.*the old data stays on worker1/s);
  expect(out).not.toMatch(/back on|on its data again/);
});

test.each([
  [`src=/mnt,${postgres}`, true],
  [`src=/var/spool,${postgres}`, true],
  ['src=/srv,dst=/data example/db', true],
  ['src=/var/run/docker.sock,dst=/var/run/docker.sock example/db', false],
  ['src=/,dst=/host example/db', false],
])('a move away from the folder %s loses data: %s', async (rest, isLost) => {
  const { out, passed } = await runWith(`${moved(`type=bind,${rest}`)}; lab explain db`);
  expect([passed, out.includes('without its data')]).toEqual([true, isLost]);
});
