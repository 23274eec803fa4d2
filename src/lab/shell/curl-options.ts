// The command lines of `curl` and `wget`.

import { second } from '../../simulation/model/duration.ts';
import type { Omission } from '../../simulation/model/not-simulated.ts';
import { parseShortOptions } from '../bash/short-options.ts';

/** One request of a command line. */
export interface Options {
  readonly url: URL;
  readonly method: string;
  readonly agent: string;
  readonly data: string | undefined;
  /** The option that gave the data. With any but `data-raw`, `@FILE` stands for a file's content. */
  readonly dataOption: string;
  /** Suppresses error messages. */
  readonly silent: boolean;
  /** An HTTP error is a failure (22). */
  readonly fail: boolean;
  /** `include` prints the status line and headers before the body; `headOnly` prints only them. */
  readonly include: boolean;
  readonly headOnly: boolean;
  readonly output: string | undefined;
  readonly write: string;
  /** Microseconds. */
  readonly timeout: number;
  readonly retry: Retry;
  readonly socket: boolean;
  /** The caller does not ask for the server's certificate to be verified. */
  readonly insecure: boolean;
  readonly headers: ReadonlyMap<string, string>;
}

interface Retry {
  readonly times: number;
  /** Microseconds. Undefined for exponential backoff, starting at one second. */
  readonly delay: number | undefined;
  /** Which errors are retried: transient ones, refused connections too, or all. */
  readonly what: 'transient' | 'refused' | 'all';
}

const defaultTimeout = 120 * second;
/** The most requests that the patterns in one URL may stand for. */
const maxRequests = 10_000;

/** Short options that take a value. Those without a long name are accepted and ignored. */
const shortWithValue: ReadonlyMap<string, string> = new Map([
  ['X', 'request'],
  ['d', 'data'],
  ['o', 'output'],
  ['w', 'write-out'],
  ['m', 'max-time'],
  ['H', 'header'],
  ['A', 'user-agent'],
  ...[...'uebcxE'].map((letter) => [letter, ''] as const),
]);
const longWithValue: ReadonlySet<string> = new Set(
  `request data data-raw data-binary json output write-out max-time connect-timeout header unix-socket retry retry-delay retry-max-time url
  user user-agent referer cookie cookie-jar proxy cert key cacert resolve interface max-redirs`.split(/\s+/),
);
const shortSwitches = 'sSfikLNgIvq#46';
const longSwitches: ReadonlyMap<string, string> = new Map([
  ['silent', 's'],
  ['show-error', 'S'],
  ['fail', 'f'],
  ['fail-with-body', 'f'],
  ['include', 'i'],
  ['head', 'I'],
  ...`location no-buffer insecure verbose compressed globoff progress-bar no-progress-meter ipv4 ipv6 http1.1 retry-connrefused
  retry-all-errors`
    .split(/\s+/)
    .map((name) => [name, name] as const),
]);

interface ParsedArguments {
  readonly switches: ReadonlySet<string>;
  /** The last value of each option, except for headers, URLs and output files. */
  readonly values: ReadonlyMap<string, string>;
  readonly headers: ReadonlyMap<string, string>;
  readonly urls: readonly string[];
  /** The first is for the first URL, and so on. */
  readonly outputs: readonly string[];
}

/** @returns the parsed arguments, or the first unknown option */
function parseArguments(args: readonly string[]): ParsedArguments | string {
  const switches = new Set<string>();
  const values = new Map<string, string>();
  const headers = new Map<string, string>();
  const [urls, outputs]: [string[], string[]] = [[], []];
  /** The content type of the data, unless a header sets one. */
  let type = 'application/x-www-form-urlencoded';
  const rest = [...args];
  const take = (name: string, value: string): void => {
    if (name === 'header') {
      const [key = '', text = ''] = value.split(/:\s*/, 2);
      headers.set(key.toLowerCase(), text);
    } else if (name === 'url') urls.push(value);
    else if (name === 'output') outputs.push(value);
    else if (/^(?:data(?:-raw|-binary)?|json)$/.test(name))
      values.set('data', value).set('data-option', name);
    else values.set(name, value);
    if (name === 'json') type = 'application/json';
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const long = word.startsWith('--') ? word.slice(2) : undefined;
    if (!word.startsWith('-')) urls.push(word);
    else if (long !== undefined) {
      if (longWithValue.has(long)) take(long, rest.shift() ?? '');
      else if (longSwitches.has(long)) switches.add(longSwitches.get(long) ?? '');
      else return word;
    } else {
      for (let at = 1; at < word.length; at++) {
        const letter = word.charAt(at);
        const name = shortWithValue.get(letter);
        if (name === undefined && !shortSwitches.includes(letter)) return `-${letter}`;
        if (name === undefined) switches.add(letter);
        else {
          // The rest of the word is its value, or the next word.
          take(name, word.slice(at + 1) || (rest.shift() ?? ''));
          break;
        }
      }
    }
  }
  if (values.has('data') && !headers.has('content-type')) headers.set('content-type', type);
  return { switches, values, headers, urls, outputs };
}

/** @returns the requests in order, or an error message, or the option that is not simulated */
export function transfersOf(args: readonly string[]): readonly Options[] | Omission | string {
  const words = parseArguments(args);
  if (typeof words === 'string') return { what: `option ${words}: is not supported in swarmlab` };
  const { switches, urls, outputs } = words;
  if (urls.length === 0) return 'no URL specified';
  const transfers: Options[] = [];
  for (const [i, pattern] of urls.entries()) {
    const expanded = switches.has('g') || switches.has('globoff') ? [pattern] : expand(pattern);
    if (expanded === undefined) return `${pattern} must stand for 1 to ${maxRequests} URLs in swarmlab`;
    for (const url of expanded) {
      const options = optionsOf(words, url, outputs[i]);
      if (typeof options === 'string') return options;
      transfers.push(options);
    }
  }
  return transfers;
}

/** Expands ranges such as `[1-3]` and lists such as `{a,b}`; undefined for no URL or too many. */
function expand(pattern: string): readonly string[] | undefined {
  const found = /\[(\d+)-(\d+)\]|\{([\w.:/,-]+)\}/.exec(pattern);
  if (found === null) return [pattern];
  const [glob, first = '', last, list] = found;
  const rest = expand(pattern.slice(found.index + glob.length));
  const length = list?.split(',').length ?? Number(last) - Number(first) + 1;
  if (rest === undefined || length < 1 || length * rest.length > maxRequests) return undefined;
  const values =
    list?.split(',') ??
    Array.from({ length }, (_, i) => String(Number(first) + i).padStart(first.length, '0'));
  return values.flatMap((value) => rest.map((end) => `${pattern.slice(0, found.index)}${value}${end}`));
}

/** @returns the options, or an error message */
function optionsOf(
  { switches, values, headers }: ParsedArguments,
  url: string,
  output: string | undefined,
): Options | string {
  const whole = url.includes('://') ? url : `http://${url}`;
  if (!/^(?:https?|telnet):\/\//.test(whole) || !URL.canParse(whole)) {
    return `${url} is not an http:// or https:// URL; swarmlab supports no other scheme`;
  }
  const seconds = values.get('max-time') ?? values.get('connect-timeout');
  const timeout = seconds === undefined ? defaultTimeout : Number(seconds) * second;
  if (!(timeout > 0)) return `${seconds} is not a number of seconds`;
  const data = values.get('data');
  const delay = Number(values.get('retry-delay') ?? 0) * second;
  return {
    url: new URL(whole),
    method: values.get('request') ?? (switches.has('I') ? 'HEAD' : data === undefined ? 'GET' : 'POST'),
    agent: values.get('user-agent') ?? 'curl/7.88.1',
    data,
    dataOption: values.get('data-option') ?? '',
    silent: switches.has('s') && !switches.has('S'),
    fail: switches.has('f'),
    include: switches.has('i'),
    headOnly: switches.has('I'),
    output,
    write: values.get('write-out') ?? '',
    timeout,
    retry: {
      times: Number(values.get('retry') ?? 0),
      delay: delay > 0 ? delay : undefined,
      what: switches.has('retry-all-errors')
        ? 'all'
        : switches.has('retry-connrefused')
          ? 'refused'
          : 'transient',
    },
    socket: values.has('unix-socket'),
    insecure: switches.has('k') || switches.has('insecure'),
    headers,
  };
}

/**
 * Translates the arguments of `wget -qO- URL...` to those of one curl for each URL. Other options are ignored.
 * @returns what is not simulated, if several responses would go to one file
 */
export function curlArguments(args: readonly string[]): readonly (readonly string[])[] | Omission {
  const { letters, values, rest } = parseShortOptions(
    args.filter((arg) => !arg.startsWith('--')),
    'OTtUw',
    'qSncv46',
  );
  const long = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  const document = args.includes('--spider') ? '/dev/null' : (values.get('O') ?? long('output-document'));
  if (rest.length > 1 && ![undefined, '-', '/dev/null'].includes(document))
    return {
      what: 'several URLs into one file are not supported in swarmlab',
      remedy: `use -O- > ${document}`,
    };
  const seconds = values.get('T') ?? long('timeout');
  return (rest.length === 0 ? [''] : rest).map((url) => [
    letters.has('q') || args.includes('--quiet') ? '-gfs' : '-gfsS',
    ...['--user-agent', values.get('U') ?? long('user-agent') ?? 'Wget/1.21.3'],
    ...(args.includes('--no-check-certificate') ? ['-k'] : []),
    ...(document === '-' ? [] : ['-o', document ?? (url.replace(/^.*\//, '') || 'index.html')]),
    ...(seconds === undefined ? [] : ['-m', seconds]),
    url,
  ]);
}
