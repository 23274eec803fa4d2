// docker stop, docker restart, docker container stop, docker container restart

import type { Fiber } from '../../engine/fiber.ts';
import { type Query, send } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { signalFlag } from '../command-line/common-flags.ts';
import { type Flag, int } from '../command-line/flag.ts';
import { forEachConcurrently } from '../concurrent.ts';
import { CommandFailure } from '../failure.ts';
import { forEach } from '../for-each.ts';
import { objectPath } from '../object-path.ts';

const flags: readonly Flag[] = [
  signalFlag,
  { name: 'timeout', shorthand: 't', kind: int, usage: 'Seconds to wait before killing the container' },
  {
    name: 'time',
    kind: int,
    usage: 'Seconds to wait before killing the container (deprecated: use --timeout)',
    hidden: true,
    deprecated: 'use --timeout instead',
  },
];

export const containerStop: Command = {
  name: 'stop',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Stop one or more running containers',
  aliasesHelp: 'docker container stop, docker stop',
  arity: atLeast(1),
  flags,
  *run(invocation) {
    const query = queryOf(invocation);
    return yield* forEachConcurrently(invocation.args, invocation.host, (container) =>
      sendAction(invocation, container, 'stop', query),
    );
  },
};

export const containerRestart: Command = {
  name: 'restart',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  short: 'Restart one or more containers',
  aliasesHelp: 'docker container restart, docker restart',
  arity: atLeast(1),
  flags,
  *run(invocation) {
    const query = queryOf(invocation);
    return yield* forEach(invocation.args, invocation.host, (container) =>
      sendAction(invocation, container, 'restart', query),
    );
  },
};

/** @throws CommandFailure if both `--timeout` and `--time` are given */
function queryOf({ flags }: Invocation): Query {
  const given = ['timeout', 'time'].filter((name) => flags.changed(name));
  if (given.length > 1) {
    throw new CommandFailure('conflicting options: cannot specify both --timeout and --time');
  }
  const [name] = given;
  return {
    signal: flags.text('signal') || undefined,
    t: name === undefined ? undefined : String(flags.number(name)),
  };
}

function* sendAction(
  { client }: Invocation,
  container: string,
  action: 'stop' | 'restart',
  query: Query,
): Fiber<void> {
  yield* send(client, { method: 'POST', path: `${objectPath('container', container)}/${action}`, query });
}
