// Interpolates variables in a compose file's values: `$NAME`, `${NAME}`, `${NAME:-default}`,
// `${NAME-default}`, `${NAME:?error}` and `${NAME?error}`; `$$` is a literal dollar sign. Keys are not
// interpolated. Results in numeric and boolean fields are cast.

import { quote } from '../../model/encoding/quote.ts';
import { CommandFailure } from '../failure.ts';
import { readBoolean, readFloat, readInteger } from './cast.ts';
import { isMapping, isSequence, type Mapping, sortedEntries, type Value } from './value.ts';

export type Variables = ReadonlyMap<string, string>;

const reference = /\$(?:(\$)|([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)|\{([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)\}|)/gi;

/** @throws CommandFailure with the path of the value */
export function interpolate(file: Mapping, variables: Variables): Mapping {
  const walk = (value: Value, path: readonly string[]): Value => {
    if (typeof value === 'string') return interpolateText(value, path, variables);
    if (isSequence(value)) return value.map((item) => walk(item, [...path, '[]']));
    if (!isMapping(value)) return value;
    return new Map(sortedEntries(value).map(([key, item]) => [key, walk(item, [...path, key])]));
  };
  return new Map(sortedEntries(file).map(([key, value]) => [key, walk(value, [key])]));
}

function interpolateText(text: string, path: readonly string[], variables: Variables): Value {
  const fieldPath = path.join('.');
  const substituted = substitute(text, variables, fieldPath);
  if (substituted === text) return text;
  const cast = castFor(path);
  if (cast === undefined) return substituted;
  const value = cast(substituted);
  if (typeof value === 'object' && value !== null && 'problem' in value) {
    throw new CommandFailure(
      `error while interpolating ${fieldPath}: failed to cast to expected type: ${value.problem}`,
    );
  }
  return value;
}

/** @throws CommandFailure that names `fieldPath` */
function substitute(text: string, variables: Variables, fieldPath: string): string {
  // As in docker, only the last reference decides: a valid one clears the error of any earlier one.
  let problem: string | undefined;
  const substituted = text.replace(reference, (_, escaped?: string, named?: string, braced?: string) => {
    if (escaped !== undefined) return escaped;
    const name = named ?? braced;
    if (name === undefined) {
      problem = text;
      return '';
    }
    const result = resolveReference(name, variables);
    problem = typeof result === 'string' ? undefined : result.problem;
    return typeof result === 'string' ? result : '';
  });
  if (problem === undefined) return substituted;
  throw new CommandFailure(
    `invalid interpolation format for ${fieldPath}: ${quote(problem)}; ` +
      'you may need to escape any $ with another $',
  );
}

/** Operators are tried in this order, regardless of their position in the string. */
const operators = [
  { sign: ':-', required: false, allowsEmpty: false },
  { sign: '-', required: false, allowsEmpty: true },
  { sign: ':?', required: true, allowsEmpty: false },
  { sign: '?', required: true, allowsEmpty: true },
] as const;

function resolveReference(text: string, variables: Variables): string | { readonly problem: string } {
  for (const { sign, required, allowsEmpty } of operators) {
    const at = text.indexOf(sign);
    if (at < 0) continue;
    const name = text.slice(0, at);
    const rest = text.slice(at + sign.length);
    const value = variables.get(name);
    if (value !== undefined && (value !== '' || allowsEmpty)) return value;
    return required ? { problem: `required variable ${name} is missing a value: ${rest}` } : rest;
  }
  return variables.get(text) ?? '';
}

type Cast = typeof readInteger | typeof readBoolean | typeof readFloat;

/** The paths of numeric and boolean fields; `*` matches any key and `[]` any list item. */
const casts: readonly (readonly [string, Cast])[] = [
  ['services.*.configs.[].mode', readInteger],
  ['services.*.secrets.[].mode', readInteger],
  ['services.*.healthcheck.retries', readInteger],
  ['services.*.healthcheck.disable', readBoolean],
  ['services.*.deploy.replicas', readInteger],
  ['services.*.deploy.update_config.parallelism', readInteger],
  ['services.*.deploy.update_config.max_failure_ratio', readFloat],
  ['services.*.deploy.rollback_config.parallelism', readInteger],
  ['services.*.deploy.rollback_config.max_failure_ratio', readFloat],
  ['services.*.deploy.restart_policy.max_attempts', readInteger],
  ['services.*.deploy.placement.max_replicas_per_node', readInteger],
  ['services.*.ports.[].target', readInteger],
  ['services.*.ports.[].published', readInteger],
  ['services.*.ulimits.*', readInteger],
  ['services.*.ulimits.*.hard', readInteger],
  ['services.*.ulimits.*.soft', readInteger],
  ['services.*.oom_score_adj', readInteger],
  ['services.*.privileged', readBoolean],
  ['services.*.read_only', readBoolean],
  ['services.*.stdin_open', readBoolean],
  ['services.*.tty', readBoolean],
  ['services.*.volumes.[].read_only', readBoolean],
  ['services.*.volumes.[].volume.nocopy', readBoolean],
  ['networks.*.external', readBoolean],
  ['networks.*.internal', readBoolean],
  ['networks.*.attachable', readBoolean],
  ['volumes.*.external', readBoolean],
  ['secrets.*.external', readBoolean],
  ['configs.*.external', readBoolean],
];

const castsByPattern = casts.map(([pattern, cast]) => ({ pattern: pattern.split('.'), cast }));

function castFor(path: readonly string[]): Cast | undefined {
  return castsByPattern.find(
    ({ pattern }) =>
      pattern.length === path.length && pattern.every((part, i) => part === '*' || part === path[i]),
  )?.cast;
}
