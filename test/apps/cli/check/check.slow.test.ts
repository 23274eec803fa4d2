// `swarmlab check`, from its command line to its exit code.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { cli } from '../../../support/built.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { inProcess } from '../in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-check-'));
const shop = join(folder, 'shop.sh');
beforeAll(() => writeFileSync(shop, 'docker service create --name web --replicas 3 nginx\n'));
afterAll(() => rmSync(folder, { recursive: true }));

const check = (...args: readonly string[]) => inProcess(['check', ...args]);

test.each([[['sim-scenarios/by-hand.sh']], [[shop, '--seeds', '1..5']], [['sim-scenarios/tour.ts']]])(
  'a script or scenario is refused with the command that takes it: %j',
  async (args) => {
    const err = expect.stringContaining(`swarmlab campaign ${args[0]}`);
    expect(await check(...args)).toEqual({ code: 2, out: '', err });
  },
);

test('without a file, nothing is checked', async () => {
  expect(await check()).toEqual({
    code: 2,
    out: '',
    err: 'give a stack file, a project folder, or --swarm\n',
  });
});

test('a failure to survive that does not exist is a usage error in a flag, and a mistake in swarmlab.yml', async () => {
  const cwd = mkdtempSync(join(folder, 'survive-'));
  const stack = join(cwd, 'stack.yml');
  writeFileSync(stack, 'services:\n  web:\n    image: nginx\n');
  const err = expect.stringContaining('the check knows no such failure, machine or label');
  expect(await check(stack, '--survive', 'rack z')).toEqual({ code: 2, out: '', err });
  writeFileSync(join(cwd, 'swarmlab.yml'), 'survive:\n  - rack z\n');
  expect(await check(stack)).toEqual({ code: 1, out: '', err });
});

test(
  'a stack check writes the fixed file, and repeats its properties in its commands',
  inFullRun,
  async () => {
    const [stack, fixed] = [join(folder, 'one.yml'), join(folder, 'fixed.yml')];
    writeFileSync(stack, 'services:\n  web: { image: nginx }\n');
    const properties = ['--property', 'web.running >= 1', '--property', 'web.running >= 0'];
    const { out } = await check(stack, ...properties, '--fixed', fixed, '--verbose');
    expect(out).toContain("--property 'web.running >= 1' --property 'web.running >= 0'");
    expect(readFileSync(fixed, 'utf8')).toContain('image: nginx');
  },
);

test(
  'a stack check takes its name and variables from flags, and quotes them in the command it prints',
  inFullRun,
  async () => {
    const [stack, env] = [join(folder, 'my shop.yml'), join(folder, 'shop.env')];
    writeFileSync(stack, "services:\n  db: { image: 'postgres:$TAG', env_file: db.env }\n");
    writeFileSync(env, 'TAG=16\n');
    const { out } = await check(stack, '--name', 'live', '--env-file', env, '--verbose');
    expect(out).toMatch(/^FAILED {2}live: 1 error\n/);
    expect(out).toContain('postgres:16');
    expect(out).toContain(`swarmlab check '${stack}' --name live --dotenv ${env} --show 1`);
  },
);

test('stack files come from -c and from standard input, in order', inFullRun, () => {
  const base = join(folder, 'base.yml');
  writeFileSync(base, 'services:\n  web: { image: nginx }\n');
  const input = 'services:\n  web:\n    replicas: 2\n';
  for (const args of [
    ['-c', base, '-c', '-'],
    [base, '-'],
  ]) {
    const { status, stderr } = spawnSync(process.execPath, [cli, 'check', ...args], {
      input,
      encoding: 'utf8',
    });
    expect([status, stderr]).toEqual([
      1,
      'stdin:3: services.web Additional property replicas is not allowed\n',
    ]);
  }
});

test(
  'the workflow of the guide fails with a warning about data, annotates it and leaves a SARIF file',
  inFullRun,
  () => {
    const [, workflow = ''] =
      /^```yaml test=.*\n([^`]*)```/m.exec(readFileSync('docs/guides/checking.md', 'utf8')) ?? [];
    const { steps } = parse(workflow).jobs.check;
    const [, , , ...args] = steps.at(-2).run.split(' ');
    const cwd = mkdtempSync(join(folder, 'repository-'));
    writeFileSync(join(cwd, 'swarmlab.yml'), 'managers: 1\nworkers: 0\n');
    writeFileSync(join(cwd, 'shop.yml'), 'services:\n  web: { image: nginx }\n');
    writeFileSync(join(cwd, 'production.yml'), 'services:\n  queue: { image: rabbitmq }\n');
    const env = { ...process.env, GITHUB_WORKSPACE: cwd };
    const { status, stdout } = spawnSync(process.execPath, [cli, ...args], { cwd, env, encoding: 'utf8' });
    expect([status, stdout]).toEqual([1, expect.stringContaining('\n::warning file=production.yml,line=2,')]);
    expect(readFileSync(join(cwd, steps.at(-1).with.sarif_file), 'utf8')).toContain(
      '"uri": "production.yml"',
    );
  },
);

test('a stack that cannot be checked is an error in JSON and JUnit, not a finding', async () => {
  const junit = join(folder, 'error.xml');
  const { code, out, err } = await check(
    join(folder, 'absent.yml'),
    '--json',
    '--markdown',
    '--junit',
    junit,
  );
  expect([code, JSON.parse(out).verdict]).toEqual([1, 'error']);
  expect(err).toContain('warning: --markdown is ignored with --json');
  expect(readFileSync(junit, 'utf8')).toContain('failures="0" errors="1"');
});

test('a stack file with a misspelled key gets the error that docker gives', async () => {
  const file = join(folder, 'typo.yml');
  writeFileSync(file, 'servces:\n  web: { image: nginx }\n');
  expect(await check(file)).toMatchObject({
    code: 1,
    err: expect.stringContaining('Additional property servces is not allowed'),
  });
});
