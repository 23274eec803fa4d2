// docker start, docker container start

import type { ContainerDetails } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { fetchJson, send } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { bool, string } from '../command-line/flag.ts';
import { detachKeysFlag } from '../container/flags.ts';
import { startContainer } from '../container/start.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { untilInterrupted } from '../interrupt.ts';
import { objectPath } from '../object-path.ts';

export const containerStart: Command = {
  name: 'start',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Start one or more stopped containers',
  aliasesHelp: 'docker container start, docker start',
  arity: atLeast(1),
  handlesInterrupt: true,
  flags: [
    { name: 'attach', shorthand: 'a', kind: bool, usage: 'Attach STDOUT/STDERR and forward signals' },
    { name: 'checkpoint', kind: string, usage: 'Restore from this checkpoint', experimental: true },
    {
      name: 'checkpoint-dir',
      kind: string,
      usage: 'Use a custom checkpoint storage directory',
      experimental: true,
    },
    detachKeysFlag,
    { name: 'interactive', shorthand: 'i', kind: bool, usage: "Attach container's STDIN" },
  ],
  run: (invocation) =>
    invocation.flags.on('attach') || invocation.flags.on('interactive')
      ? startAttached(invocation)
      : untilInterrupted(startAll(invocation), invocation.host),
};

function* startAll({ args, client, host }: Invocation): Fiber<number> {
  const failed: string[] = [];
  for (const container of args) {
    try {
      yield* send(client, { method: 'POST', path: `${objectPath('container', container)}/start` });
      host.out(`${container}\n`);
    } catch (error) {
      host.err(`${failureText(error)}\n`);
      failed.push(container);
    }
  }
  if (failed.length > 0) throw new CommandFailure(`Error: failed to start containers: ${failed.join(', ')}`);
  return 0;
}

function* startAttached(invocation: Invocation): Fiber<number> {
  const { args, flags, client, host } = invocation;
  if (args.length > 1) throw new CommandFailure('you cannot start and attach multiple containers at once');
  const inspect = fetchJson<ContainerDetails>(client, `${objectPath('container', args[0] ?? '')}/json`);
  const { Id, Config, HostConfig } = yield* untilInterrupted(inspect, host);
  const tty = Config?.Tty === true;
  return yield* startContainer(invocation, {
    id: Id,
    tty,
    autoRemove: HostConfig?.AutoRemove === true,
    stdin: flags.on('interactive') && Config?.OpenStdin === true,
    stdout: true,
    stderr: true,
    proxiesSignals: !tty,
  });
}
