// The shared implementation of `docker config` and `docker secret`. Each passes its differences as a
// `FileKind`.

import type { Schema } from '../../engine/api/schema.ts';
import type { IdResponse, Secret, SecretSpec, StringMap } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { fetchJson, fetchList, fetchText, parseResponse, postJson, send } from '../client.ts';
import { atLeast, type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { filterFlag, inspectFormatFlag, listFormatFlag, quietIdsFlag } from '../command-line/common-flags.ts';
import { encodeFilters, readFilters } from '../command-line/filters.ts';
import { bool, type Flag, labels, string } from '../command-line/flag.ts';
import { forEach } from '../for-each.ts';
import { entriesOf, parsePairs, sortedMap } from '../maps.ts';
import { objectPath } from '../object-path.ts';
import { capitalise, compareNatural } from '../output/format.ts';
import { inspectAll, prettyAll } from '../output/inspect.ts';
import { type Field, type Listing, labelOf, labelText, listFormat, printRows } from '../output/listing.ts';
import { age } from '../output/time-format.ts';
import { typed } from '../template/typed.ts';

/** A config has the shape of a secret, without a driver and with visible data. */
export type SwarmFile = Secret;

interface FileRow {
  readonly file: SwarmFile;
  readonly now: number;
}

export interface FileKind {
  readonly noun: 'config' | 'secret';
  /** The minimum API version. */
  readonly version: string;
  readonly create: Command;
  /** The object type named in the error of `inspect` for an empty name. */
  readonly inspectLabel: string;
  /** Extra columns between NAME and CREATED. */
  readonly columns: readonly Field<FileRow>[];
  readonly type: Schema<SwarmFile>;
  readonly pretty: (file: SwarmFile) => string;
}

/** Builds the `docker config` or `docker secret` command group. */
export function fileCommand(kind: FileKind): Command {
  const { noun, version, create } = kind;
  return {
    name: noun,
    short: `Manage Swarm ${noun}s`,
    section: 'swarm',
    version,
    swarm: 'manager',
    commands: [create, inspect(kind), list(kind), remove(kind)],
  };
}

/**
 * Flags of `create`.
 * @param version the minimum API version for this kind of object
 */
export function creationFlags(noun: FileKind['noun'], version: string): readonly Flag[] {
  return [
    { name: 'label', shorthand: 'l', kind: labels, usage: `${capitalise(noun)} labels`, version },
    { name: 'template-driver', kind: string, usage: 'Template driver', version: '1.37' },
  ];
}

/** @param content the data, or the driver that provides it */
export function* createFile(
  noun: FileKind['noun'],
  { args: [name], flags, client, host }: Invocation,
  content: Pick<SecretSpec, 'Data' | 'Driver'>,
): Fiber<number> {
  const spec: SecretSpec = {
    Name: name || undefined,
    Labels: sortedMap(parsePairs(flags.list('label'))),
    ...content,
    Templating: driverNamed(flags.text('template-driver')),
  };
  const { ID } = yield* postJson<IdResponse>(client, `/${noun}s/create`, spec);
  host.out(`${ID}\n`);
  return 0;
}

/** Undefined for an empty name. */
export function driverNamed(name: string): SecretSpec['Driver'] {
  return name === '' ? undefined : { Name: name };
}

/** The labels section of `--pretty` output. */
export function labelLines(map: StringMap | null | undefined, title = 'Labels:'): readonly string[] {
  const lines = entriesOf(map).map(([key, value]) => ` - ${key}${value && `=${value}`}`);
  return lines.length === 0 ? [] : [title, ...lines];
}

function remove({ noun }: FileKind): Command {
  const word = noun.toUpperCase();
  return {
    name: 'rm',
    aliases: ['remove'],
    usage: `${word} [${word}...]`,
    short: `Remove one or more ${noun}s`,
    aliasesHelp: `docker ${noun} rm, docker ${noun} remove`,
    arity: atLeast(1),
    run: ({ args, client, host }) =>
      forEach(args, host, (reference) =>
        send(client, { method: 'DELETE', path: objectPath(noun, reference) }),
      ),
  };
}

function list({ noun, columns }: FileKind): Command {
  const shown = ['ID', 'Name', ...columns.map(([name]) => name), 'CreatedAt', 'UpdatedAt'];
  const listing: Listing<FileRow> = {
    type: `*${noun}.${noun}Context`,
    fields: [
      ['ID', 'ID', ({ file }) => file.ID],
      ['Name', 'NAME', ({ file }) => file.Spec.Name ?? ''],
      ...columns,
      ['CreatedAt', 'CREATED', ({ file, now }) => age(file.CreatedAt, now)],
      ['UpdatedAt', 'UPDATED', ({ file, now }) => age(file.UpdatedAt, now)],
      ['Labels', 'LABELS', ({ file }) => labelText(file.Spec.Labels)],
    ],
    lookups: [['Label', ({ file }, key) => labelOf(file.Spec.Labels, key)]],
    table: shown.map((name) => `{{.${name}}}`).join('\t'),
    quiet: '{{.ID}}',
  };
  return {
    name: 'ls',
    aliases: ['list'],
    usage: '[OPTIONS]',
    short: `List ${noun}s`,
    aliasesHelp: `docker ${noun} ls, docker ${noun} list`,
    arity: noArguments,
    flags: [filterFlag, listFormatFlag, quietIdsFlag],
    *run({ flags, client, host }) {
      const filters = encodeFilters(readFilters(flags.list('filter')));
      const files = yield* fetchList<SwarmFile>(client, `/${noun}s`, { filters });
      files.sort((a, b) => compareNatural(a.Spec.Name ?? '', b.Spec.Name ?? ''));
      const rows = files.map((file) => ({ file, now: host.now() }));
      host.out(printRows(listing, listFormat(flags, host, `${noun}Format`), rows));
      return 0;
    },
  };
}

function inspect({ noun, version, inspectLabel, type, pretty }: FileKind): Command {
  const word = noun.toUpperCase();
  const usage = 'Print the information in a human friendly format';
  return {
    name: 'inspect',
    usage: `[OPTIONS] ${word} [${word}...]`,
    short: `Display detailed information on one or more ${noun}s`,
    arity: atLeast(1),
    flags: [inspectFormatFlag, { name: 'pretty', kind: bool, usage, version }],
    *run({ args, flags, client, host }) {
      const format = flags.on('pretty') ? 'pretty' : flags.text('format');
      if (format === 'pretty') {
        return yield* prettyAll(args, host, function* (reference) {
          return pretty(yield* fetchJson<SwarmFile>(client, objectPath(noun, reference, inspectLabel)));
        });
      }
      return yield* inspectAll(args, format, host, function* (reference) {
        const raw = yield* fetchText(client, objectPath(noun, reference, inspectLabel));
        return { value: typed(type, parseResponse(raw)), raw };
      });
    },
  };
}
