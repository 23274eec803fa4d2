// Chooses the values of a stack file's variables. An unset variable gets a stand-in: an invented value that is valid
// where it is used, and that differs from all others where docker needs unique values.

import { mappingAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { isContainerOnly, settingBefore, type Use, usesIn } from './variable-uses.ts';
import { namesIn } from './written.ts';

export interface UnsetVariable {
  readonly name: string;
  /** Absent if only containers read the variable: then its value does not matter to docker. */
  readonly standIn?: string;
  /**
   * Set if the variable is in the mount options (`o`) of a volume, and so decides whether the volume can be mounted.
   */
  readonly isMountOption?: true;
}

interface StackPlace {
  readonly stack?: string;
  readonly position?: number;
  readonly ownVariables?: readonly string[];
}

/**
 * @param contents the files before interpolation
 * @param predefined variables that the simulated shell sets, unless `env` does
 * @param place the stack's name and position in its project. Each position gets its own range of ports
 */
export function resolveVariables(
  contents: readonly Mapping[],
  env: ReadonlyMap<string, string>,
  predefined: ReadonlySet<string>,
  place: StackPlace = {},
): { readonly values: ReadonlyMap<string, string>; readonly unset: readonly UnsetVariable[] } {
  const { position = 0 } = place;
  const { uses, text } = usesIn(contents);
  const taken = new Set([text, ...[...uses.keys()].map((name) => env.get(name))].join(' ').match(/\d+/g));
  let port = 20_000 + 101 * position;
  const freePort = (): string => {
    do port += 1;
    while (taken.has(String(port)));
    return String(port);
  };
  const values = new Map<string, string>();
  const unset: UnsetVariable[] = [];
  for (const [name, all] of uses) {
    if (predefined.has(name) && !env.has(name)) continue;
    const byDocker = all.filter((use) => !isContainerOnly(use));
    const value = env.get(name);
    if (value !== undefined) values.set(name, value);
    else if (byDocker.length > 0 && !all.every(({ hasDefault }) => hasDefault))
      unset.push({
        name,
        ...(byDocker.some(({ path }) => path.at(-1) === 'o' && path[0] === 'volumes') && {
          isMountOption: true,
        }),
        standIn:
          definedName(byDocker, contents, unset) ??
          mountOption(wordOf(name, place), byDocker, contents) ??
          standInFor(name, byDocker, freePort, place),
      });
    else if (!all.every(({ hasDefault }) => hasDefault)) unset.push({ name });
  }
  return { values, unset };
}

/** Valid values of typed fields, by the end of their path. */
const typedFields: readonly (readonly [RegExp, string])[] = [
  [/\.(?:replicas|parallelism|retries|max_replicas_per_node|pids|value)$/, '1'],
  [/\.(?:max_attempts|max_failure_ratio|uid|gid|oom_score_adj)$/, '0'],
  [/\.ulimits\./, '1024'],
  [/\.cpus$/, '0.1'],
  [/\.(?:secrets|configs)\.mode$/, '0444'],
  [/\.deploy\.mode$/, 'replicated'],
  [/\.ports\.mode$/, 'ingress'],
  [/\.ports\.protocol$/, 'tcp'],
  [/\.endpoint_mode$/, 'vip'],
  [/\.order$/, 'stop-first'],
  [/\.failure_action$/, 'pause'],
  [/\.condition$/, 'any'],
  [/\.(?:external|attachable)$/, 'true'],
  [/\.(?:internal|read_only|privileged|tty|stdin_open|disable|nocopy|init)$/, 'false'],
  [/^networks\..*\.driver$/, 'overlay'],
  [/^volumes\..*\.driver$/, 'local'],
  [/\.logging\.driver$/, 'json-file'],
  [/^version$/, '3.9'],
];

/** For a variable in a reference to a network, secret, config or volume: a value that makes the reference valid. */
function definedName(
  uses: readonly Use[],
  contents: readonly Mapping[],
  others: readonly UnsetVariable[],
): string | undefined {
  const candidates = uses.flatMap(({ path: [top, , section = '', key = 'source'], before, after }) => {
    if (top !== 'services' || key !== 'source' || !/^(?:networks|secrets|configs|volumes)$/.test(section))
      return [];
    const end = section === 'volumes' ? after.replace(/:.*/, '') : after;
    // On its own, the source of a mount is more often a path.
    if (section === 'volumes' && before + end === '') return [];
    const names = [...namesIn(contents, section), ...(section === 'networks' ? ['default'] : [])];
    return names
      .filter((name) => name.startsWith(before) && name.endsWith(end) && name.length >= (before + end).length)
      .map((name) => name.slice(before.length, name.length - end.length));
  });
  return candidates.find((value) => others.every(({ standIn }) => standIn !== value)) ?? candidates[0];
}

export function wordOf(name: string, { stack, ownVariables = [] }: StackPlace = {}): string {
  const text = ownVariables.includes(name) ? `${stack}_${name}` : name;
  return text.toLowerCase().replace(/_+/g, '-').replace(/^-|-$/g, '') || 'unset';
}

/** A stand-in for a variable in a volume's `driver_opts`. It must fit the volume's type, or the mount would fail. */
function mountOption(word: string, uses: readonly Use[], contents: readonly Mapping[]): string | undefined {
  const use = uses.find(({ path }) => path[0] === 'volumes' && path[2] === 'driver_opts');
  if (use === undefined) return undefined;
  const { path, before, after } = use;
  const type = contents
    .map((content) => path.slice(0, 3).reduce((parent, key) => mappingAt(parent, key) ?? new Map(), content))
    .map((options) => stringAt(options, 'type'))
    .findLast((each) => each !== '');
  const isWholeOption = /(?:^|,)$/.test(before) && /^(?:,|$)/.test(after);
  if (path[3] === 'type') return 'nfs';
  if (path[3] === 'device' && before === '') return type === 'cifs' ? `//${word}` : undefined;
  if (path[3] !== 'o' || !isWholeOption || /addr=|bind/.test(before + after)) return undefined;
  return /^(?:none|bind)$/.test(type ?? '') ? 'bind' : `addr=${word}`;
}

function standInFor(name: string, uses: readonly Use[], freePort: () => string, place: StackPlace): string {
  const word = wordOf(name, place);
  for (const use of uses) {
    const value = typedStandIn(name, word, use, freePort);
    if (value !== undefined) return value;
  }
  return word;
}

/** @returns undefined where any word is valid */
function typedStandIn(name: string, word: string, use: Use, freePort: () => string): string | undefined {
  const { before, after } = use;
  const path = use.path.join('.');
  const withUnit = (amount: string, unit: string): string => (after === '' ? amount + unit : amount);
  const typed = typedFields.find(([pattern]) => pattern.test(path));
  if (typed !== undefined) return typed[1];
  if (/^traefik\.(?:enable|.*\.tls)=$/.test(settingBefore(use))) return 'true';
  // Without a name, a router has the default entry points.
  if (/^traefik\..*\.entrypoints=$/i.test(settingBefore(use)) && after === '') return '';
  if (/\.ports(?:\.published|\.target)?$|\.expose$/.test(path))
    return /IP|ADDR|HOST|BIND/i.test(name) && !/PORT/i.test(name) ? '0.0.0.0' : freePort();
  if (path.endsWith('.limits.memory')) return withUnit('8192', 'M');
  if (/\.(?:memory|size|shm_size)$/.test(path)) return withUnit('128', 'M');
  if (/\.(?:delay|monitor|window|interval|timeout|start_period|start_interval|stop_grace_period)$/.test(path))
    return withUnit('10', 's');
  if (/\.subnet$/.test(path)) return `10.200.${Number(freePort()) % 256}.0${after === '' ? '/24' : ''}`;
  if (/\.image$/.test(path) && before.endsWith(':') && after.startsWith('/')) return freePort();
  if (/\.constraints$/.test(path)) {
    if (before === '' && after === '') return `node.labels.${word} == true`;
    if (before.includes('node.role')) return 'manager';
    if (before.includes('node.platform')) return before.includes('.os') ? 'linux' : 'x86_64';
  }
  // In `${PREFIX}data:/data`, the empty string that docker substitutes leaves the name of a volume.
  if (/\.volumes(?:\.source)?$/.test(path) && before === '' && /^\w/.test(after)) return '';
  if (/\.volumes(?:\.source|\.target)?$|\.device$/.test(path) && /(?:^|:)$/.test(before)) return `/${word}`;
  return undefined;
}
