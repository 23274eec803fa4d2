// docker network ls

import type { Network } from '../../engine/api.ts';
import { fetchList } from '../client.ts';
import { type Command, noArguments } from '../command-line/command.ts';
import { filterFlag, listFormatFlag } from '../command-line/common-flags.ts';
import { encodeFilters, readFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { compareNatural, shortId } from '../output/format.ts';
import { type Listing, labelOf, labelText, listFormat, printRows } from '../output/listing.ts';
import { printTime } from '../template/time.ts';

interface Row {
  readonly network: Network;
  readonly whole: boolean;
}

const listing: Listing<Row> = {
  type: '*network.networkContext',
  fields: [
    ['ID', 'NETWORK ID', ({ network, whole }) => (whole ? network.Id : shortId(network.Id))],
    ['Name', 'NAME', ({ network }) => network.Name],
    ['Driver', 'DRIVER', ({ network }) => network.Driver],
    ['Scope', 'SCOPE', ({ network }) => network.Scope],
    ['IPv4', 'IPV4', ({ network }) => String(network.EnableIPv4)],
    ['IPv6', 'IPV6', ({ network }) => String(network.EnableIPv6)],
    ['Internal', 'INTERNAL', ({ network }) => String(network.Internal)],
    ['Labels', 'LABELS', ({ network }) => labelText(network.Labels)],
    ['CreatedAt', 'CREATED AT', ({ network }) => printTime(network.Created)],
  ],
  lookups: [['Label', ({ network }, key) => labelOf(network.Labels, key)]],
  table: '{{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}',
  quiet: '{{.ID}}',
  raw: `network_id: {{.ID}}
name: {{.Name}}
driver: {{.Driver}}
scope: {{.Scope}}
`,
};

export const networkLs: Command = {
  name: 'ls',
  aliases: ['list'],
  usage: '[OPTIONS]',
  short: 'List networks',
  aliasesHelp: 'docker network ls, docker network list',
  arity: noArguments,
  flags: [
    { ...filterFlag, usage: 'Provide filter values (e.g. "driver=bridge")' },
    listFormatFlag,
    { name: 'no-trunc', kind: bool, usage: 'Do not truncate the output' },
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Only display network IDs' },
  ],
  *run({ flags, client, host }) {
    const filters = encodeFilters(readFilters(flags.list('filter')));
    const networks = yield* fetchList<Network>(client, '/networks', { filters });
    networks.sort((a, b) => compareNatural(a.Name, b.Name));
    const rows = networks.map((network) => ({ network, whole: flags.on('no-trunc') }));
    host.out(printRows(listing, listFormat(flags, host, 'networksFormat'), rows));
    return 0;
  },
};
