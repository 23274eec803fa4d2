// Combines the flags `--strict` and `--fail-on caveat` with the caveats that `swarmlab.yml` accepts. A caveat says
// what limits a verdict, such as a guess or a feature that is not simulated.

import { printError } from '../../tools/io/output.ts';
import type { StackOptions } from '../../tools/project/load/files.ts';
import { notableCaveats } from '../../tools/sweep/caveat-text.ts';
import type { Caveat } from '../../tools/sweep/caveats.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import type { Shard } from '../../tools/sweep/shard.ts';

interface Flags extends CaveatOptions, Pick<StackOptions, 'project' | 'swarm'> {
  readonly shard?: Shard | undefined;
}

/** @throws ScenarioFailure if the verdict depends on a `swarmlab.yml` that has a mistake */
export async function caveatOptionsOf(file: string | undefined, flags: Flags): Promise<CaveatOptions> {
  const { strict, project, swarm, shard } = flags;
  const isPart = shard !== undefined && shard.of > 1;
  if (isPart && flags.failOn !== undefined)
    printError('warning: a shard does not know all caveats: give --fail-on to `merge`');
  const failOn = isPart ? undefined : flags.failOn;
  // Import on demand, so that a scenario without caveats does not load the YAML parser, which is slow to load.
  const { acceptedCaveats } = await import('../../tools/project/load/accepted-caveats.ts');
  return { strict, failOn, accept: acceptedCaveats(project ?? file ?? swarm, failOn !== undefined) };
}

/** The caveats that a command lists and counts: the notable ones, or all with `--verbose` or `--fail-on caveat`. */
export function shownCaveats(
  caveats: readonly Caveat[],
  { verbose, failOn }: Pick<CaveatOptions, 'failOn'> & { readonly verbose?: boolean | undefined },
): readonly Caveat[] {
  return verbose || failOn !== undefined ? caveats : notableCaveats(caveats);
}
