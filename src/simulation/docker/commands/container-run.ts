// docker run, docker container run

import type { Fiber } from '../../engine/fiber.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { bool, string } from '../command-line/flag.ts';
import { containerFlags, detachKeysFlag } from '../container/flags.ts';
import { startContainer } from '../container/start.ts';
import { checkTty } from '../container/streams.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { untilInterrupted } from '../interrupt.ts';
import { createContainer, failureWithHelp, readRequest } from './container-create.ts';

export const containerRun: Command = {
  name: 'run',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  short: 'Create and run a new container from an image',
  aliasesHelp: 'docker container run, docker run',
  arity: atLeast(1),
  interspersed: false,
  handlesInterrupt: true,
  flags: [
    ...containerFlags,
    {
      name: 'detach',
      shorthand: 'd',
      kind: bool,
      usage: 'Run container in background and print container ID',
    },
    detachKeysFlag,
    {
      name: 'pull',
      kind: string,
      usage: 'Pull image before running ("always", "missing", "never")',
      defaultValue: 'missing',
    },
    { name: 'sig-proxy', kind: bool, usage: 'Proxy received signals to the process', defaultValue: 'true' },
  ],
  run,
};

const detached = { AttachStdin: false, AttachStdout: false, AttachStderr: false, StdinOnce: false };

function* run(invocation: Invocation): Fiber<number> {
  const { flags, host } = invocation;
  const isDetached = flags.on('detach');
  const request = { ...readRequest(invocation), ...(isDetached && detached) };
  if (isDetached && flags.changed('attach')) {
    throw new CommandFailure('conflicting options: cannot specify both --attach and --detach');
  }
  checkTty({ tty: request.Tty, stdin: request.AttachStdin }, host);
  let id: string;
  try {
    id = yield* untilInterrupted(createContainer(invocation, request), host);
  } catch (error) {
    throw runFailure(invocation, error);
  }
  if (isDetached) host.out(`${id}\n`);
  return yield* startContainer(invocation, {
    id,
    tty: request.Tty,
    autoRemove: request.HostConfig.AutoRemove,
    stdin: request.AttachStdin,
    stdout: request.AttachStdout,
    stderr: request.AttachStderr,
    proxiesSignals: flags.on('sig-proxy'),
    startFailure: (failure) => runFailure(invocation, failure),
  });
}

/** As in a shell, 127 if the command was not found and 126 if it cannot be executed; otherwise 125. */
function runFailure(invocation: Invocation, error: unknown): CommandFailure {
  const message = failureText(error);
  if (/executable file not found|no such file or directory/.test(message))
    return failureWithHelp(invocation, message, 127);
  return failureWithHelp(invocation, message, /permission denied|is a directory/.test(message) ? 126 : 125);
}
