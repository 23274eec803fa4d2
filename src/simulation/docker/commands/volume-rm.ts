// docker volume rm, docker volume prune

import { send } from '../client.ts';
import { atLeast, type Command } from '../command-line/command.ts';
import { readFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { CommandFailure } from '../failure.ts';
import { forEach } from '../for-each.ts';
import { objectPath } from '../object-path.ts';
import { pruneCommand, pruneFlags, pruneVolumes } from '../prune.ts';

export const volumeRm: Command = {
  name: 'rm',
  aliases: ['remove'],
  usage: '[OPTIONS] VOLUME [VOLUME...]',
  short: 'Remove one or more volumes',
  long: 'Remove one or more volumes. You cannot remove a volume that is in use by a container.',
  aliasesHelp: 'docker volume rm, docker volume remove',
  arity: atLeast(1),
  flags: [
    {
      name: 'force',
      shorthand: 'f',
      kind: bool,
      usage: 'Force the removal of one or more volumes',
      version: '1.25',
    },
  ],
  *run({ args, flags, client, host }) {
    const query = { force: flags.on('force') ? '1' : undefined };
    return yield* forEach(args, host, (volume) =>
      send(client, { method: 'DELETE', path: objectPath('volume', volume), query }),
    );
  },
};

export const volumePrune = pruneCommand(
  {
    short: 'Remove unused local volumes',
    flags: [
      {
        name: 'all',
        shorthand: 'a',
        kind: bool,
        usage: 'Remove all unused volumes, not just anonymous ones',
        version: '1.42',
      },
      ...pruneFlags('label=<label>'),
    ],
  },
  ({ flags }) => {
    if (flags.on('all') && readFilters(flags.list('filter')).has('all')) {
      throw new CommandFailure('conflicting options: cannot specify both --all and --filter all=1');
    }
    const which = flags.on('all') ? 'all' : 'anonymous';
    return `WARNING! This will remove ${which} local volumes not used by at least one container.`;
  },
  function* ({ client, flags }, filters) {
    return yield* pruneVolumes(
      client,
      flags.on('all') ? new Map([...filters, ['all', new Set(['true'])]]) : filters,
    );
  },
);
