// The passwords that a stack file or its variables contain, in the outputs that contain that file.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inProcess, inProcessWith } from '../../../apps/cli/in-process.ts';
import { needs } from '../../../support/installed.ts';
import { folderWith } from '../../project/folders.ts';

const files = {
  'swarmlab.yml': 'managers: 1\nworkers: 1\n',
  'prod.env': 'DB_PASSWORD=48291375\n',
  'stack.yml': `services:
  cache:
    image: redis:7
    command: redis-server --appendonly yes --requirepass InlineRedisPw77
  api:
    image: shop/api:1
    command: ["./api", "\${DB_PASSWORD}", "app:73019284@tcp(db:3306)/shop"]
    environment: {JWT_SECRET: Inl1neJwtZx81kQw, ADMIN_PASSWORD: admin, MODE: production}
`,
};
const passwords = /InlineRedisPw77|Inl1neJwtZx81kQw|48291375|73019284|PASSWORD[:=] ?admin/;
const stack = ['stack.yml', '--dotenv', 'prod.env'];

test('a plan and a trace have none of them, and the plan still runs', async () => {
  const folder = folderWith(files);
  const outputs = ['--plan', 'plan.json', '--trace', 'trace.jsonl'];
  await inProcess(['run', ...stack, '--faults', 'daemon-restart manager1', ...outputs], folder);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const [plan, trace] = [read('plan.json'), read('trace.jsonl')];
  expect(plan).toContain('MODE: production');
  expect(trace).toContain('"./api","redacted"');
  expect(plan + trace).not.toMatch(passwords);
  for (const line of trace.trim().split('\n')) JSON.parse(line);
  expect((await inProcess(['run', 'plan.json'], folder)).code).toBe(0);
});

test('the JSON of `check` has none of them, and the fixed file keeps them in private', async () => {
  needs('posix');
  const folder = folderWith(files);
  const { out } = await inProcessWith('fix')(['check', ...stack, '--json', '--fixed', 'fixed.yml'], folder);
  expect(JSON.parse(out).mended).toMatch(/--requirepass redacted/);
  expect(out).not.toMatch(passwords);
  expect(readFileSync(join(folder, 'fixed.yml'), 'utf8')).toContain('--requirepass InlineRedisPw77');
  expect(statSync(join(folder, 'fixed.yml')).mode & 0o077).toBe(0);
});
