// The variables and the temporary folder of one start of a program. They lead its Docker clients to the simulator.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import which from 'which';
import { mayAccess } from '../../tools/io/access.ts';
import { guardScript } from './docker-guard.ts';
import type { Surroundings } from './host-process.ts';
import { UntestableClient } from './untestable.ts';

/** Simulated engines, as values of `DOCKER_HOST`. */
export interface Engines {
  readonly own: string;
  readonly managers: readonly string[];
  readonly all: readonly string[];
}

export class ProgramEnvironment implements Surroundings {
  readonly folder = mkdtempSync(resolve(tmpdir(), 'swarmlab-docker-config-'));
  readonly env: NodeJS.ProcessEnv;
  readonly #refusal = join(this.folder, 'refusal');

  /** @throws UntestableClient if the program's `docker` calls cannot be guarded */
  constructor({ own, managers, all }: Engines) {
    const config = join(this.folder, 'config');
    writeConfig(config, own);
    this.env = {
      ...withoutDocker(process.env),
      DOCKER_HOST: own,
      DOCKER_CONFIG: config,
      SWARMLAB_MANAGERS: managers.join(' '),
    };
    const docker = process.platform === 'win32' ? undefined : findProgram('docker');
    if (docker === undefined) return;
    const guard = join(this.folder, 'bin', 'docker');
    write(guard, guardScript({ docker, hosts: all, refusal: this.#refusal }), 0o700);
    this.env.PATH = dirname(guard) + delimiter + process.env.PATH;
    if (mayAccess(guard, 'execute')) return;
    this.remove();
    throw new UntestableClient(
      `the program's docker calls cannot be checked, because ${tmpdir()} allows no programs: set TMPDIR to a folder that does`,
    );
  }

  /** The first engine outside the simulator that a `docker` call has named. */
  get otherEngine(): string | undefined {
    return existsSync(this.#refusal) ? /^.+(?=\n)/.exec(readFileSync(this.#refusal, 'utf8'))?.[0] : undefined;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

export function pathFolders(): readonly string[] {
  return process.env.PATH?.split(delimiter).map((folder) => resolve(folder)) ?? [];
}

/** The absolute path of a program on the PATH. */
export function findProgram(name: string): string | undefined {
  const path = which.sync(name, { nothrow: true });
  return path === null ? undefined : resolve(path);
}

/**
 * Without a `config.json`, docker-py reads the user's. Without a current context, a client that ignores `DOCKER_HOST`
 * uses the computer's own engine.
 */
function writeConfig(folder: string, host: string): void {
  const name = 'swarmlab';
  const context = { Name: name, Metadata: {}, Endpoints: { docker: { Host: host, SkipTLSVerify: false } } };
  const id = createHash('sha256').update(name).digest('hex');
  write(join(folder, 'config.json'), JSON.stringify({ auths: {}, currentContext: name }));
  write(join(folder, 'contexts', 'meta', id, 'meta.json'), JSON.stringify(context));
}

function write(path: string, text: string, mode = 0o600): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** An environment without the variables that could send a Docker client to another engine, or through a proxy. */
function withoutDocker(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const redirects =
    /^(?:DOCKER_|BUILDX_|BUILDKIT_|CONTAINER_(?:HOST|CONNECTION)$|BASH_ENV$|BASH_FUNC_docker\W)/i;
  const direct = [env.NO_PROXY ?? env.no_proxy, '127.0.0.1'].filter(Boolean).join();
  const kept = Object.entries(env).filter(([name]) => !redirects.test(name));
  return { ...Object.fromEntries(kept), NO_PROXY: direct, no_proxy: direct };
}
