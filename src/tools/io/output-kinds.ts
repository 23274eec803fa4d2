// The kinds of file that commands write, and how to recognize earlier output, which alone may be overwritten.

import { bareJson, formatNamedIn, memberOf } from '../../lab/base/json-text.ts';

export interface OutputKind {
  readonly name: string;
  /** A usual name for such a file. */
  readonly example: string;
  /** Matches the content of such a file, from any release. */
  readonly content: Pick<RegExp, 'test'>;
  /** A file with this extension is replaced even if `content` does not match, since it may be damaged. */
  readonly extension?: RegExp;
  /** The mode of a new file. */
  readonly mode?: number;
  /**
   * The values that are not masked, because the file could not do its job without them: `all`, or those of the
   * `run`. If it has any, only its owner may read it. Default: every hidden value is masked.
   */
  readonly keepsValues?: 'all' | 'run';
}

/** One of swarmlab's JSON formats, which name themselves. */
function jsonFormat(format: string, name: string): OutputKind {
  const content = { test: (text: string) => formatNamedIn(text) === format };
  return { name, example: `${format}.json`, content, extension: /\.json$/i };
}

export const outputKinds = {
  junit: {
    name: 'a JUnit report',
    example: 'report.xml',
    content: /^(?:<\?xml[^>]*>\s*)?<testsuite/,
    extension: /\.xml$/i,
  },
  html: {
    name: 'a report',
    example: 'report.html',
    content: /^<!doctype html>.*(?:<title>|<footer>Simulated by )swarmlab/s,
    extension: /\.html?$/i,
  },
  playground: {
    name: 'a playground',
    example: 'swarmlab.html',
    content: /^<!doctype html>.*<title>swarmlab<\/title>/s,
    extension: /\.html?$/i,
  },
  sarif: {
    name: 'a SARIF report',
    example: 'stack.sarif',
    content: {
      test: (text: string) =>
        /sarif/.test(memberOf(text, '$schema') ?? '') ||
        (memberOf(text, 'version') === '2.1.0' && memberOf(text, 'runs') !== undefined),
    },
    extension: /\.sarif$/i,
  },
  // CSV has no `extension`, because a user's own data is often a CSV file too.
  csv: {
    name: 'a table that swarmlab has written',
    example: 'figures.csv',
    content: /^.*\bseed,verdict,failed property\b/,
  },
  // Only its owner may read a trace, because it has every message, including any password that the masks miss.
  trace: {
    name: 'a trace',
    example: 'trace.jsonl',
    content: { test: (text: string) => ['at', 'seq'].every((key) => memberOf(text, key) !== undefined) },
    extension: /\.jsonl$/i,
    mode: 0o600,
  },
  session: { ...jsonFormat('session', 'a saved session'), keepsValues: 'all', mode: 0o600 },
  regressions: jsonFormat('regressions', 'a file of counterexamples'),
  progress: jsonFormat('progress', 'a file of progress'),
  plan: {
    name: 'a plan',
    example: 'plan.json',
    // `writePlan` masks the lines if the plan runs alike without their values.
    keepsValues: 'run',
    content: {
      test: (text: string) => formatNamedIn(text) === 'plan' || /^#!.*\r?\n# swarmlab run FILE /.test(text),
    },
    extension: /\.json$/i,
  },
  export: {
    name: 'an exported test',
    example: 'confirm.sh',
    content: /^#!.{0,200}exported by swarmlab/s,
    mode: 0o755,
    keepsValues: 'run',
  },
  stack: {
    name: 'a stack file',
    example: 'fixed.yml',
    content: /^\{?[ \t]*["']?services["']?\s*:/m,
    keepsValues: 'all',
  },
  // Any content matches: the file has a fixed name, and is parsed before it is changed.
  settings: { name: 'a settings file', example: 'swarmlab.yml', content: /^/ },
} as const satisfies Record<string, OutputKind>;

/** The start of a JSON, XML, HTML or YAML document, a script, or a file of variables. */
const otherDocument =
  /^(?:[[{][\s[{]*"|<\?xml|<[\w:-]+[^>]*(?:>.*<|\/>)|<!doctype.*<(?:title|body|h1)|#|[\w-]+(?::\s|=))/is;

/** Whether a file of this kind may take the place of an existing one that starts with `text`. */
export function mayReplace(kind: OutputKind, path: string, text: string): boolean {
  const starts = [text.trimStart(), bareJson(text).trimStart()];
  if (starts[0] === '' || starts.some((start) => kind.content.test(start))) return true;
  return kind.extension?.test(path) === true && !starts.some((start) => otherDocument.test(start));
}
