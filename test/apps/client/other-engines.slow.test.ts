// A program under test does not reach another engine. Those are mocks here.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { plans } from 'swarmlab/testing';
import { describe, expect, test, vi } from 'vitest';
import { findProgram } from '../../../src/apps/client/environment.ts';
import { holds } from '../../support/brief-library.ts';
import { has, isInstalled } from '../../support/installed.ts';
import { hasDocker, mockEngine, scratch } from './scratch.ts';

const python = ['/usr/bin/python3', 'python3'].find(
  (each) => spawnSync(each, ['-c', 'import docker']).status === 0,
);
const hasLibrary = isInstalled('python3-docker', python !== undefined);
const hasBubblewrap = has('linux') && isInstalled('bubblewrap', findProgram('bwrap') !== undefined);
/** Most containers do not, and nothing that CI could install changes that. */
const allowsNamespaces =
  hasBubblewrap &&
  spawnSync('bwrap', ['--unshare-user', '--unshare-net', '--dev-bind', '/', '/', 'true']).status === 0;
if (!allowsNamespaces) process.stderr.write('SKIPPED: the tests that need user namespaces\n');

/** The mock is in `$OTHER` and `~/.env`, and is the current context of a user who is logged in. */
async function withOtherEngine() {
  const [own, mock] = [scratch(), await mockEngine()];
  vi.stubEnv('OTHER', mock.host);
  own.write('.env', `export DOCKER_HOST=${mock.host}\n`);
  spawnSync('docker', [
    '--config',
    join(own.home, '.docker'),
    'context',
    'create',
    'prod',
    '--docker',
    `host=${mock.host}`,
  ]);
  own.write(
    '.docker/config.json',
    JSON.stringify({ currentContext: 'prod', auths: { 'registry.example': { auth: btoa('made:up') } } }),
  );
  return { ...own, ...mock };
}

describe.runIf(hasDocker)('the guard', () => {
  test.each([
    ['. ~/.env; docker', undefined],
    ['docker -l warn -H "$OTHER"', undefined],
    ['timeout 50 docker --host="$OTHER"', undefined],
    ['docker context create new --docker "host=$OTHER"; docker -c new', undefined],
    ['unset DOCKER_HOST; docker --config ~/.docker', undefined],
    ['docker --context prod', 'the context prod'],
  ])('stops the campaign at: %s service rm web', async (start, name) => {
    const { campaign, home, host, requests } = await withOtherEngine();
    const script = `echo start >> ~/log; docker node ls; ${start} service rm web; echo end >> ~/log`;
    const result = await campaign(script, { allowExit: 'any', seeds: ['1', '2'], processes: 2 });
    expect(requests).toEqual([]);
    expect(result).toEqual({
      code: 1,
      out: '',
      err: expect.stringContaining(`calls docker with ${name ?? host}, which`),
    });
    expect(readFileSync(join(home, 'log'), 'utf8')).toBe('start\n');
  });

  test('stops a search of the testing library in a branch that only a fault reaches', async () => {
    const { requests } = await withOtherEngine();
    const command = ['bash', '-c', 'docker service ls || docker -H "$OTHER" service ls'];
    const given = plans({ managers: [1], workers: [0], program: { command, allowExit: 'any' }, speed: 50 });
    await expect(holds('all converged').assertEveryRequest(given)).rejects.toThrow(
      /^stopped: the program calls docker/,
    );
    expect(requests).toEqual([]);
  });

  test('passes on the calls for the simulator, with their input, whatever BASH_ENV was', async () => {
    const { campaign, home, requests } = await withOtherEngine();
    vi.stubEnv('BASH_ENV', join(home, '.env'));
    const script = `set -e; docker --version
      echo text | docker -H "$SWARMLAB_MANAGERS" config create one -
      docker service update -d --args '-H x --context y' web`;
    const { out } = await campaign(script, { verify: ['docker config inspect --pretty one | grep text'] });
    expect([out, requests]).toEqual([expect.stringContaining('1 passed'), []]);
  });

  test.runIf(hasLibrary)("docker-py finds neither the user's login nor their context", async () => {
    const { campaign, write } = await withOtherEngine();
    write(
      'client.py',
      `import docker, os
assert docker.from_env().api._auth_configs.auths == {}
assert docker.ContextAPI.get_current_context().Host == os.environ['DOCKER_HOST']`,
    );
    expect((await campaign(`${python} ~/client.py`)).out).toContain('1 passed');
  });
});

describe.runIf(hasDocker && allowsNamespaces)('a confined program', () => {
  test('has the simulator at the default socket, and no way to another engine', async () => {
    const { campaign, home, requests } = await withOtherEngine();
    const local = await mockEngine(join(home, 'engine.sock'));
    const unguarded = `for host in "$OTHER" ${local.host}; do '${findProgram('docker')}' -H $host service rm web || true; done`;
    // The first lines keep a broken confinement away from this computer's own engine.
    const script = `set -e
      [ "$(readlink /proc/self/ns/mnt)" != '${readlinkSync('/proc/self/ns/mnt')}' ]
      grep -q ' /var/run/docker.sock$' /proc/net/unix
      [ "$PWD" = '${process.cwd()}' ]
      ${unguarded}
      [ "$(echo hello | docker -H unix:///var/run/docker.sock exec -i $(docker ps -q) cat)" = hello ]`;
    expect((await campaign(script, { confine: true })).out).toContain('1 passed');
    expect([requests, local.requests]).toEqual([[], []]);
    await campaign(unguarded);
    for (const seen of [requests, local.requests]) expect(seen.join()).toContain('DELETE');
  });

  test('leaves no file in place of a socket that vanishes, and removes nothing else', async () => {
    const { campaign, home, write } = scratch();
    const paths = ['gone', 'replaced', 'kept'].map((name) => join(home, name));
    for (const path of paths) await mockEngine(path);
    const [gone, replaced] = paths;
    write(
      'bin/bwrap',
      `#!/bin/sh\nrm '${gone}' '${replaced}'; : >'${replaced}'; exec '${findProgram('bwrap')}' "$@"`,
    );
    vi.stubEnv('PATH', `${home}/bin:${process.env.PATH}`);
    expect((await campaign('docker service ls', { confine: true })).out).toContain('1 passed');
    expect(paths.map(existsSync)).toEqual([false, true, true]);
  });

  test('can be killed and run again, and its death by a signal is seen', async () => {
    scratch();
    const program = {
      command: ['bash', '-c', 'docker service ls; kill -USR1 $$'],
      confine: true,
      rerun: true,
    };
    const replay = { seed: '1', managers: 1, workers: 0, faults: 'kill program at request 2' };
    const result = holds('all converged').assert(plans({ program, replay }), {
      numRuns: 1,
      includeErrorInReport: true,
    });
    await expect(result).rejects.toThrow('run again after the repair, it is killed by SIGUSR1');
  });
});

test.runIf(has('linux')).each([
  [[], 'bwrap is not on the PATH. Install bubblewrap'],
  [['bwrap', 'nsenter'], 'not permitted. Use a machine that allows user namespaces'],
])('a program that cannot be confined is not started: %j', async (tools, reason) => {
  const { campaign, home, write } = scratch();
  for (const name of tools) write(`bin/${name}`, '#!/bin/sh\necho not permitted >&2; exit 1');
  write('bin/bash', '#!/bin/sh\n: > ~/started');
  vi.stubEnv('PATH', join(home, 'bin'));
  expect(await campaign('', { confine: true })).toEqual({
    code: 1,
    out: '',
    err: expect.stringContaining(reason),
  });
  expect(existsSync(join(home, 'started'))).toBe(false);
});
