// docker exec, docker container exec

import type { Fiber } from '../../engine/fiber.ts';
import { fetchJson, fetchText, hijack, postJson, send } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { bool, list, string } from '../command-line/flag.ts';
import { detachKeysFlag } from '../container/flags.ts';
import { checkTty, consoleSize, copyStreams, resize } from '../container/streams.ts';
import { CommandFailure, DaemonError } from '../failure.ts';
import { untilInterrupted } from '../interrupt.ts';
import { objectPath } from '../object-path.ts';
import { readVariables } from '../service/environment.ts';
import { variables } from '../service/flag-types.ts';

export const containerExec: Command = {
  name: 'exec',
  usage: '[OPTIONS] CONTAINER COMMAND [ARG...]',
  short: 'Execute a command in a running container',
  aliasesHelp: 'docker container exec, docker exec',
  arity: atLeast(2),
  interspersed: false,
  handlesInterrupt: true,
  flags: [
    { name: 'detach', shorthand: 'd', kind: bool, usage: 'Detached mode: run command in the background' },
    detachKeysFlag,
    { name: 'env', shorthand: 'e', kind: variables, usage: 'Set environment variables', version: '1.25' },
    { name: 'env-file', kind: list, usage: 'Read in a file of environment variables', version: '1.25' },
    { name: 'interactive', shorthand: 'i', kind: bool, usage: 'Keep STDIN open even if not attached' },
    { name: 'privileged', kind: bool, usage: 'Give extended privileges to the command' },
    { name: 'tty', shorthand: 't', kind: bool, usage: 'Allocate a pseudo-TTY' },
    {
      name: 'user',
      shorthand: 'u',
      kind: string,
      usage: 'Username or UID (format: "<name|uid>[:<group|gid>]")',
    },
    {
      name: 'workdir',
      shorthand: 'w',
      kind: string,
      usage: 'Working directory inside the container',
      version: '1.35',
    },
  ],
  run,
};

/** The exit code when the engine went down before the command ended. */
const engineLostStatus = 255;

function* run(invocation: Invocation): Fiber<number> {
  const { flags, client, host } = invocation;
  const tty = flags.on('tty');
  const path = `/exec/${yield* untilInterrupted(createExec(invocation), host)}`;
  const body = { Detach: flags.on('detach'), Tty: tty, ConsoleSize: tty ? consoleSize(host) : undefined };
  if (body.Detach) {
    yield* untilInterrupted(send(client, { method: 'POST', path: `${path}/start`, body }), host);
    return 0;
  }
  let status = 0;
  function* readStatus(): Fiber<void> {
    try {
      status = (yield* fetchJson<{ readonly ExitCode: number | null }>(client, `${path}/json`)).ExitCode ?? 0;
    } catch (error) {
      if (error instanceof DaemonError || !(error instanceof CommandFailure)) throw error;
      status = engineLostStatus;
    }
  }
  const stream = yield* untilInterrupted(hijack(client, `${path}/start`, {}, body), host);
  try {
    if (tty && host.input?.isTerminal) yield* untilInterrupted(resize(client, path, host), host);
    yield* copyStreams(stream, { tty, stdin: flags.on('interactive') }, host, readStatus());
    return status;
  } finally {
    stream.close();
  }
}

/** @returns the ID of the exec */
function* createExec({ args: [container = '', ...command], flags, client, host }: Invocation): Fiber<string> {
  const env = readVariables(flags.list('env-file'), flags.list('env'), host);
  const path = objectPath('container', container);
  // A missing container is reported before a missing terminal.
  yield* fetchText(client, `${path}/json`);
  const isAttached = !flags.on('detach');
  const tty = flags.on('tty');
  const stdin = isAttached && flags.on('interactive');
  checkTty({ tty, stdin }, host);
  const { Id } = yield* postJson<{ readonly Id: string }>(client, `${path}/exec`, {
    User: flags.text('user'),
    Privileged: flags.on('privileged'),
    Tty: tty,
    ConsoleSize: tty ? consoleSize(host) : undefined,
    AttachStdin: stdin,
    AttachStderr: isAttached,
    AttachStdout: isAttached,
    Detach: !isAttached,
    DetachKeys: flags.text('detach-keys'),
    Env: env.length > 0 ? env : null,
    WorkingDir: flags.text('workdir'),
    Cmd: command,
  });
  return Id;
}
