// The `swarmlab run` command line that repeats a run.

import { quoted } from '../base/shell-words.ts';

/** The values of the flags, as they are typed. */
export interface ReplayFlags {
  readonly seed: string;
  readonly cluster?: string | undefined;
  readonly property?: readonly string[];
  readonly faults?: string;
  readonly invariants?: boolean;
}

export function runCommandLine(
  file: string,
  { seed, cluster, property = [], faults, invariants }: ReplayFlags,
): string {
  return [
    ...['swarmlab', 'run', file, '--seed', seed],
    ...(cluster === undefined ? [] : ['--cluster', cluster]),
    ...property.flatMap((text) => ['--property', text]),
    ...(faults === undefined ? [] : ['--faults', faults]),
    ...(invariants === true ? ['--invariants'] : []),
  ]
    .map(quoted)
    .join(' ');
}
