// A program that listens on the loopback address only.

import { expect, test } from 'vitest';
import { lineOfImage } from '../../../src/lab/session/plan/lab-lines.ts';
import { imageBehaviour } from '../../../src/lab/setup/image.ts';
import { runWith } from '../../lab/shell/run.ts';

test.each([
  ['127.0.0.1', 'refused'],
  ['0.0.0.0', 'connected'],
])('a healthy program on %s: clients outside its container are %s', async (address, outside) => {
  const { out } = await runWith(`
    lab cluster --managers 1 --workers 0
    lab image api --listens-on ${address}
    docker network create -d overlay shop >/dev/null
    docker service create -q --name api --network shop -p 8080:80 -p mode=host,published=8081,target=80 \\
      --health-cmd 'wget -qO- localhost' --health-interval 1s api >/dev/null
    docker service create -q --name front --network shop alpine sleep 1d >/dev/null
    try() { "$@" 2>&1 | grep -qiE "refused|Couldn't connect" && echo refused || echo connected; }
    api=$(docker ps -q -f name=api) front=$(docker ps -q -f name=front)
    docker inspect -f '{{.State.Health.Status}}' $api
    try docker exec $api wget -qO- 127.0.0.1
    try docker exec $api wget -qO- $api
    try docker exec $front wget -qO- api
    try docker exec $front wget -qO- tasks.api
    try curl -sS manager1:8080
    try curl -sS manager1:8081
  `);
  expect(out.trim().split('\n')).toEqual(['healthy', 'connected', ...Array(5).fill(outside)]);
});

test('a scenario sets the address, and its plan keeps it', () => {
  const script = { serves: { on: 'localhost' } } as const;
  expect(imageBehaviour(script).serves?.loopback).toBe(true);
  expect(lineOfImage('api', script, undefined)).toBe('lab image api --listens-on localhost');
});
