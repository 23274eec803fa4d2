// The daemon's side of a container's processes: starts sessions, feeds their input and signals them. A session is the
// main command, a health check or an exec, with its descendants. After each of these calls, the daemon has to call
// `runProcesses`.

import { absolute } from '../text/path.ts';
import type { FileSystem } from './files.ts';
import type { Host } from './host.ts';
import { knownUsers } from './image-contents.ts';
import { lookUp } from './look-up.ts';
import { descendantsOf } from './scheduler.ts';
import { abortCommand } from './shell/shell.ts';
import { interruptSignal, signalProcess } from './signals.ts';
import type { Process, ProcessTable, Reply, Session, User } from './state.ts';
import { mainSession, System, wakeAll } from './system.ts';

export interface SessionSpec {
  readonly argv: readonly string[];
  /** `NAME=VALUE`; a later entry wins. */
  readonly env: readonly string[];
  readonly workingDir: string;
  /** `USER[:GROUP]`, as names or numbers; empty for root. */
  readonly user: string;
  readonly tty: boolean;
  /** Whether a client may write to its standard input. */
  readonly openStdin: boolean;
}

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The runtime's own processes take the IDs between 1 and this one. */
const firstFreePid = 7;
/** The ID that is assumed for a user or group name that the simulation cannot look up in the image. */
const unknownUid = 1_000;

export function createProcessTable(): ProcessTable {
  return { processes: new Map(), sessions: new Map(), lastPid: firstFreePid - 1, throttle: 0 };
}

/** Resolves `USER[:GROUP]` to IDs. Returns undefined for a user name that the image is known to lack. */
export function resolveUser(image: FileSystem['layout']['image'], spec: string): User | undefined {
  const [user = '', group = ''] = spec.split(':');
  const users = image === undefined ? new Map([['root', 0]]) : knownUsers[image];
  const isNumber = /^\d*$/.test(user);
  const uid = isNumber ? Number(user) : (users.get(user) ?? (image === undefined ? unknownUid : undefined));
  if (uid === undefined) return undefined;
  const name = isNumber ? ([...users].find(([, id]) => id === uid)?.[0] ?? '') : user;
  if (group === '') return { uid, name, gid: name === '' ? 0 : uid };
  // A group is taken to have the ID of the user of the same name.
  return { uid, name, gid: /^\d+$/.test(group) ? Number(group) : (users.get(group) ?? unknownUid) };
}

/** The runtime's error for a command that it cannot execute; undefined if it can. */
export function executionError(
  files: FileSystem,
  { argv, workingDir }: SessionSpec,
  user: User,
): string | undefined {
  const [command = ''] = argv;
  if (!workingDir.startsWith('/')) return 'Cwd must be an absolute path: unknown';
  if (files.isMissing(absolute(workingDir, '/'))) {
    return failed(
      `chdir to cwd ("${workingDir}") set in config.json failed: no such file or directory: unknown`,
    );
  }
  const { kind } = lookUp(files, command, workingDir, user);
  return kind === 'program' || kind === 'script' ? undefined : programError(command, kind);
}

function failed(reason: string): string {
  return `unable to start container process: ${reason}`;
}

/** The runtime's error for a program that it cannot execute. */
export function programError(command: string, kind: 'missing' | 'folder' | 'forbidden'): string {
  const reasons = {
    missing: command.includes('/')
      ? `stat ${command}: no such file or directory: unknown`
      : 'executable file not found in $PATH: unknown',
    folder: 'is a directory: unknown: permission denied',
    forbidden: 'permission denied: unknown',
  };
  return failed(`exec: "${command}": ${reasons[kind]}`);
}

interface SessionOptions extends Pick<Session, 'isAttended'> {
  readonly hostname: string;
  readonly user: User;
  /** Whether the process is the container's PID 1. */
  readonly isInit: boolean;
}

export function startSession(
  table: ProcessTable,
  session: string,
  spec: SessionSpec,
  { hostname, user, isInit, isAttended }: SessionOptions,
): void {
  const { argv, tty, openStdin, workingDir } = spec;
  if (!isInit) table.lastPid += 1;
  const pid = isInit ? 1 : table.lastPid;
  const env = new Map([
    ['PATH', defaultPath],
    ['HOSTNAME', hostname],
  ]);
  if (tty) env.set('TERM', 'xterm');
  for (const entry of spec.env) {
    const at = entry.indexOf('=');
    if (at > 0) env.set(entry.slice(0, at), entry.slice(at + 1));
  }
  if (!env.has('HOME')) env.set('HOME', user.uid === 0 ? '/root' : '/');
  // A terminal stays open without a client.
  const stdin = tty ? { text: '', isOpen: true, pendingEnd: false } : { text: '', isOpen: openStdin };
  table.sessions.set(session, { pid, stdin, isAttended });
  table.processes.set(pid, {
    pid,
    parent: 0,
    session,
    user,
    argv,
    env,
    cwd: absolute(workingDir, '/'),
    streams: {
      stdin,
      stdout: { kind: 'stream', session, stream: 'stdout' },
      stderr: { kind: 'stream', session, stream: tty ? 'stdout' : 'stderr' },
    },
    program: { kind: 'start', argv, caller: 'sh' },
    waiting: undefined,
    children: new Map(),
  });
}

/** What a client sends to a session. `interrupt` is Ctrl-C on a terminal, and `end` is Ctrl-D there. */
export type Input = { readonly kind: 'text'; readonly text: string } | { readonly kind: 'end' | 'interrupt' };

export function feedInput(host: Host, table: ProcessTable, session: string, input: Input): void {
  const { stdin, pid = 0 } = table.sessions.get(session) ?? {};
  const leader = table.processes.get(pid);
  if (stdin === undefined || leader === undefined) return;
  if (input.kind === 'text') stdin.text += input.text;
  else if (input.kind === 'interrupt') {
    stdin.text = '';
    interrupt(host, table, leader);
  } else if (stdin.pendingEnd === undefined) stdin.isOpen = false;
  else stdin.pendingEnd = true;
  wakeAll(table);
}

/** Interrupts the foreground processes of a terminal. */
function interrupt(host: Host, table: ProcessTable, proc: Process): void {
  const { program } = proc;
  if (program.kind !== 'shell') {
    for (const each of [...descendantsOf(table, proc), proc])
      signalProcess(host, table, each, interruptSignal);
    return;
  }
  const next = program.stack.at(-1);
  const foreground = next?.kind === 'join' ? next.pids.flatMap((pid) => table.processes.get(pid) ?? []) : [];
  for (const child of foreground) interrupt(host, table, child);
  if (!program.isInteractive) signalProcess(host, table, proc, interruptSignal);
  else if (!foreground.some(({ pid }) => table.processes.has(pid))) {
    abortCommand(new System(host, table, proc), program, 128 + interruptSignal);
  }
}

/** Sends a signal to the container's main process. */
export function signalMain(host: Host, table: ProcessTable, signal: number): void {
  const proc = table.processes.get(table.sessions.get(mainSession)?.pid ?? 0);
  if (proc !== undefined) signalProcess(host, table, proc, signal);
}

/** Whether a session has read all of its input and waits for more. */
export function awaitsInput({ processes, sessions }: ProcessTable, session: string): boolean {
  const stdin = sessions.get(session)?.stdin;
  return [...processes.values()].some(
    ({ streams, waiting }) => streams.stdin === stdin && waiting?.forInput === true,
  );
}

/** Passes a reply to the process that sent request `id`. @returns whether a process was waiting for the reply */
export function deliver({ processes }: ProcessTable, id: number, reply: Reply): boolean {
  for (const proc of processes.values()) {
    const request = 'request' in proc.program ? proc.program.request : undefined;
    if (request?.id !== id) continue;
    request.reply ??= reply;
    proc.waiting = undefined;
    return true;
  }
  return false;
}
