// The services whose running replicas or task states a docker command prints. The managers' count can be out of date.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { stackOf } from '../observe/view-model/service-view.ts';

/** A filter other than `name` counts as leaving out every service. */
export function servicesWithListedReplicas(
  [group, command, ...options]: readonly string[],
  swarm: Swarm,
): readonly string[] {
  const isOfStack = group === 'stack' && command === 'services';
  const isOfAll = group === 'service' && (command === 'ls' || command === 'list');
  if (!(isOfStack || isOfAll) || !printsReplicas(options)) return [];
  const filters = valuesOf(options, '--filter', '-f');
  if (!filters.every((filter) => filter.startsWith('name='))) return [];
  const names = servicesWhere(swarm, (spec) => isOfAll || options.includes(stackOf(spec) ?? ''));
  if (filters.length === 0) return names;
  return names.filter((name) => filters.some((filter) => `name=${name}`.startsWith(filter)));
}

interface ListedStates {
  readonly services: readonly string[];
  /** It leaves out the tasks that Swarm has given up. */
  readonly isFiltered: boolean;
  /** It leaves them out, or tells them from the others. */
  readonly hasDesiredState: boolean;
}

/** For `service ps` and `stack ps`. */
export function listedStates([group, command, ...options]: readonly string[], swarm: Swarm): ListedStates {
  const formats = valuesOf(options, '--format');
  const filters = valuesOf(options, '--filter', '-f');
  const isQuiet = options.includes('-q') || options.includes('--quiet');
  const prints = (field: string): boolean =>
    formats.every((format) => format.includes(field) || isWhole(format));
  const isListed = (spec: ServiceSpec): boolean =>
    (group === 'service' && options.includes(spec.name)) ||
    (group === 'stack' && options.includes(stackOf(spec) ?? ''));
  const showsRunning = filters.every((filter) => filter === 'desired-state=running');
  return {
    services:
      command === 'ps' && !isQuiet && prints('.CurrentState') && showsRunning
        ? servicesWhere(swarm, isListed)
        : [],
    isFiltered: filters.length > 0,
    hasDesiredState: filters.length > 0 || prints('.DesiredState'),
  };
}

function servicesWhere(swarm: Swarm, test: (spec: ServiceSpec) => boolean): readonly string[] {
  return (swarm.state()?.list('service') ?? []).flatMap(({ spec }) => (test(spec) ? spec.name : []));
}

/** Whether a format prints all fields. */
function isWhole(format: string): boolean {
  return /^json$|json \.\s*}}|^table$/.test(format);
}

function printsReplicas(options: readonly string[]): boolean {
  if (options.includes('-q') || options.includes('--quiet')) return false;
  return valuesOf(options, '--format').every((format) => format.includes('.Replicas') || isWhole(format));
}

/** Those of `--flag VALUE` and `--flag=VALUE`. */
function valuesOf(options: readonly string[], ...flags: readonly string[]): readonly string[] {
  return options.flatMap((option, i) => {
    if (flags.includes(option)) return options[i + 1] ?? [];
    return flags.filter((flag) => option.startsWith(`${flag}=`)).map((flag) => option.slice(flag.length + 1));
  });
}
