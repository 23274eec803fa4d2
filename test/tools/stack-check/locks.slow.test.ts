// The stack check simulates the lock with which a server keeps a second one off its volume.

import { expect, test } from 'vitest';
import { check, graded } from './checks.ts';

const stack = (image: string, deploy: string): string => `
  db:
    image: ${image}
    environment: [POSTGRES_PASSWORD=x]
    volumes: ['rows:${image.startsWith('mongo') ? '/data/db' : '/var/lib/postgresql/data'}']
    deploy: { ${deploy} }
volumes: { rows: {} }`;
const startFirst = 'update_config: { order: start-first }';

test.each([
  ['mongo:8', startFirst, 'new image', 'update-stuck', 'cannot lock mongod.lock'],
  ['mongo:8', 'replicas: 2', 'deploy', 'never-comes-up', 'cannot lock mongod.lock'],
  ['postgres:17', startFirst, 'new image', 'two-writers', 'both use the same files'],
] as const)('%s with %s', async (image, deploy, group, finding, why) => {
  const result = await check(`services:${stack(image, deploy)}`, [group]);
  expect(graded(result)).toContain(`error ${finding} db`);
  expect(result.findings.find(({ name }) => name === finding)?.why).toContain(why);
});

test.each([
  ['mongo:8', false],
  ['postgres:17', true],
])('a bad image of %s can be a second writer: %s', async (image, isWriter) => {
  const result = await check(`services:${stack(image, startFirst)}`, ['bad image']);
  expect(graded(result).includes('error two-writers db')).toBe(isWriter);
});
