// Replays a sample of the recordings with the real docker client, if the recorded version is installed. Skips
// recordings that depend on the time, since the real client uses the system clock, and those that print the
// configuration directory.

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isInstalled } from '../../support/installed.ts';
import { cases, inBothTiers } from '../../support/tiers.ts';
import { defaultEngine } from './default-engine.ts';
import { engines } from './engines.ts';
import { formatRequest } from './fake-engine.ts';
import { engineAddress } from './process.ts';
import { files, home, parts, type Recording, readRecordings } from './recording.ts';

const recordedWith = '28.2.2';
const found = spawnSync('docker', ['--version'], { encoding: 'utf8' }).stdout ?? '';
const hasDocker = isInstalled(
  `the docker client ${recordedWith}`,
  found.startsWith(`Docker version ${recordedWith}`),
);

describe.skipIf(!hasDocker)('the real client still behaves as it was recorded', () => {
  const folder = mkdtempSync(join(tmpdir(), 'docker-recordings-'));
  let server: Server;
  let address = '';
  let engine = defaultEngine();

  beforeAll(async () => {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    server = createServer((request, response) => {
      let body = '';
      request.on('data', (piece) => {
        body += piece;
      });
      request.on('end', () => {
        const { method = '', url: target = '' } = request;
        const given = engine.answer({ method, target, headers: new Map(), body });
        response.writeHead(given.status, Object.fromEntries(given.headers));
        response.end(given.body);
      });
    });
    await new Promise<void>((ready) => server.listen(0, '127.0.0.1', ready));
    const bound = server.address();
    address = `tcp://127.0.0.1:${typeof bound === 'object' ? bound?.port : ''}`;
  });

  afterAll(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });

  /** The engine listens on another port with the same number of digits, so that tables keep their widths. */
  const withAddress = (text: string): string => text.replaceAll(engineAddress, address);
  const withoutAddress = (text: string): string =>
    text
      .replaceAll(address, engineAddress)
      .replaceAll(address.replace('tcp:', 'http:'), engineAddress.replace('tcp:', 'http:'));

  async function run({ args, env, stdin = '' }: Recording): Promise<Recording> {
    const settings = Object.entries({ ...env, HOME: folder, PATH: process.env.PATH ?? '' });
    const child = spawn('docker', args.map(withAddress), {
      cwd: folder,
      env: Object.fromEntries(settings.map(([name, value]) => [name, withAddress(value)])),
    });
    const printed = { stdout: '', stderr: '' };
    child.stdout.on('data', (piece) => {
      printed.stdout += piece;
    });
    child.stderr.on('data', (piece) => {
      printed.stderr += piece;
    });
    child.stdin.on('error', () => {});
    child.stdin.end(stdin);
    const exitCode = await new Promise<number | null>((ended) => child.on('close', ended));
    return {
      args,
      env,
      stdout: withoutAddress(printed.stdout),
      stderr: withoutAddress(printed.stderr),
      exitCode: exitCode ?? -1,
      requests: engine.requests.map(formatRequest),
    };
  }

  // No change to the sources can fail this test, so the gate takes only one part.
  test.each(parts.slice(0, cases(1, parts.length)))('%s', inBothTiers, async (part) => {
    const wrong: unknown[] = [];
    for (const recording of sample(readRecordings(part))) {
      if (recording.continues !== true) rmSync(join(folder, '.docker'), { recursive: true, force: true });
      engine = defaultEngine(engines.get(recording.engine ?? ''));
      const again = await run(recording);
      const { stdout = '', stderr = '', exitCode = 0, requests = [], now } = recording;
      if (now !== undefined || mentionsConfigDir(stdout + stderr)) continue;
      const before = { stdout, stderr, exitCode, requests };
      const same = JSON.stringify({ ...before }) === JSON.stringify(pick(again));
      if (!same) wrong.push({ args: recording.args, before, again: pick(again) });
    }
    expect(wrong).toEqual([]);
  });
});

/** Some of the command lines, or all of them if any depends on the configuration left by another. */
function sample(recordings: readonly Recording[]): readonly Recording[] {
  const isChain = recordings.some(({ continues }) => continues === true);
  return isChain ? recordings : recordings.filter((_, index) => cases(index % 16 === 0, index % 4 === 1));
}

/** Whether the text contains the client's configuration directory, possibly truncated to a column. */
function mentionsConfigDir(text: string): boolean {
  return text.includes(home) || text.includes('open /hom…');
}

function pick({ stdout, stderr, exitCode, requests }: Recording): object {
  return { stdout, stderr, exitCode, requests };
}
