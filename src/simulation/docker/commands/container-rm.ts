// docker rm, docker container rm

import type { Fiber } from '../../engine/fiber.ts';
import { send } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { bool } from '../command-line/flag.ts';
import { forEachConcurrently } from '../concurrent.ts';
import { CommandFailure, NotFoundError } from '../failure.ts';
import { objectPath } from '../object-path.ts';

export const containerRm: Command = {
  name: 'rm',
  aliases: ['remove'],
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Remove one or more containers',
  aliasesHelp: 'docker container rm, docker container remove, docker rm',
  arity: atLeast(1),
  flags: [
    {
      name: 'force',
      shorthand: 'f',
      kind: bool,
      usage: 'Force the removal of a running container (uses SIGKILL)',
    },
    { name: 'link', shorthand: 'l', kind: bool, usage: 'Remove the specified link' },
    {
      name: 'volumes',
      shorthand: 'v',
      kind: bool,
      usage: 'Remove anonymous volumes associated with the container',
    },
  ],
  run,
};

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  const queryFlag = (name: string): string | undefined => (flags.on(name) ? '1' : undefined);
  const query = { force: queryFlag('force'), link: queryFlag('link'), v: queryFlag('volumes') };
  // With `--force`, a missing container is not an error.
  const isWarning = (failure: unknown): boolean => flags.on('force') && failure instanceof NotFoundError;
  return yield* forEachConcurrently(
    args,
    host,
    function* (container) {
      const name = container.replace(/^\/+|\/+$/g, '');
      if (name === '') throw new CommandFailure('container name cannot be empty');
      yield* send(client, { method: 'DELETE', path: objectPath('container', name), query });
    },
    isWarning,
  );
}
