// yq: jq for YAML, and for JSON, XML, INI, CSV and TOML. This file handles the command line and the files.

import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import type { Options } from '../../../../simulation/text/options.ts';
import { Halt } from '../jq/builtins.ts';
import { isTruthy, JqError, type Json } from '../jq/json.ts';
import { tool } from '../tool.ts';
import { compileFilter, failedStatus } from './filter.ts';
import { asJqError, type Format, type FormatOptions, formatNamed, formats } from './formats.ts';
import { editedText, parseYaml } from './yaml-documents.ts';

const table = `p,input-format= o,output-format= i,inplace r,raw-output c,compact e,exit-status s,slurp n,null-input j,join-output
  f,front-matter P,prettyPrint I,indent= xml-attribute-prefix= xml-content-name= csv-delimiter= csv-header no-csv-header help`;

const help = `Usage: yq [OPTIONS] [FILTER] [FILE...]

Applies a jq filter to YAML, JSON, XML, INI, CSV or TOML.

  -p, --input-format FORMAT        yaml, json, xml, ini, csv or toml (default: by the file's extension, or yaml)
  -o, --output-format FORMAT       (default: yaml; with -i, the input format)
  -i, --inplace                    change the files; YAML keeps its comments and anchors
  -n, --null-input                 read no input
  -s, --slurp                      read all documents into one array
  -f, --front-matter               read only the front matter of a text file
  -r, --raw-output                 print strings without quotes
  -j, --join-output                print no newline after a result
  -c, --compact                    print JSON or XML on one line
  -P, --prettyPrint                indent XML despite -c
  -I, --indent N                   spaces for each level (default: 2)
  -e, --exit-status                exit with 1 if every result is null or false
      --xml-attribute-prefix TEXT  (default: +@)
      --xml-content-name TEXT      (default: +content)
      --csv-delimiter CHARACTER    (default: detected)
      --no-csv-header              read the first row of CSV as data
`;

const maxIndent = 32;
/** The exit code for a missing file or a bad indent. */
const usageStatus = 2;

/** An option's value, also in the form `-o=json`. */
function optionValue(options: Options, name: string): string | undefined {
  return options.value(name)?.replace(/^=/, '');
}

function formatOption(options: Options, name: 'p' | 'o'): Format | undefined {
  const value = optionValue(options, name);
  const format = formatNamed(value ?? '');
  if (value !== undefined && (format === undefined || value === 'tsv'))
    throw unsupported(`format '${value}'`);
  return format;
}

function formatOptions(options: Options): FormatOptions {
  const indent = optionValue(options, 'I') ?? '2';
  if (!/^\d+$/.test(indent) || Number(indent) > maxIndent)
    throw new ToolFailure(`invalid indent '${indent}': give a number from 0 to ${maxIndent}`, usageStatus);
  return {
    indent: Number(indent),
    isCompact: options.has('c'),
    isPretty: options.has('P'),
    isRaw: options.has('r'),
    xmlAttributePrefix: options.value('xml-attribute-prefix') ?? '+@',
    xmlContentName: options.value('xml-content-name') ?? '+content',
    csvDelimiter: options.value('csv-delimiter') ?? '',
    hasCsvHeader: options.last('csv-header', 'no-csv-header') !== 'no-csv-header',
  };
}

/** A file, of which yq reads `text`. With `--front-matter`, `before` and `after` are the rest of it. */
interface Source {
  readonly file: string;
  readonly format: Format;
  readonly before: string;
  readonly text: string;
  readonly after: string;
}

const frontMatters: readonly (readonly [RegExp, Format])[] = [
  [/^(\s*---[ \t]*\r?\n)(.*?\n|)(---(?:\r?\n.*|$))/s, formats.yaml],
  [/^(\s*\+\+\+[ \t]*\r?\n)(.*?\n|)(\+\+\+(?:\r?\n.*|$))/s, formats.toml],
  [/^(\s*\{\{\{\s*)(.*?\n)(\}\}\}(?:\r?\n.*|$))/s, formats.json],
];

function sourceOf(file: string, content: string, options: Options): Source {
  if (!options.has('f')) {
    const [, extension = ''] = /[^/]\.(\w+)$/.exec(file) ?? [];
    const format = formatOption(options, 'p') ?? formatNamed(extension) ?? formats.yaml;
    return { file, format, before: '', text: content, after: '' };
  }
  for (const [pattern, format] of frontMatters) {
    const [, before, text = '', after = ''] = pattern.exec(content) ?? [];
    if (before !== undefined) return { file, format, before, text, after };
  }
  throw new ToolFailure(`${file}: no front-matter found`);
}

/** Applies one filter, with one set of options. */
class Query {
  /** Whether a result was neither null nor false. */
  hasMatched = false;
  readonly #filter: (document: Json) => readonly Json[];
  readonly #options: Options;
  readonly #style: FormatOptions;
  readonly #outputFormat: Format | undefined;

  constructor(filter: (document: Json) => readonly Json[], options: Options) {
    this.#filter = filter;
    this.#options = options;
    this.#style = formatOptions(options);
    this.#outputFormat = formatOption(options, 'o');
  }

  /** The text to print. No source, like an empty one, is the document `null`. */
  output(sources: readonly Source[]): string {
    return this.#print(this.#results(sources), this.#outputFormat ?? formats.yaml);
  }

  /** The new content of a file. */
  edited(source: Source): string {
    const format = this.#outputFormat ?? source.format;
    const results = this.#results([source]);
    const isYaml = format === formats.yaml && source.format === format && !this.#options.has('s');
    const documents = isYaml ? parseYaml(source.text) : [];
    const keepsDocuments =
      documents.length > 0 &&
      results.length === documents.length &&
      results.every(({ length }) => length === 1);
    const text = keepsDocuments
      ? documents
          .map((each, i) =>
            asJqError(() => editedText(each, results[i]?.[0] ?? null, this.#style.indent || 2)),
          )
          .join('')
      : this.#print(results, format);
    return (
      source.before + (source.text.includes('\r\n') ? text.replace(/\r?\n/g, '\r\n') : text) + source.after
    );
  }

  /** The results of each document. */
  #results(sources: readonly Source[]): readonly (readonly Json[])[] {
    const documents = sources.flatMap((source) => this.#read(source));
    const inputs =
      this.#options.has('s') && sources.length > 0 ? [documents] : documents.length > 0 ? documents : [null];
    const results = inputs.map(this.#filter);
    this.hasMatched ||= results.flat().some(isTruthy);
    return results;
  }

  #read({ file, format, text }: Source): readonly Json[] {
    try {
      return format.read(text, this.#style);
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      throw new ToolFailure(`${file === '-' ? '' : `${file}: `}parse error: ${error.message}`, failedStatus);
    }
  }

  #print(results: readonly (readonly Json[])[], format: Format): string {
    const end = this.#options.has('j') ? '' : '\n';
    const texts = results.map((values) =>
      values.flatMap((value) => format.write(value, this.#style)?.concat(end) ?? []).join(''),
    );
    return texts.filter((text) => text !== '').join(format === formats.yaml ? '---\n' : '');
  }
}

export const yq = tool('yq', { options: table }, function* (call) {
  const { options, operands, shell } = call;
  if (options.has('help')) return yield* call.output.write(help);
  // The yq that is written in Go also has the form `yq eval FILTER FILE`.
  const [filter = '.', ...files] = /^e(?:val)?$/.test(operands[0] ?? '') ? operands.slice(1) : operands;
  if (options.has('i') && (files.length === 0 || files.includes('-')))
    throw new ToolFailure('-i/--inplace requires a file argument');
  const query = new Query(compileFilter(call, filter), options);
  const sources: Source[] = [];
  for (const file of options.has('n') ? [] : files.length === 0 ? ['-'] : files) {
    const input = call.attempt(file, () => call.open(file));
    if (input === undefined) {
      call.status = usageStatus;
      return;
    }
    sources.push(sourceOf(file, yield* input.all(), options));
  }
  try {
    if (options.has('i') && sources.length > 0) {
      // No file changes unless the filter succeeds on all of them.
      const edits = sources.map((source) => [source.file, query.edited(source)] as const);
      for (const [file, text] of edits) shell.files.write(shell.path(file), text);
    } else yield* call.output.write(query.output(sources));
  } catch (error) {
    if (error instanceof Halt) return;
    throw error instanceof JqError ? new ToolFailure(`error: ${error.message}`, failedStatus) : error;
  }
  if (options.has('e') && !query.hasMatched) call.status = 1;
});
