// Campaigns of bash scripts that use the real docker client, with a scratch HOME and mocks of other engines.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { type ProgramFlags, programCampaign } from '../../../src/apps/cli/campaign/program-campaign.ts';
import { has, isInstalled } from '../../support/installed.ts';
import { captured } from '../cli/captured.ts';

export const hasDocker =
  has('posix') && isInstalled('the docker client', spawnSync('docker', ['--version']).status === 0);

/** @param setup more lines, after one manager has the service web */
export function scratch(setup = '') {
  const home = mkdtempSync(join(tmpdir(), 'swarmlab-home-'));
  vi.stubEnv('HOME', home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true, force: true });
  });
  const write = (name: string, text: string): string => {
    const path = join(home, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: 0o700 });
    return path;
  };
  const file = write(
    'setup.sh',
    `lab cluster --managers 1 --workers 0\ndocker service create -q --name web nginx\n${setup}\n`,
  );
  const campaign = (script: string, flags: Partial<ProgramFlags> = {}) =>
    captured(() =>
      programCampaign(file, ['bash', '-c', script], {
        seeds: undefined,
        speed: 50,
        verbose: true,
        faults: 'none',
        ...flags,
      }),
    );
  return { home, write, campaign };
}

/** @param path that of a Unix socket. Default: a port of the loopback address */
export async function mockEngine(path?: string) {
  const requests: string[] = [];
  const server = createServer(({ method, url }, response) => {
    requests.push(`${method} ${url}`);
    response.end('{}');
  });
  await once(server.listen(path === undefined ? { host: '127.0.0.1', port: 0 } : { path }), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  return {
    requests,
    host: typeof address === 'string' ? `unix://${address}` : `tcp://127.0.0.1:${address?.port}`,
  };
}
