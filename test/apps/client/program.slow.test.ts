// A program of the host as the workload. The programs are Node.js scripts, so they need nothing installed.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plans } from 'swarmlab/testing';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { type ProgramFlags, programCampaign } from '../../../src/apps/cli/campaign/program-campaign.ts';
import { holds } from '../../support/brief-library.ts';
import { cli } from '../../support/built.ts';
import { isInstalled, needs } from '../../support/installed.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { captured } from '../cli/captured.ts';
import { inProcess } from '../cli/in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-program-'));
const setup = join(folder, 'setup.sh');
writeFileSync(
  setup,
  'lab cluster --managers 3 --workers 0\ndocker service create --name web --replicas 3 nginx\n',
);
const hasPgrep = isInstalled('procps', spawnSync('pgrep', ['-P', '1']).error === undefined);
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => void vi.unstubAllEnvs());

/** A program in which `get(path)` sends a request, and exits with 3 if that fails. */
function node(code: string): readonly string[] {
  const get = `const get = (path) => new Promise((done) => require('http')
    .get(process.env.DOCKER_HOST.replace('tcp', 'http') + path, { agent: false }, (r) => done(r.resume().statusCode))
    .on('error', () => { console.error('no answer'); process.exit(3); }));`;
  return [process.execPath, '-e', `${get} (async () => { ${code} })()`];
}

function campaign(command: readonly string[], flags: Partial<ProgramFlags> = {}) {
  return captured(() =>
    programCampaign(setup, command, { seeds: undefined, speed: 50, verbose: true, ...flags }),
  );
}

const twoReads = node("await get('/services'); await get('/tasks')");

test("the program gets the simulated swarm, and none of Docker's other variables", async () => {
  for (const name of ['DOCKER_CONTEXT', 'DOCKER_TLS_VERIFY', 'DOCKER_CONFIG', 'BUILDX_BUILDER'])
    vi.stubEnv(name, 'mine');
  const show = `const { env } = process; await get('/info');
    console.log(Object.keys(env).filter((name) => /^(DOCKER|BUILDX)_/.test(name)).sort().join(), require('fs').readdirSync(env.DOCKER_CONFIG).join());
    console.log('second:', env.SWARMLAB_MANAGERS.split(' ')[1] === env.DOCKER_HOST, '\\x1b[2Jend'); process.exit(9)`;
  const { code, out } = await campaign(node(show), { machine: 'manager2', allowExit: 'any' });
  expect(out).toMatch(/^run 1: .* the program fails without an injected fault: it exits with 9\n/m);
  expect(out).toContain('manager2  GET /info  200');
  expect(out).toContain(
    'its output:\n\n    DOCKER_CONFIG,DOCKER_HOST config.json,contexts\n    second: true end\n',
  );
  expect(code).toBe(1);
});

test.each<[Partial<ProgramFlags>, number, string]>([
  [{}, 1, 'fails because of a fault: it exits with 3'],
  [{ allowExit: [1] }, 1, 'it exits with 3'],
  [{ allowExit: [3] }, 0, 'it exits with 3, which is allowed (1 run)'],
  [
    { allowExit: 'any', property: ['eventually web.running = 9 within 1s'] },
    1,
    'web.running = 9 within 1s: violated',
  ],
])('a reported failure with %j', async (flags, code, text) => {
  const result = await campaign(twoReads, { faults: 'lose response to request 2', ...flags });
  expect(result.out).toContain(text);
  expect(result.code).toBe(code);
});

test.each([
  ['crash manager3 after request 2', 0, 'was true until a fault came'],
  ['crash manager3 before request 1', 1, 'it reports success, but "managers 3" is false: 2 managers run'],
])('a condition of success that "%s" makes false', async (faults, code, text) => {
  const result = await campaign(twoReads, { faults, onSuccess: ['managers 3'] });
  expect(result.out).toContain(text);
  expect(result.code).toBe(code);
});

test.each([
  ['web responds', 'publishes no'],
  ['db.running = 1', 'db'],
])('the condition of success "%s" cannot be true', async (condition, reason) => {
  const { out } = await campaign(twoReads, { onSuccess: [condition] });
  expect(out).toMatch(
    new RegExp(`without an injected fault: it reports success, but .* is false: .*${reason}`),
  );
});

test('the command that repeats a run has the flags of the setup', async () => {
  const flags = { faults: 'lose response to request 2', standIn: ['git'], arg: ['production'] };
  const { out } = await campaign(twoReads, flags);
  expect(out).toMatch(/swarmlab campaign .* --stand-in git --arg=production .*--faults /);
});

test('the command that repeats a run keeps a fault that the run never reached', async () => {
  const { out } = await campaign(twoReads, { faults: 'lose response to request 9' });
  expect(out).toMatch(/NOT TESTED.*--faults 'lose response to request 9'/s);
});

const scaled = '[ $(docker service inspect -f {{.Spec.Mode.Replicated.Replicas}} web) = 3 ]';

test.each<[Partial<ProgramFlags>, number, string]>([
  [{ verify: [scaled], faults: 'isolate manager1 after request 2 for 30s' }, 0, '1 passed'],
  [{ verify: [scaled], faults: 'crash manager1 after request 2', property: ['has quorum'] }, 0, '1 passed'],
  [
    { verify: [scaled, 'docker secret inspect pw'] },
    1,
    'it reports success, but "docker secret inspect pw" fails: Error',
  ],
  [{ verify: ['false'], faults: 'lose response to request 2', allowExit: [3] }, 0, 'is not verified'],
  [{ verify: [scaled.replace('= 3', '= 4')] }, 1, ' 3 = 4 '],
  [{ verify: ['[[ $(docker node ls -q | wc -l) -eq 4 ]]'] }, 1, '(+ [[ 3 -eq 4 ]])'],
  [{ verify: ['docker network create n; [[ $? == 7 ]]'] }, 1, '(+ [[ 0 == 7 ]])'],
  [{ verify: ['[[ $({ echo a; } 2>&1) == b ]]'] }, 1, '(+ [[ a == b ]])'],
  [{ verify: ['! dokcer secret inspect pw 2>/dev/null'] }, 1, 'cannot be checked: dokcer: command not found'],
  [{ verify: ['! docker secret inspect pw'] }, 0, '1 passed'],
  [{ verify: ['if'] }, 1, 'syntax error'],
])('a check of the final state with %j', async (flags, code, text) => {
  const result = await campaign(twoReads, { faults: 'none', ...flags });
  expect(result.out).toContain(text);
  expect(result.code).toBe(code);
});

test('the final state is checked after a program that keeps running, too', inFullRun, async () => {
  const flags = { faults: 'none', duration: '2s', verify: ['false'] };
  const { out } = await campaign(daemon, flags);
  expect(out).toContain('it has run for its duration, but "false" fails: exit status 1');
  expect(out).toContain('--verify false');
});

test('the search announces each way of failing once, and prints a line of JSON for each run', async () => {
  const flags = { json: true, faultKinds: ['crash'], processes: 2 };
  const { code, out, err } = await campaign(node("await get('/tasks')"), flags);
  expect(err.match(/^swarmlab: .*/gm)).toEqual([
    expect.stringMatching(/it exits with 3\) with seed 1 and the faults: /),
  ]);
  const lines = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines.slice(0, -1).map(({ schedule, passed, output }) => [schedule, passed, output])).toEqual([
    ['none', true, undefined],
    ['crash manager1 before request 1 of GET /tasks for 30s', false, ['no answer']],
    ['lose response to request 1 of GET /tasks', false, ['no answer']],
    ['crash manager1 after request 1 of GET /tasks for 30s', true, undefined],
  ]);
  expect(lines.at(-1)).toMatchObject({ runs: 4, passed: 2, verdict: 'violated' });
  expect(code).toBe(1);
});

test.each([
  ['crash manager1 at 0s for 1s', /wins the election of term [3-9]/],
  ['crash manager1 at 0s; crash manager2 at 0s', /violated at 0[3-9]:/],
])('after "%s" the limits wait for a leader, but not forever', async (faults, text) => {
  const { out } = await campaign(node('setInterval(() => {}, 1000)'), {
    faults,
    timeout: '1ms',
    speed: 1_000,
  });
  expect(out).toContain('it is still running 1ms after the last fault');
  expect(out).toMatch(text);
});

const daemon = node("await get('/services'); console.log('up'); setInterval(() => {}, 1000)");

test.each<[Partial<ProgramFlags>, number, RegExp]>(
  tierItems<[Partial<ProgramFlags>, number, RegExp]>([
    [{}, 1, /it exits with 3 although it should keep running/],
    [
      { restart: true },
      1,
      /it exits with 3 although.*no response\n.*\n.*GET \/services {2}200.*\[00:.*: it exits with 3, and is restarted/s,
    ],
    [{ restart: true, allowExit: [3] }, 0, /1 passed/],
    [{ restart: true, faults: 'kill program at request 1' }, 0, /1 passed.*it is killed at a request/s],
  ]),
)('a program that keeps running crashes, with %j', inBothTiers, async (flags, code, text) => {
  const result = await campaign(daemon, { faults: 'lose response to request 1', duration: '2s', ...flags });
  expect(result.out).toMatch(text);
  expect(result.code).toBe(code);
});

/**
 * A program that starts a process, which holds a connection to this test for as long as it lives.
 * @param detached whether that process has a session of its own
 */
async function withChild(rest: string, detached = false) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' && address?.port;
  const child = `process.on('SIGTERM', () => {}); require('net').connect(${port}, '127.0.0.1', () => console.log())`;
  const start = `await require('events').once(require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(child)}], { detached: ${detached} }).stdout, 'data');`;
  const started = new Promise<Socket>((resolve) => server.once('connection', resolve));
  const ended = started.then(
    (socket) =>
      new Promise((resolve) =>
        socket
          .on('error', () => {})
          .on('close', resolve)
          .resume(),
      ),
  );
  return { command: node(`${start} ${rest}`), started, ended: ended.finally(() => server.close()) };
}

test.each<[string, string, Partial<ProgramFlags>, string]>(
  tierItems<[string, string, Partial<ProgramFlags>, string]>([
    ['it exits', "await get('/info'); process.exit(0)", {}, '1 passed'],
    ['it times out', '', { timeout: '3s' }, 'it is still running 3s after its start'],
    ['its duration is over', "await get('/info')", { duration: '3s' }, '1 passed'],
    [
      'a property is violated',
      "await get('/info')",
      { faults: 'crash manager2 after request 1', property: ['web.running = 3'] },
      'violated',
    ],
  ]),
)('its processes are ended when %s', inBothTiers, async (_, rest, flags, text) => {
  const { command, ended } = await withChild(rest);
  expect((await campaign(command, { faults: 'none', ...flags })).out).toContain(text);
  await ended;
});

test.skipIf(!hasPgrep)('a process in a session of its own is ended with its parent', async () => {
  const { command, ended } = await withChild("await get('/info')", true);
  const flags = { faults: 'crash manager2 after request 1', property: ['web.running = 3'] };
  expect((await campaign(command, flags)).out).toContain('violated');
  await ended;
});

test.skipIf(!hasPgrep)('a process in a group of its own is ended after its parent', async () => {
  const { command, ended } = await withChild("await get('/info'); require('fs').writeSync(1, '\\n')");
  const script = 'read -r _ < <(set -m; "$@" &)';
  expect((await campaign(['bash', '-c', script, 'bash', ...command], { faults: 'none' })).out).toContain(
    '1 passed',
  );
  await ended;
});

test.each(tierItems(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const))(
  'its processes are ended, and its folder is removed, when swarmlab gets %s',
  inBothTiers,
  async (signal) => {
    needs('posix');
    const { command, started, ended } = await withChild('', hasPgrep);
    const env = { ...process.env, TMPDIR: mkdtempSync(join(folder, 'tmp-')) };
    const left = () => readdirSync(env.TMPDIR).filter((name) => name.startsWith('swarmlab-docker-config-'));
    const child = spawn(process.execPath, [cli, 'campaign', setup, '--', ...command], {
      stdio: 'ignore',
      env,
    });
    await started;
    expect(left()).toHaveLength(1);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual(signal === 'SIGKILL' ? [null, signal] : [1, null]);
    await ended;
    await vi.waitUntil(() => left().length === 0, { timeout: 300_000 });
  },
);

test.each<[readonly string[], Partial<ProgramFlags>, number, string]>([
  [['no-such-program'], {}, 1, 'no-such-program cannot be started: it is not on the PATH'],
  [[setup], {}, 1, 'it is not executable'],
  [node(''), {}, 1, 'sent no request'],
  [node(''), { faults: 'crash manager1 at 0s for 5s', seeds: ['1', '2'] }, 1, 'sent no request'],
  [twoReads, { duration: '5s', rerun: true }, 2, 'with --duration, use --restart'],
  [twoReads, { machine: 'manager9' }, 1, 'there is no machine manager9'],
  [twoReads, { queue: 'redis://localhost' }, 2, 'the workers of a queue never start a program'],
  [twoReads, { verify: [''] }, 2, '--verify is empty'],
  [twoReads, { duration: '5' }, 2, '--duration'],
])('case %# is refused', async (command, flags, code, text) => {
  const result = await campaign(command, flags);
  expect(result).toEqual({ code, out: '', err: expect.stringContaining(text) });
});

test('only the words after -- are run', async () => {
  const mark = join(folder, 'mark');
  for (const args of [
    [setup, 'touch', mark],
    ['--', 'touch', mark],
    [setup, '--restart'],
  ]) {
    const { code, err } = await inProcess(['campaign', ...args]);
    expect([code, err]).toEqual([2, expect.stringContaining('swarmlab campaign SETUP -- COMMAND')]);
  }
  expect(existsSync(mark)).toBe(false);
});

test('plans run a program too', async () => {
  const replay = { seed: '1', managers: 1, workers: 0, faults: 'lose response to request 2' };
  const result = holds('all converged').assert(plans({ program: { command: twoReads }, replay }), {
    numRuns: 1,
    includeErrorInReport: true,
  });
  await expect(result).rejects.toThrow(/it exits with 3.*output +no answer/s);
});
