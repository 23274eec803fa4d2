// Output of the list commands: a table, or each row through a template (R-D2).

import type { StringMap } from '../../engine/api.ts';
import { execute } from '../../model/template/evaluate.ts';
import { parseTemplate, type Template, TemplateError } from '../../model/template/parse.ts';
import {
  bool,
  type GoMethod,
  type GoValue,
  getter,
  map,
  rowValue,
  string,
} from '../../model/template/value.ts';
import type { Flags } from '../command-line/flags.ts';
import { withTemplateFailure } from '../failure.ts';
import { entriesOf } from '../maps.ts';
import type { DockerHost } from '../process.ts';
import { dockerFunctions, headerFunctions } from '../template/functions.ts';
import { alignColumns, listStyle } from './table.ts';

/** The fields and default templates of one kind of list. */
export interface Listing<Row> {
  /** The Go type name of a row, which appears in template errors. */
  readonly type: string;
  /** Each field's template name, column header and getter. */
  readonly fields: readonly Field<Row>[];
  /** Methods that take an argument: `.Label "key"`. */
  readonly lookups?: readonly Lookup<Row>[];
  /** The template of `table`. */
  readonly table: string;
  /** The template of `-q`. */
  readonly quiet: string;
  /** The template of `raw`. */
  readonly raw?: string;
}

/** An undefined value prints as a Go nil pointer. */
export type Field<Row> = readonly [
  name: string,
  title: string,
  value: (row: Row) => string | boolean | undefined,
];
type Lookup<Row> = readonly [name: string, value: (row: Row, argument: string) => string];

/** How a list is to be printed. */
export interface Format {
  readonly text: string;
  /** `-q` was given. */
  readonly quiet: boolean;
}

/** The format from `--format` and `-q`, else from the user's configuration under `key`, else `table`. */
export function listFormat(flags: Flags, { config }: DockerHost, key: string): Format {
  const quiet = flags.on('quiet');
  const given = flags.text('format');
  return { text: given !== '' ? given : quiet ? 'table' : (config.formats.get(key) ?? 'table'), quiet };
}

/**
 * Renders a list.
 * @throws TemplateError if the template cannot be parsed or uses an unknown field
 */
export function printRows<Row>(listing: Listing<Row>, format: Format, rows: readonly Row[]): string {
  const written = finalFormat(listing, format);
  const isTable = written.startsWith('table');
  const source = isTable ? written.slice('table'.length) : written === 'json' ? '{{json .}}' : written;
  const template = parseTemplate(expandEscapes(source.replace(/^ +| +$/g, '')), dockerFunctions);
  const lines = rows.map((row) => `${execute(template, rowOf(listing, row))}\n`);
  if (!isTable) return lines.join('');
  const titles = new Map(listing.fields.map(([name, title]) => [name, string(title)]));
  const header = renderHeader(template, {
    ...map('formatter.SubHeaderContext', titles),
    methods: headerMethods,
  });
  return alignColumns(`${header}\n${lines.join('')}`, listStyle);
}

/**
 * Validates a format by executing it on a sample row.
 * @throws CommandFailure
 */
export function validateFormat<Row>(listing: Listing<Row>, format: string, row: Row): void {
  const template = withTemplateFailure(
    () => parseTemplate(format, dockerFunctions),
    'failed to parse template: ',
  );
  withTemplateFailure(() => execute(template, rowOf(listing, row)), 'failed to execute template: ');
}

/** The header of a label column: `com.example.some-key` becomes `some key`. */
const headerMethods: ReadonlyMap<string, GoMethod> = new Map([
  [
    'Label',
    {
      parameters: ['string'],
      call: ([key]) =>
        string(key?.kind === 'string' ? key.text.replace(/^.*\./s, '').replace(/[-_]/g, ' ') : ''),
    },
  ],
]);

/** Renders the table header. If the template fails on the headers, the output so far is used. */
function renderHeader(template: Template, titles: GoValue): string {
  try {
    return execute(template, titles, { functions: headerFunctions });
  } catch (error) {
    if (error instanceof TemplateError) return error.printed;
    throw error;
  }
}

/** Expands the formats `table` and `raw` to this listing's templates. */
function finalFormat<Row>({ table, quiet, raw }: Listing<Row>, format: Format): string {
  if (format.text === 'table') return format.quiet ? quiet : `table ${table}`;
  if (format.text === 'raw' && raw !== undefined) return format.quiet ? (raw.split('\n')[0] ?? '') : raw;
  return format.text;
}

/** Turns the escapes `\t` and `\n` of a command line into tabs and newlines. */
function expandEscapes(template: string): string {
  return template.replaceAll('\\t', '\t').replaceAll('\\n', '\n');
}

/** A row as templates see it. */
export function rowOf<Row>({ type, fields, lookups = [] }: Listing<Row>, row: Row): GoValue {
  const methods = new Map<string, GoMethod>();
  for (const [name, , value] of fields) {
    methods.set(
      name,
      getter(() => {
        const cell = value(row);
        if (cell === undefined) return { kind: 'pointer', type: '*v1.Platform', to: undefined };
        return typeof cell === 'string' ? string(cell) : bool(cell);
      }),
    );
  }
  for (const [name, value] of lookups) {
    methods.set(name, {
      parameters: ['string'],
      call: ([key]) => string(value(row, key?.kind === 'string' ? key.text : '')),
    });
  }
  return rowValue(type, methods);
}

/** One label, for `.Label "key"`. */
export function labelOf(labels: StringMap | null | undefined, key: string): string {
  return new Map(entriesOf(labels)).get(key) ?? '';
}

/** Labels in one cell, sorted by key: `a=1,b=2`. */
export function labelText(labels: StringMap | null | undefined): string {
  return entriesOf(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');
}
