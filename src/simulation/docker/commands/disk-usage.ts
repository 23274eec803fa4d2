// docker system df

import type { DiskUsage, ImageSummary, Volume } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { parseImage } from '../../model/images/image.ts';
import { repositoryOf } from '../../model/images/image-behaviour.ts';
import { execute } from '../../model/template/evaluate.ts';
import { type GoValue, slice } from '../../model/template/value.ts';
import { fetchJson } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { listFormatFlag } from '../command-line/common-flags.ts';
import { bool } from '../command-line/flag.ts';
import { withTemplateFailure } from '../failure.ts';
import { decimalSize, preciseSize } from '../output/format.ts';
import { parseFormat } from '../output/inspect.ts';
import { type Listing, printRows, rowOf } from '../output/listing.ts';
import { type ImageRow, imageListing } from './images.ts';
import { type ContainerRow, containerListing, type SizedContainer } from './ps.ts';
import { volumeListing } from './volume-ls.ts';

export const systemDf: Command = {
  name: 'df',
  usage: '[OPTIONS]',
  short: 'Show docker disk usage',
  version: '1.25',
  arity: noArguments,
  flags: [
    listFormatFlag,
    { name: 'verbose', shorthand: 'v', kind: bool, usage: 'Show detailed information on space usage' },
  ],
  run,
};

/** Disk usage of one object type, with sizes in bytes. */
interface Row {
  readonly type: string;
  readonly total: number;
  readonly active: number;
  readonly size: number;
  readonly unused: number;
}

const listing: Listing<Row> = {
  type: '*formatter.diskUsageImagesContext',
  fields: [
    ['Type', 'TYPE', ({ type }) => type],
    ['TotalCount', 'TOTAL', ({ total }) => String(total)],
    ['Active', 'ACTIVE', ({ active }) => String(active)],
    ['Size', 'SIZE', ({ size }) => preciseSize(size)],
    ['Reclaimable', 'RECLAIMABLE', reclaimable],
  ],
  table: '{{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}',
  quiet: '',
  raw: `type: {{.Type}}
total: {{.TotalCount}}
active: {{.Active}}
size: {{.Size}}
reclaimable: {{.Reclaimable}}
`,
};

function reclaimable({ size, unused }: Row): string {
  const share = size > 0 ? ` (${Math.trunc((unused * 100) / size)}%)` : '';
  return `${preciseSize(unused)}${share}`;
}

function* run({ flags, client, host }: Invocation): Fiber<number> {
  const usage = yield* fetchJson<DiskUsage>(client, '/system/df');
  const text = flags.text('format') || 'table';
  if (!flags.on('verbose')) host.out(printRows(listing, { text, quiet: false }, rowsOf(usage)));
  else if (text === 'table') host.out(renderTables(usage, host.now()));
  else host.out(renderTemplate(usage, text, host.now()));
  return 0;
}

function rowsOf({ LayersSize = 0, Images, Containers, Volumes }: DiskUsage): readonly Row[] {
  const images = Images ?? [];
  const containers: readonly SizedContainer[] = Containers ?? [];
  const volumes = (Volumes ?? []).map(({ UsageData }) => UsageData ?? { RefCount: 0, Size: -1 });
  const inUse = images.filter(({ Containers: users }) => users !== 0);
  const idle = containers.filter(({ State }) => !['running', 'paused', 'restarting'].includes(State));
  const free = volumes.filter(({ RefCount }) => RefCount === 0);
  const writableSize = ({ SizeRw = 0 }: SizedContainer): number => SizeRw;
  const volumeSize = ({ Size }: VolumeUsage): number => Math.max(Number(Size), 0);
  return [
    {
      type: 'Images',
      total: images.length,
      active: images.filter(({ Containers: users }) => users > 0).length,
      size: LayersSize,
      unused: LayersSize - sum(inUse, ({ Size, SharedSize }) => Size - SharedSize),
    },
    {
      type: 'Containers',
      total: containers.length,
      active: containers.length - idle.length,
      size: sum(containers, writableSize),
      unused: sum(idle, writableSize),
    },
    {
      type: 'Local Volumes',
      total: volumes.length,
      active: volumes.length - free.length,
      size: sum(volumes, volumeSize),
      unused: sum(free, volumeSize),
    },
    { type: 'Build Cache', total: 0, active: 0, size: 0, unused: 0 },
  ];
}

type VolumeUsage = NonNullable<Volume['UsageData']>;

function sum<T>(list: readonly T[], size: (item: T) => number): number {
  return list.reduce((total, item) => total + size(item), 0);
}

/** An image is shown by its first tag. */
function imageRow(image: ImageSummary, noTrunc: boolean, now: number): ImageRow {
  const [first] = image.RepoTags;
  const none = '<none>';
  const name =
    first === undefined
      ? { repository: none, tag: none }
      : { repository: repositoryOf(first), tag: parseImage(first).tag ?? none };
  return { image, ...name, digest: '', noTrunc, now };
}

const imageTable =
  'table {{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}\t{{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}';
const containerTable =
  'table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}\t{{.RunningFor}}\t{{.Status}}\t{{.Names}}';
const volumeTable = 'table {{.Name}}\t{{.Links}}\t{{.Size}}';

/** The build cache is always empty, so its table has only a header. */
const buildListing: Listing<never> = {
  type: '*formatter.buildCacheContext',
  fields: [
    ['ID', 'CACHE ID', () => ''],
    ['CacheType', 'CACHE TYPE', () => ''],
    ['Size', 'SIZE', () => ''],
    ['CreatedSince', 'CREATED', () => ''],
    ['LastUsedSince', 'LAST USED', () => ''],
    ['UsageCount', 'USAGE', () => ''],
    ['Shared', 'SHARED', () => ''],
  ],
  table: '',
  quiet: '',
};
const buildTable =
  'table {{.ID}}\t{{.CacheType}}\t{{.Size}}\t{{.CreatedSince}}\t{{.LastUsedSince}}\t{{.UsageCount}}\t{{.Shared}}';

function renderTables({ Images, Containers, Volumes }: DiskUsage, now: number): string {
  const images = (Images ?? []).map((image) => imageRow(image, false, now));
  const containers = (Containers ?? []).map(
    (container): ContainerRow => ({ container, noTrunc: false, now }),
  );
  const print = <T>(rows: readonly T[], of: Listing<T>, text: string): string =>
    printRows(of, { text, quiet: false }, rows);
  return [
    `Images space usage:\n\n${print(images, imageListing, imageTable)}`,
    `Containers space usage:\n\n${print(containers, containerListing, containerTable)}`,
    `Local Volumes space usage:\n\n${print(Volumes ?? [], volumeListing, volumeTable)}`,
    `Build cache usage: ${decimalSize(0)}\n\n${print([], buildListing, buildTable)}`,
  ].join('\n');
}

const rawFormat = `{{range .Images}}type: Image
repository: {{ .Repository }}
tag: {{.Tag}}
digest: {{.Digest}}
image_id: {{.ID}}
created_at: {{.CreatedAt}}
virtual_size: {{.Size}}

{{end -}}
{{range .Containers}}type: Container
container_id: {{.ID}}
image: {{.Image}}
command: {{.Command}}
created_at: {{.CreatedAt}}
state: {{- pad .State 1 0}}
status: {{- pad .Status 1 0}}
names: {{.Names}}
labels: {{- pad .Labels 1 0}}
ports: {{- pad .Ports 1 0}}
size: {{.Size}}

{{end -}}
{{range .Volumes}}type: Volume
name: {{.Name}}
driver: {{.Driver}}

{{end -}}
{{range .BuildCache}}{{end -}}`;

/** Renders the verbose report through one template, such as `{{range .Volumes}}`. */
function renderTemplate({ Images, Containers, Volumes }: DiskUsage, format: string, now: number): string {
  const isTable = format.startsWith('table');
  const source = isTable ? format.slice('table'.length) : format === 'json' ? '{{json .}}' : format;
  const text = source.trim().replaceAll('\\t', '\t').replaceAll('\\n', '\n');
  const template = parseFormat(format === 'raw' ? rawFormat : text, 1);
  const list = <T>(name: string, type: string, items: readonly T[], of: (item: T) => GoValue) => ({
    name,
    json: name,
    omitEmpty: false,
    embedded: false,
    value: slice(`[]${type}`, items.map(of)),
  });
  const noTrunc = !isTable;
  const all: GoValue = {
    kind: 'struct',
    type: 'formatter.diskUsageContext',
    methods: new Map(),
    fields: [
      list('Images', imageListing.type, Images ?? [], (image) =>
        rowOf(imageListing, imageRow(image, noTrunc, now)),
      ),
      list('Containers', containerListing.type, Containers ?? [], (container) =>
        rowOf(containerListing, { container, noTrunc, now }),
      ),
      list('Volumes', volumeListing.type, Volumes ?? [], (volume: Volume) => rowOf(volumeListing, volume)),
      list('BuildCache', buildListing.type, [], (none: never) => rowOf(buildListing, none)),
    ],
  };
  const report: GoValue = { kind: 'pointer', type: '*formatter.diskUsageContext', to: all };
  return withTemplateFailure(() => execute(template, report));
}
