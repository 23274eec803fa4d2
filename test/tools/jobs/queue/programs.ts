// A real Redis and real workers for the queue tests. The helpers wait for output, never for a fixed time.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { cli } from '../../../support/built.ts';
import { has, isInstalled, needs } from '../../../support/installed.ts';
import { nodeFlags } from '../../../support/node-flags.ts';

export const hasRedis = isInstalled('redis-server', spawnSync('redis-server', ['--version']).status === 0);

const running = new Set<ChildProcess>();

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Starts a program, and waits until it has printed something. */
async function start(command: string, args: readonly string[], said: RegExp): Promise<ChildProcess> {
  const program = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  running.add(program);
  for await (const line of createInterface({ input: program.stdout })) if (said.test(line)) break;
  program.stdout.resume();
  return program;
}

export async function kill(program: ChildProcess): Promise<void> {
  running.delete(program);
  if (program.exitCode !== null || program.signalCode !== null) return;
  program.kill('SIGKILL');
  await once(program, 'exit');
}

export async function killAll(): Promise<void> {
  await Promise.all([...running].map(kill));
}

export class TestRedis {
  readonly address: string;
  readonly #port: number;
  #server: ChildProcess | undefined;

  private constructor(port: number) {
    this.#port = port;
    this.address = `redis://127.0.0.1:${port}`;
  }

  static async start(): Promise<TestRedis> {
    const redis = new TestRedis(await freePort());
    await redis.start();
    return redis;
  }

  /** Starts with an empty database. */
  async start(): Promise<void> {
    const args = ['--port', String(this.#port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no'];
    this.#server = await start('redis-server', args, /Ready to accept connections/);
  }

  /** The process stops, and its connections stay open. */
  freeze(): void {
    needs('posix');
    this.#server?.kill('SIGSTOP');
  }

  thaw(): void {
    if (has('posix')) this.#server?.kill('SIGCONT');
  }

  async stop(): Promise<void> {
    if (this.#server !== undefined) await kill(this.#server);
  }
}

export async function startWorker(address: string, workers = 1): Promise<ChildProcess> {
  const args = [...nodeFlags, cli, 'worker', '--queue', address, '--processes', String(workers)];
  return await start(process.execPath, args, /takes shards/);
}
