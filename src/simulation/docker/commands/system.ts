// docker system

import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { readFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { confirm } from '../confirm.ts';
import { CommandFailure } from '../failure.ts';
import { compareNatural } from '../output/format.ts';
import {
  pruneBuilds,
  pruneContainers,
  pruneFlags,
  pruneImages,
  pruneNetworks,
  pruneVolumes,
  reclaimedText,
} from '../prune.ts';
import { systemDf } from './disk-usage.ts';
import { events } from './events.ts';
import { systemInfo } from './info.ts';

const systemPrune: Command = {
  name: 'prune',
  usage: '[OPTIONS]',
  short: 'Remove unused data',
  arity: noArguments,
  version: '1.25',
  flags: [
    {
      name: 'all',
      shorthand: 'a',
      kind: bool,
      usage: 'Remove all unused images not just dangling ones',
    },
    ...pruneFlags('label=<key>=<value>', '1.28'),
    { name: 'volumes', kind: bool, usage: 'Prune anonymous volumes' },
  ],
  *run(invocation) {
    const { flags, client, host } = invocation;
    const all = flags.on('all');
    const filters = readFilters(flags.list('filter'));
    if (flags.on('volumes') && filters.has('until')) {
      throw new CommandFailure('ERROR: The "until" filter is not supported with "--volumes"');
    }
    if (!flags.on('force') && !(yield* confirm(warningOf(invocation), host))) return 0;
    const steps = [
      pruneContainers(client, filters),
      pruneNetworks(client, filters),
      ...(flags.on('volumes') ? [pruneVolumes(client, filters)] : []),
      pruneImages(client, filters, all),
      pruneBuilds(client, filters, all),
    ];
    let total = 0;
    for (const step of steps) {
      const { text, reclaimed } = yield* step;
      host.out(text);
      total += reclaimed;
    }
    host.out(reclaimedText(total));
    return 0;
  },
};

function warningOf({ flags }: Invocation): string {
  const all = flags.on('all');
  const what = [
    'all stopped containers',
    'all networks not used by at least one container',
    ...(flags.on('volumes') ? ['all anonymous volumes not used by at least one container'] : []),
    all ? 'all images without at least one container associated to them' : 'all dangling images',
    all ? 'all build cache' : 'unused build cache',
  ];
  const filters = readFilters(flags.list('filter'));
  const shown = ['label', 'label!', 'until']
    .flatMap((key) => [...(filters.get(key) ?? [])].map((value) => `${key}=${value}`))
    .sort(compareNatural);
  const listed = (lines: readonly string[]): string => lines.map((line) => `  - ${line}\n`).join('');
  const filtered = `\n  Items to be pruned will be filtered with:\n${listed(shown)}`;
  return `WARNING! This will remove:\n${listed(what)}${shown.length === 0 ? '' : filtered}`;
}

export const system: Command = {
  name: 'system',
  short: 'Manage Docker',
  section: 'management',
  commands: [systemDf, events, systemInfo, systemPrune],
};
