// `swarmlab serve`: serves the engines of a simulated swarm to real docker clients.

import type { AddressInfo } from 'node:net';
import process from 'node:process';
import { ScenarioFailure } from '../base/failure.ts';
import { print, printError } from '../io/output.ts';
import { checkWritable, loadSession, messageOf, saveSession } from '../io/session-file.ts';
import { clusterFromFile } from '../io/swarm-file.ts';
import { Pacer, type Speed } from '../serve/pacer.ts';
import { createEngineServer } from '../serve/server.ts';
import { engineAddress, Session } from '../session/session.ts';
import { simulatorErrorText } from '../session/simulator-error.ts';

export interface ServeFlags {
  readonly port: number;
  /** The address to listen on. Default: loopback. */
  readonly host: string;
  readonly managers: number;
  readonly workers: number;
  readonly fresh?: boolean;
  /** The file of docker output that describes a real swarm. It replaces `managers` and `workers`. */
  readonly from?: string;
  readonly seed: string;
  readonly speed: Speed;
  readonly load?: string;
  readonly save?: string;
}

/** Serves until SIGINT or SIGTERM, and returns the exit code. */
export async function serveCommand(flags: ServeFlags): Promise<number> {
  let session: Session;
  try {
    if (flags.save !== undefined) checkWritable(flags.save);
    session = openSession(flags);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return 1;
  }
  const pacer = new Pacer(session, flags.speed);
  const server = createEngineServer(session, pacer);
  const listening = new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(flags.port, flags.host, resolve);
  });
  try {
    await listening;
  } catch (error) {
    printError(listenFailure(flags, error));
    return 1;
  }
  announce(session, server.address(), flags);
  const interrupted = new Promise<void>((resolve) => {
    process.once('SIGINT', resolve);
    process.once('SIGTERM', resolve);
  });
  let exitCode = 0;
  try {
    await Promise.race([pacer.run(), interrupted]);
  } catch (error) {
    printError(
      simulatorErrorText(error, session) ?? `internal error, which is a bug in swarmlab: ${messageOf(error)}`,
    );
    exitCode = 1;
  }
  pacer.stop();
  server.closeAllConnections();
  server.close();
  if (flags.save !== undefined) {
    print('');
    if (!saveSession(session, flags.save, 'serve')) exitCode = 1;
  }
  return exitCode;
}

function openSession({ seed, managers, workers, from, fresh = false, load }: ServeFlags): Session {
  const cluster = from === undefined ? { managers, workers } : clusterFromFile(from);
  const session = new Session({ seed, cluster, fresh });
  if (load !== undefined) loadSession(session, load);
  return session;
}

function listenFailure({ host, port }: ServeFlags, error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') return `port ${port} on ${host} is already in use: choose another with --port`;
  if (code === 'EACCES')
    return `permission denied for port ${port} on ${host}: choose 1024 or higher with --port`;
  return `${host}:${port}: ${messageOf(error)}`;
}

function announce({ swarm }: Session, address: string | AddressInfo | null, flags: ServeFlags): void {
  const port = typeof address === 'object' && address !== null ? address.port : flags.port;
  const names = swarm.machines.map(({ name }) => name);
  const [first = ''] = names;
  const other = names.includes('worker1') ? 'worker1' : (names.at(-1) ?? first);
  print(`${names.length} engines, ${flags.fresh ? 'in no swarm yet' : 'one swarm'}: ${names.join(', ')}`);
  print(`\nTo talk to ${first} with docker:\n`);
  print(`    export DOCKER_HOST=tcp://127.0.0.1:${port}`);
  print(`\nTo create a context for each machine, as in \`docker --context ${other} ps\`:\n`);
  for (const name of names)
    print(`    docker context create ${name} --docker host=${engineAddress(name, port)}`);
  print(`\nTo inject a fault: curl -d 'crash ${other}' 127.0.0.1:${port}/lab/command`);
  print(`To follow events:  curl -N 127.0.0.1:${port}/lab/story`);
  print(
    `\nSpeed: ${flags.speed === 'max' ? 'max' : `${flags.speed}x`}. Press Ctrl-C to stop${flags.save === undefined ? '' : ` and save to ${flags.save}`}.`,
  );
}
