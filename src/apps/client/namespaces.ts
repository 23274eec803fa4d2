// Implements `--confine`: Linux namespaces in which the simulator is the only Docker engine that a program can reach.
// bubblewrap creates them for a small listener, which hands each connection to this process. The program joins them
// with nsenter, which leaves its signals and exit status alone.

import { spawn } from 'node:child_process';
import { lstatSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import process from 'node:process';
import type { SwarmServer } from '../serve/swarm-server.ts';
import { findProgram, pathFolders } from './environment.ts';
import { UntestableClient } from './untestable.ts';

export interface Namespaces {
  /** The arguments to put before a command, so that it runs in the namespaces. */
  readonly prefix: readonly string[];
  /** The values of `DOCKER_HOST` that lead to the simulator only inside the namespaces. */
  readonly hosts: readonly string[];
  close(): void;
}

const defaultSocket = '/var/run/docker.sock';

/**
 * The script that runs in the namespaces. Its argument lists the addresses to listen on, each with a port of the
 * server. It sends its process ID to this process, and then each accepted connection with that port.
 */
const listener = `
  process.on('disconnect', () => process.exit());
  const listen = ([address, port]) => new Promise((resolve) =>
    require('node:net').createServer({ pauseOnConnect: true }, (socket) => process.send(port, socket)).listen(address, resolve));
  Promise.all(JSON.parse(process.argv[1]).map(listen)).then(() => process.send(process.pid));`;

/**
 * @param machine the machine that answers on Docker's default socket. Default: the first machine
 * @throws UntestableClient if this computer cannot create the namespaces
 */
export async function openNamespaces(server: SwarmServer, machine: string | undefined): Promise<Namespaces> {
  if (process.platform !== 'linux') throw refusal('that needs Linux. Use a Linux machine or container');
  const [bwrap, nsenter] = [requireProgram('bwrap', 'bubblewrap'), requireProgram('nsenter', 'util-linux')];
  const { machines, address } = server.swarm;
  const addresses = [
    ...machines.map((name) => address(name)).map(({ host, port }) => [{ host, port }, port]),
    [{ path: defaultSocket }, address(machine).port],
  ];
  const command = [process.execPath, '-e', listener, JSON.stringify(addresses)];
  const sockets = knownSockets();
  const child = spawn(bwrap, ['--unshare-user', '--unshare-net', ...mounts(sockets), '--', ...command], {
    env: { ...process.env, NODE_OPTIONS: '' },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    detached: true,
  });
  let errors = '';
  child.stderr?.on('data', (text) => {
    errors += text;
  });
  const pid = await new Promise<string>((resolve, reject) => {
    child.on('message', (number, socket) => {
      if (socket instanceof Socket) server.accept(Number(number), socket);
      else resolve(String(number));
    });
    child.on('error', ({ message }) => reject(refusal(message)));
    child.on('close', () =>
      reject(refusal(`${errors.trim().replace(/\.$/, '')}. Use a machine that allows user namespaces`)),
    );
  }).finally(() => sockets.forEach(removeMountPoint));
  return {
    prefix: [nsenter, '--target', pid, '--user', '--mount', '--net', '--preserve-credentials', '--wd', '--'],
    hosts: [`unix://${defaultSocket}`, `unix://${realpathSync('/var/run')}/docker.sock`],
    close: () => {
      if (child.connected) child.disconnect();
    },
  };
}

function refusal(reason: string): UntestableClient {
  return new UntestableClient(`the program was not started, because it cannot be confined: ${reason}`);
}

function requireProgram(name: string, packageName: string): string {
  const path = findProgram(name);
  if (path === undefined) throw refusal(`${name} is not on the PATH. Install ${packageName}`);
  return path;
}

/** The mount options for bubblewrap: all files, but with an empty `/run`, and `/dev/null` over the other sockets. */
function mounts(sockets: readonly string[]): readonly string[] {
  const isIn = (folders: readonly string[], path: string): boolean =>
    folders.some((folder) => path.startsWith(`${folder}/`));
  const emptied = [...new Set(['/run', realpathSync('/var/run')])];
  // Keep the needed folders below `/run`, where NixOS and some version managers have programs.
  const kept = [process.cwd(), tmpdir(), ...pathFolders()].filter((path) => isIn(emptied, path));
  const covered = sockets.filter((path) => !isIn(emptied, path) || isIn(kept, path));
  return [
    ...['--dev-bind', '/', '/'],
    ...emptied.flatMap((path) => ['--tmpfs', path]),
    ...kept.flatMap((path) => ['--bind-try', path, path]),
    ...covered.flatMap((path) => ['--ro-bind', '/dev/null', path]),
    ...['--chdir', process.cwd()],
  ];
}

/**
 * Removes the empty, read-only file that bubblewrap creates as a mount point if a socket has just vanished. That file
 * would keep the socket's server from binding again.
 */
function removeMountPoint(socket: string): void {
  try {
    const file = lstatSync(socket);
    if (file.isFile() && file.size === 0 && (file.mode & 0o333) === 0 && file.uid === process.getuid?.())
      rmSync(socket);
  } catch {
    // Nothing is there, or bubblewrap could not write there either.
  }
}

/**
 * The paths of the Unix sockets that are bound in this network namespace, mounted into this container, or named by
 * `DOCKER_HOST`.
 */
function knownSockets(): readonly string[] {
  const paths = [
    ...readFileSync('/proc/net/unix', 'utf8').matchAll(/ (\/.*)/g),
    ...readFileSync('/proc/self/mountinfo', 'utf8').matchAll(/^(?:\S+ ){3}\/\S+ (\S+)/gm),
    ...(process.env.DOCKER_HOST ?? '').matchAll(/^unix:\/\/(.+)/g),
  ].flatMap(([, path = '']) => {
    try {
      return statSync(path).isSocket() ? realpathSync(path) : [];
    } catch {
      // The socket is gone, or the program cannot access it either.
      return [];
    }
  });
  return [...new Set(paths)];
}
