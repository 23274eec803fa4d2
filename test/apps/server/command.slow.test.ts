// `swarmlab serve` as a test double for other languages.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { startSwarm } from 'swarmlab/server';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { cli, labClient } from '../../support/built.ts';
import { isInstalled, needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('it prints its addresses, runs lines in manual time, and ends with the verdicts', async () => {
  needs('posix');
  const saved = join(folder, 'saved.json');
  const flags = [
    '--port',
    '0',
    '--speed',
    '0',
    '--json',
    '--managers',
    '1',
    '--workers',
    '1',
    '--save',
    saved,
  ];
  const server = spawn(process.execPath, [cli, 'serve', ...flags, '--property', 'web.running >= 2']);
  onTestFinished(() => void server.kill());
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const { url, machines } = JSON.parse((await lines.next()).value);
  const get = async (address: string) =>
    JSON.parse(await (await fetch(address.replace(/^tcp/, 'http'))).text());
  const post = async (path: string, body: string) =>
    (await fetch(url + path, { method: 'POST', body })).text();
  expect((await get(`${machines.worker1}/info`)).Name).toBe('worker1');
  expect((await get(`${url}/worker1/info`)).Name).toBe('worker1');
  expect(await get(`${url}/lab/hosts`)).toEqual(machines);
  const line =
    "docker service create --name web --replicas 2 nginx; lab property 'eventually web.running = 2'";
  expect(JSON.parse(await post('/lab/shell', line)).exitCode).toBe(0);
  await post('/lab/command', 'crash worker1');
  const before = Date.parse((await get(`${url}/info`)).SystemTime);
  await post('/lab/command', 'wait 10m');
  expect(Date.parse((await get(`${url}/info`)).SystemTime) - before).toBe(600_000);
  const exit = once(server, 'exit');
  server.kill('SIGTERM');
  const end = JSON.parse((await lines.next()).value);
  expect(end).toMatchObject({
    passed: false,
    verdicts: [
      { property: 'web.running >= 2', verdict: 'violated' },
      { property: 'eventually web.running = 2', verdict: 'held' },
    ],
  });
  expect(await exit).toEqual([1, null]);
  // The verdict of `eventually` has repaired worker1, but only after the session was saved.
  await using resumed = await startSwarm({ state: readFileSync(saved, 'utf8') });
  expect(resumed.digest).toBe(end.digest);
});

test('--fail-on caveat fails a project for its guesses', async () => {
  needs('posix');
  const stack = join(folder, 'shop.yml');
  writeFileSync(stack, 'services: { web: { image: nginx } }');
  const server = spawn(process.execPath, [
    cli,
    'serve',
    stack,
    '--port',
    '0',
    '--json',
    '--fail-on',
    'caveat',
  ]);
  onTestFinished(() => void server.kill());
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  await lines.next();
  const exit = once(server, 'exit');
  server.kill('SIGTERM');
  const { passed, caveats } = JSON.parse((await lines.next()).value);
  expect(caveats).toContainEqual(expect.objectContaining({ id: 'swarm-size' }));
  expect([passed, await exit]).toEqual([false, [1, null]]);
});

const python = ['/usr/bin/python3', 'python3'].find(
  (each) => spawnSync(each, ['-c', 'import docker, pytest']).status === 0,
);

test.skipIf(!isInstalled('python3-pytest', python !== undefined))(
  'the pytest fixture of the docs passes a test, and fails one whose property is violated',
  inFullRun,
  () => {
    const blocks = readFileSync('docs/guides/test-double.md', 'utf8').matchAll(
      /^```python \S+\n(.*?)^```$/gms,
    );
    const [fixture = '', example = ''] = [...blocks].map(([, code]) => code);
    mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
    const program = `#!/bin/sh\nexec '${process.execPath}' '${cli}' "$@"\n`;
    writeFileSync(join(folder, 'node_modules/.bin/swarmlab'), program, { mode: 0o755 });
    writeFileSync(join(folder, 'conftest.py'), fixture);
    writeFileSync(join(folder, 'test_holds.py'), example);
    writeFileSync(join(folder, 'test_violated.py'), example.replace('>= 2', '>= 6'));
    const { stdout } = spawnSync(python ?? '', ['-m', 'pytest', '-q', '-W', 'ignore'], {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, PYTEST_DISABLE_PLUGIN_AUTOLOAD: '1' },
    });
    expect(stdout).toMatch(/^ERROR test_violated\.py.*^2 passed, 1 error/ms);
    expect(stdout).toContain('the property "web.running >= 6" is violated');
  },
);

const hasIpv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === '::1'),
);

test('over IPv6, it prints the address that it listens on, and the lab command connects', async ({
  skip,
}) => {
  skip(!hasIpv6, 'this computer has no IPv6 loopback address');
  const flags = ['--host', '::1', '--port', '0', '--managers', '1', '--workers', '0'];
  const server = spawn(process.execPath, [cli, 'serve', ...flags]);
  onTestFinished(() => void server.kill());
  let said = '';
  for await (const line of createInterface(server.stdout)) {
    said += `${line}\n`;
    if (line.includes('Ctrl-C')) break;
  }
  expect(said).not.toContain('127.0.0.1');
  const [, DOCKER_HOST = ''] = /DOCKER_HOST=(tcp:\/\/\[::1\]:\d+)/.exec(said) ?? [];
  expect(DOCKER_HOST).not.toBe('');
  const { stdout } = spawnSync(process.execPath, [labClient, 'status'], {
    env: { DOCKER_HOST },
    encoding: 'utf8',
  });
  expect(stdout).toContain('manager1');
});
