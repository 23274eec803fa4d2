// The parser of conditions and properties. It checks the syntax only: a service or node may be created later.

import { hour, second } from '../../../simulation/model/duration.ts';
import { formatWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { withFact } from '../../base/error-fact.ts';
import { failureWith, ScenarioFailure } from '../../base/failure.ts';
import { duration, isNonNegativeInteger, nearestWord, webAddress } from '../../base/validate.ts';
import { nodeStates, updateStates } from '../../observe/views.ts';
import type { Comparison } from './comparison.ts';
import { allRequests, type Condition, isAboutRequests, type Operator, type Property } from './condition.ts';

/** The syntax of conditions, for `--help`. */
export const conditionHelp = `Conditions:
  SERVICE.running >= N     N containers run and are healthy; also <=, >, < and =
  SERVICE responds         a client outside the swarm gets a response
  SERVICE.success >= P% over DURATION
                           that share of the client's requests succeeded
  SERVICE.success = 100%   no request is lost
  ... via BALANCER         the same three through a \`lab balancer\`
  ... from SERVICE         or from that service's containers; SERVICE:PORT names a port
  https://HOST/PATH ...    an address of a proxy, in the place of SERVICE in those three
  ... if routed            takes the unknown part of a route to work
  SERVICE keeps its data   each task finds what its predecessor wrote
  has quorum               a leader reaches a majority of the managers
  converged [SERVICE]      all tasks run and no update is in progress
  all converged            every service has converged, under a leader
  all settled              the swarm has done all that it can do
  leader [NODE]            a manager, or NODE, is the leader
  managers N               N managers run
  node NODE STATE          ${nodeStates.join(', ')}
  tasks SERVICE N [NODE]   the managers count N running tasks
  update SERVICE STATE     ${updateStates.slice(0, 4).join(', ')},
                           ${updateStates.slice(4).join(', ')} or ended
  failed SERVICE           a task has failed or was rejected
  image SERVICE IMAGE      all running tasks have this image`;

/** Conditions without arguments. */
const phrases: ReadonlyMap<string, Condition> = new Map<string, Condition>([
  ['has quorum', { kind: 'has quorum' }],
  ['all converged', { kind: 'all converged' }],
  ['all settled', { kind: 'all settled' }],
  ['all settled with exemptions', { kind: 'all settled', withExemptions: true }],
]);

const operators: ReadonlyMap<string, Operator> = new Map<string, Operator>([
  ['always', 'always'],
  ['never', 'never'],
  ['eventually', 'eventually'],
  ['sometimes', 'sometimes'],
]);

const comparisons: ReadonlyMap<string, Comparison> = new Map<string, Comparison>([
  ['>=', '>='],
  ['<=', '<='],
  ['>', '>'],
  ['<', '<'],
  ['=', '='],
  ['==', '='],
]);

/** A condition that starts with a keyword. */
interface Form {
  /** The arguments; optional ones are in brackets. */
  readonly usage: string;
  readonly parse: (args: readonly string[], usage: string) => Condition;
}

const forms: ReadonlyMap<string, Form> = new Map<string, Form>([
  ['leader', { usage: '[NODE]', parse: ([node]) => ({ kind: 'leader', ...(node && { node }) }) }],
  [
    'converged',
    { usage: '[SERVICE]', parse: ([service]) => ({ kind: 'converged', ...(service && { service }) }) },
  ],
  [
    'node',
    {
      usage: 'NODE STATE',
      parse: ([node = '', state = ''], usage) => ({
        kind: 'node',
        node,
        state: parseState(nodeStates, state, usage),
      }),
    },
  ],
  [
    'tasks',
    {
      usage: 'SERVICE COUNT [NODE]',
      parse: ([service = '', count = '', node], usage) => ({
        kind: 'tasks',
        service,
        count: parseCount(count, usage),
        ...(node && { node }),
      }),
    },
  ],
  [
    'update',
    {
      usage: 'SERVICE STATE',
      parse: ([service = '', state = ''], usage) => ({
        kind: 'update',
        service,
        state: parseState([...updateStates, 'ended'], state, usage),
      }),
    },
  ],
  ['failed', { usage: 'SERVICE', parse: ([service = '']) => ({ kind: 'failed', service }) }],
  [
    'image',
    { usage: 'SERVICE IMAGE', parse: ([service = '', image = '']) => ({ kind: 'image', service, image }) },
  ],
  [
    'managers',
    {
      usage: 'COUNT',
      parse: ([count = ''], usage) => ({ kind: 'managers', count: parseCount(count, usage) }),
    },
  ],
]);

/** The forms that the shell completes, as alternatives of a usage line. */
export const conditionForms = [
  ...[...forms].map(([keyword, { usage }]) => `${keyword} ${usage}`),
  'has quorum',
  'all (converged|settled)',
].join(' | ');

/**
 * Parses the arguments of a command as a condition. It may be quoted as a whole or given word by word.
 *
 * @throws ScenarioFailure if it is malformed
 */
export function parseCondition(args: readonly string[]): Condition {
  const text = joinArguments(args);
  const { operator, within } = splitProperty(text);
  if (operator !== undefined || within !== undefined) {
    throw new ScenarioFailure(
      `${JSON.stringify(text)} is a property, not a condition: state it with \`lab property\`, or limit a wait with --timeout`,
    );
  }
  return parseText(text);
}

function parseText(condition: string): Condition {
  try {
    return parseWords(condition.split(/\s+/));
  } catch (error) {
    throw error instanceof ScenarioFailure
      ? withFact(error, { kind: 'malformed condition', condition })
      : error;
  }
}

/**
 * Parses `[always | never | eventually | sometimes] CONDITION [within DURATION]`.
 *
 * @throws ScenarioFailure if it is malformed
 */
export function parseProperty(...args: readonly string[]): Property {
  const text = joinArguments(args);
  const { operator, rest, within } = splitProperty(text);
  const condition = parseText(rest);
  if (operator === 'sometimes' && within !== undefined)
    throw new ScenarioFailure(
      `${JSON.stringify(text)}: "sometimes" covers the whole run, so remove "within"`,
    );
  const isAboutTheEnd = condition.kind === 'all converged' || condition.kind === 'all settled';
  return {
    text,
    operator: operator ?? (isAboutTheEnd ? 'eventually' : 'always'),
    condition,
    within: within === undefined ? undefined : parseWithin('within DURATION, such as 30s', within),
  };
}

/** @throws ScenarioFailure that names the place of a malformed property, such as a flag or a key in a file */
export function checkProperty(place: string, text: string): void {
  try {
    parseProperty(text);
  } catch (error) {
    throw error instanceof ScenarioFailure ? new ScenarioFailure(`${place}: ${error.message}`) : error;
  }
}

/** Parses a time limit, and returns it in microseconds. */
export function parseWithin(place: string, text: unknown): number {
  const within = duration(place, text);
  if (within < 0) throw new ScenarioFailure(`${place}: a duration cannot be negative`);
  return within;
}

/** Rejects an empty argument, which is usually an unset variable. Dropping it would change the condition. */
function joinArguments(args: readonly string[]): string {
  const text = args.join(' ').trim();
  if (text === '') throw new ScenarioFailure(`a condition is missing: write one such as ${examples}`);
  if (args.some((arg) => arg.trim() === ''))
    throw new ScenarioFailure(`${JSON.stringify(text)} has an empty argument: is a variable unset?`);
  return text;
}

interface PropertyParts {
  readonly operator: Property['operator'] | undefined;
  readonly rest: string;
  readonly within: string | undefined;
}

function splitProperty(text: string): PropertyParts {
  // `always web responds within 30s` gives `always`, `web responds` and `30s`.
  const [, word = '', rest = '', within] =
    /^(?:(always|never|eventually|sometimes)[\s,:]+)?(.*?)(?:\s+within\s+(\d+\s+[a-z]+|\S+))?$/is.exec(
      text,
    ) ?? [];
  // `never responds` is about a service named never.
  if (/^(?:responds|keeps its data)$/.test(rest))
    return { operator: undefined, rest: `${word} ${rest}`.trim(), within };
  return { operator: operators.get(word.toLowerCase()), rest, within };
}

/** Parses a condition. For requests it also handles URLs, `SERVICE:PORT`, `via`, `from` and `if routed`. */
function parseWords(words: readonly string[]): Condition {
  if (words.slice(-2).join(' ') === 'if routed') {
    const unqualified = parseWords(words.slice(0, -2));
    if (isAboutRequests(unqualified)) return { ...unqualified, presumesRoute: true };
  }
  // `https://shop.example.success = 100%` gives the URL and the predicate `.success = 100%`.
  const [, address, predicate] =
    /^(https?:\/\/\S*?)((?: responds|\.success(?![\w./-])).*)$/i.exec(words.join(' ')) ?? [];
  // Parse the rest as if it were about a service named ADDRESS, and then put the URL in its place.
  if (address !== undefined) return aboutAddress(address, parseWords(`ADDRESS${predicate}`.split(' ')));
  // `web:8080 responds via lb` has the service `web`, the port, the rest ` responds` and the route ` via lb`.
  const [, service, port, rest = '', route] =
    /^([\w.-]+)(?::(\d+))?((?: responds|\.success\b).*?)((?: (?:via|from) \S+)*)$/.exec(words.join(' ')) ??
    [];
  if (service === undefined || (port === undefined && route === '')) return parsePlain(words);
  const condition = parsePlain(`${service}${rest}`.split(' '));
  const [, routeKind, name = '', ...otherRoutes] = route?.split(' ') ?? [];
  if (otherRoutes.length > 0)
    throw new ScenarioFailure(`${JSON.stringify(words.join(' '))}: give one route, with "via" or "from"`);
  if (port !== undefined && (Number(port) < 1 || Number(port) > maxPort))
    throw new ScenarioFailure(`${JSON.stringify(words.join(' '))}: a port is from 1 to ${maxPort}`);
  return {
    ...condition,
    ...(port !== undefined && { port: Number(port) }),
    ...(routeKind === 'via' && { via: name }),
    ...(routeKind === 'from' && { from: name }),
  };
}

function aboutAddress(address: string, condition: Condition): Condition {
  if (!isAboutRequests(condition) || condition.from !== undefined)
    throw new ScenarioFailure(
      `requests to ${address} come from outside the swarm: remove "from", or name a service`,
    );
  return { ...condition, service: formatWebAddress(webAddress(address)) };
}

const maxPort = 65_535;

function parsePlain(words: readonly string[]): Condition {
  const text = words.join(' ');
  const [first = '', ...args] = words;
  const predicate = args.join(' ');
  // `image responds` is about a service named image; `converged responds` is about a service named responds.
  const takesService = first === 'converged' || first === 'failed';
  if (/^[\w.-]+$/.test(first)) {
    if (predicate === 'responds' && !takesService) return { kind: 'responds', service: first };
    if (predicate === 'keeps its data') return { kind: 'keeps its data', service: first };
  }
  const condition = phrases.get(text) ?? parseQuantity(text) ?? parseForm(first, args);
  if (condition !== undefined) return condition;
  const address = /^\S*\w:?\/\S*?(?=\.success|\.running|\s|$)/.exec(text)?.[0]; // Such as `shop.example/api`.
  if (address !== undefined)
    throw new ScenarioFailure(
      `${JSON.stringify(text)} is not a condition: write an address as in "https://shop.example responds" or "https://shop.example.success = 100%", or name the service behind ${address}`,
    );
  const [keyword = '', ...others] = args;
  // Such as `api converged` for `converged api`.
  const swapped = forms.has(keyword) ? [keyword, first, ...others].join(' ') : undefined;
  const meant =
    swapped ??
    nearestWord(text, [
      ...phrases.keys(),
      ...[...forms.keys()].map((each) => [each, ...args].join(' ')),
      ...(args.length === 0 ? [] : [`${first} responds`, `${first} keeps its data`]),
    ]);
  const remedy =
    meant === undefined || meant === text ? `write one such as ${examples}` : `did you mean "${meant}"?`;
  throw new ScenarioFailure(`${JSON.stringify(text)} is not a condition: ${remedy}`);
}

const examples = '"web.running >= 2", "web responds" or "converged web" (`lab expect --help` lists all)';

/** `SERVICE.running` or `SERVICE.success`, with a comparison. */
function parseQuantity(text: string): Condition | undefined {
  // `web.success >= 99% over 5m` gives `web`, `success`, `>=` and `99% over 5m`.
  const [, service, quantity, sign = '', value = ''] =
    /^([\w.-]+)\.(running|success)\b ?([^\w\s-]*) ?(.*)$/.exec(text) ?? [];
  if (service === undefined) return undefined;
  const usage =
    quantity === 'running' ? 'SERVICE.running >= COUNT' : 'SERVICE.success >= PERCENT% over DURATION';
  // Unquoted, the shell takes `>` and `<` for redirections.
  if (sign === '')
    throw new ScenarioFailure(`${usage}: the comparison is missing; put the condition in quotes`);
  const comparison = comparisons.get(sign);
  if (comparison === undefined)
    throw new ScenarioFailure(`${usage}: a comparison is >=, <=, >, < or =, not ${JSON.stringify(sign)}`);
  if (quantity === 'running')
    return { kind: 'running', service, comparison, count: parseCount(value, usage) };
  const [, percent = '', over] = /^(.*?)(?: over (.*))?$/.exec(value) ?? [];
  const share = parseShare(percent, usage);
  if (over === undefined && share !== allRequests)
    throw new ScenarioFailure(`${usage}: the window is missing; add one such as "over 5m"`);
  const window = over === undefined ? second : duration(usage, over);
  if (window < second || window > maxWindow)
    throw new ScenarioFailure(`${usage}: a window is from 1s to 24h, not ${JSON.stringify(over)}`);
  return { kind: 'success', service, comparison, share, window };
}

const maxWindow = 24 * hour;

/** Parses a percentage, and returns it in millionths. */
function parseShare(word: string, usage: string): number {
  const [, percent] = /^(\d+(?:\.\d{1,4})?) ?%$/.exec(word) ?? [];
  if (percent !== undefined && Number(percent) <= 100)
    return Math.round((Number(percent) * allRequests) / 100);
  throw new ScenarioFailure(
    `${usage}: a share is from 0% to 100%, such as 99.5%, not ${JSON.stringify(word)}`,
  );
}

function parseForm(keyword: string, args: readonly string[]): Condition | undefined {
  const form = forms.get(keyword);
  if (form === undefined) return undefined;
  const usage = `${keyword} ${form.usage}`;
  const parameters = form.usage.split(' ');
  rejectExtra(args.slice(parameters.length), usage);
  const missing = parameters[args.length];
  if (missing !== undefined && !missing.startsWith('['))
    throw new ScenarioFailure(`${usage}: ${missing} is missing`);
  return form.parse(args, usage);
}

function parseCount(word: string, usage: string): number {
  if (isNonNegativeInteger(word)) return Number(word);
  throw new ScenarioFailure(`${usage}: a count is a whole number, not ${JSON.stringify(word)}`);
}

function parseState<S extends string>(states: readonly S[], word: string, usage: string): S {
  const state = states.find((each) => each === word);
  if (state !== undefined) return state;
  throw new ScenarioFailure(`${usage}: a state is one of ${states.join(', ')}, not ${JSON.stringify(word)}`);
}

/** @throws ScenarioFailure if there are arguments left */
export function rejectExtra(extra: readonly string[], usage: string): void {
  if (extra.length === 0) return;
  const value = extra.join(' ');
  throw failureWith({ kind: 'invalid value', value }, `${usage}: unexpected ${JSON.stringify(value)}`);
}
