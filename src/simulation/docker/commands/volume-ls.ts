// docker volume ls

import type { ClusterVolume, Volume, VolumeList } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { fetchJson } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { filterFlag, listFormatFlag } from '../command-line/common-flags.ts';
import { encodeFilters, readFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { compareNatural, decimalSize } from '../output/format.ts';
import { type Listing, labelOf, labelText, listFormat, printRows } from '../output/listing.ts';

/** Shown for a value that is unknown or does not apply. */
const none = 'N/A';

export const volumeListing: Listing<Volume> = {
  type: '*formatter.volumeContext',
  fields: [
    ['Name', 'VOLUME NAME', ({ Name }) => Name],
    ['Driver', 'DRIVER', ({ Driver }) => Driver],
    ['Scope', 'SCOPE', ({ Scope }) => Scope],
    ['Mountpoint', 'MOUNTPOINT', ({ Mountpoint }) => Mountpoint],
    ['Labels', 'LABELS', ({ Labels }) => labelText(Labels)],
    ['Links', 'LINKS', ({ UsageData: usage }) => (usage === undefined ? none : String(usage.RefCount))],
    [
      'Size',
      'SIZE',
      ({ UsageData: usage }) => (usage === undefined ? none : decimalSize(Number(usage.Size))),
    ],
    ['Group', 'GROUP', clusterCell(({ Spec }) => Spec.Group ?? '')],
    ['Availability', 'AVAILABILITY', clusterCell(({ Spec }) => Spec.Availability ?? '')],
    ['Status', 'STATUS', clusterCell(statusText)],
  ],
  lookups: [['Label', ({ Labels }, key) => labelOf(Labels, key)]],
  table: '{{.Driver}}\t{{.Name}}',
  quiet: '{{.Name}}',
  raw: 'name: {{.Name}}\ndriver: {{.Driver}}\n',
};

function clusterCell(show: (cluster: ClusterVolume) => string): (volume: Volume) => string {
  return ({ ClusterVolume: cluster }) => (cluster === undefined ? none : show(cluster));
}

const clusterTable = 'table {{.Name}}\t{{.Group}}\t{{.Driver}}\t{{.Availability}}\t{{.Status}}';

/** `pending creation`, `created` or `in use (2 nodes)`. */
export function statusText({ Info: info, PublishStatus: published = [] }: ClusterVolume): string {
  if (info === undefined || info.VolumeID === undefined || info.VolumeID === '') return 'pending creation';
  if (published.length === 0) return 'created';
  return `in use (${published.length} node${published.length === 1 ? '' : 's'})`;
}

export const volumeLs: Command = {
  name: 'ls',
  aliases: ['list'],
  usage: '[OPTIONS]',
  short: 'List volumes',
  aliasesHelp: 'docker volume ls, docker volume list',
  arity: noArguments,
  flags: [
    {
      name: 'cluster',
      kind: bool,
      usage: 'Display only cluster volumes, and use cluster volume list formatting',
      version: '1.42',
      swarm: 'manager',
    },
    { ...filterFlag, usage: 'Provide filter values (e.g. "dangling=true")' },
    listFormatFlag,
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Only display volume names' },
  ],
  run,
};

function* run({ flags, client, host }: Invocation): Fiber<number> {
  const filters = encodeFilters(readFilters(flags.list('filter')));
  const { Volumes: found } = yield* fetchJson<VolumeList>(client, '/volumes', { filters });
  const onlyCluster = flags.on('cluster');
  const volumes = (found ?? []).filter((volume) => !onlyCluster || volume.ClusterVolume !== undefined);
  volumes.sort((a, b) => compareNatural(a.Name, b.Name));
  const format = listFormat(flags, host, 'volumesFormat');
  const effectiveFormat = onlyCluster && !format.quiet ? { ...format, text: clusterTable } : format;
  host.out(printRows(volumeListing, effectiveFormat, volumes));
  return 0;
}
