// The services whose running replicas a docker command prints. The managers' count can be out of date.

import type { Swarm } from '../../simulation/cluster/swarm.ts';

/** A filter other than `name` counts as leaving out every service. */
export function servicesWithListedReplicas(
  [group, command, ...options]: readonly string[],
  swarm: Swarm,
): readonly string[] {
  if (group !== 'service' || (command !== 'ls' && command !== 'list') || !printsReplicas(options)) return [];
  const filters = valuesOf(options, '--filter', '-f');
  if (!filters.every((filter) => filter.startsWith('name='))) return [];
  const names = (swarm.state()?.list('service') ?? []).map(({ spec }) => spec.name);
  if (filters.length === 0) return names;
  return names.filter((name) => filters.some((filter) => `name=${name}`.startsWith(filter)));
}

function printsReplicas(options: readonly string[]): boolean {
  if (options.includes('-q') || options.includes('--quiet')) return false;
  return valuesOf(options, '--format').every((format) =>
    /\.Replicas|^json$|json \.\s*}}|^table$/.test(format),
  );
}

/** Those of `--flag VALUE` and `--flag=VALUE`. */
function valuesOf(options: readonly string[], ...flags: readonly string[]): readonly string[] {
  return options.flatMap((option, i) => {
    if (flags.includes(option)) return options[i + 1] ?? [];
    return flags.filter((flag) => option.startsWith(`${flag}=`)).map((flag) => option.slice(flag.length + 1));
  });
}
