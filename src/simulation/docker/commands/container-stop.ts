// docker stop, docker restart, docker container stop, docker container restart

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

export const containerStop = stopCommand('stop', 'Stop one or more running containers', forEachConcurrently);
export const containerRestart = stopCommand('restart', 'Restart one or more containers', forEach);

/** @param runAll goes through the containers, concurrently or in turn */
function stopCommand(name: 'stop' | 'restart', short: string, runAll: typeof forEach): Command {
  return {
    name,
    usage: '[OPTIONS] CONTAINER [CONTAINER...]',
    short,
    aliasesHelp: `docker container ${name}, docker ${name}`,
    arity: atLeast(1),
    flags,
    *run(invocation) {
      const { args, client, host } = invocation;
      const query = queryOf(invocation);
      return yield* runAll(args, host, (container) =>
        send(client, { method: 'POST', path: `${objectPath('container', container)}/${name}`, query }),
      );
    },
  };
}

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
