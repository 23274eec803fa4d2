// The formats that yq reads and writes.

import { XMLBuilder, XMLParser } from 'fast-xml-parser';
import ini from 'ini';
import papa from 'papaparse';
import * as toml from 'smol-toml';
import { stringify as yamlText } from 'yaml';
import { isArray, isObject, JqError, type Json, parseAll, stringify } from '../jq/json.ts';
import { fromPlain, toPlain } from './values.ts';
import { parseYaml, valueOfDocument } from './yaml-documents.ts';

export interface FormatOptions {
  /** Spaces for each level. */
  readonly indent: number;
  readonly isCompact: boolean;
  readonly isPretty: boolean;
  /** A result that is a string is printed without quotes. */
  readonly isRaw: boolean;
  readonly xmlAttributePrefix: string;
  readonly xmlContentName: string;
  /** Empty: detected in the input, and a comma in the output. */
  readonly csvDelimiter: string;
  readonly hasCsvHeader: boolean;
}

/** Both functions throw JqError. */
export interface Format {
  /** Returns the documents of a text. */
  readonly read: (text: string, options: FormatOptions) => readonly Json[];
  /** Returns a value's text without a final newline; undefined if the format cannot hold the value. */
  readonly write: (value: Json, options: FormatOptions) => string | undefined;
}

/** The libraries report bad input with plain errors. */
export function asJqError<R>(callLibrary: () => R): R {
  try {
    return callLibrary();
  } catch (error) {
    throw error instanceof Error ? new JqError(error.message.replace(/:?\n.*/s, '')) : error;
  }
}

/** The `read` of a format with one document in a file. */
function oneDocument(parse: (text: string, options: FormatOptions) => unknown): Format['read'] {
  return (text, options) =>
    text.trim() === '' ? [] : [fromPlain(asJqError(() => parse(text.trim(), options)))];
}

function xmlNames({ xmlAttributePrefix, xmlContentName }: FormatOptions) {
  return { ignoreAttributes: false, attributeNamePrefix: xmlAttributePrefix, textNodeName: xmlContentName };
}

const yaml: Format = {
  read: (text) => asJqError(() => parseYaml(text).map(valueOfDocument)),
  write: (value, { indent, isRaw }) =>
    isRaw && typeof value === 'string'
      ? value
      : yamlText(value, { indent: indent || 2, aliasDuplicateObjects: false }).trimEnd(),
};

const json: Format = {
  read: parseAll,
  write: (value, { indent, isCompact, isRaw }) =>
    isRaw && typeof value === 'string'
      ? value
      : stringify(value, { indent: ' '.repeat(isCompact ? 0 : indent) }),
};

const xml: Format = {
  read: oneDocument((text, options) =>
    new XMLParser({ ...xmlNames(options), parseTagValue: false, processEntities: false }).parse(text),
  ),
  write: (value, options) => {
    const layout = { format: options.isPretty || !options.isCompact, indentBy: ' '.repeat(options.indent) };
    return (
      asJqError(() => new XMLBuilder({ ...xmlNames(options), ...layout }).build(toPlain(value))) || undefined
    );
  },
};

const csv: Format = {
  read: oneDocument(
    (text, { csvDelimiter: delimiter, hasCsvHeader: header }) =>
      papa.parse(text, { delimiter, header, dynamicTyping: true, skipEmptyLines: true }).data,
  ),
  write: (value, { csvDelimiter }) => {
    const rows = (isArray(value) ? value : [value]).map(toPlain);
    return (
      asJqError(() => papa.unparse(rows, { delimiter: csvDelimiter || ',', newline: '\n' })) || undefined
    );
  },
};

/** The `write` of a format whose documents are objects. */
function objectsOnly(print: (object: unknown) => string): Format['write'] {
  return (value) => (isObject(value) && asJqError(() => print(toPlain(value)))) || undefined;
}

export const formats = {
  yaml,
  json,
  xml,
  csv,
  ini: {
    read: oneDocument((text) => ini.parse(text)),
    // On Windows, lines would end differently.
    write: objectsOnly((object) => ini.stringify(object, { platform: 'linux' })),
  },
  toml: {
    read: oneDocument((text) => toml.parse(text)),
    write: objectsOnly((object) => toml.stringify(object)),
  },
} satisfies Record<string, Format>;

const byName: ReadonlyMap<string, Format> = new Map(Object.entries({ ...formats, yml: yaml, tsv: csv }));

/** The format with this name or file extension. */
export function formatNamed(name: string): Format | undefined {
  return byName.get(name.toLowerCase());
}
