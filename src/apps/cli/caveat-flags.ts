// `--strict` and `--fail-on caveat`, with the entries of the `swarmlab.yml` that belongs to a command's file.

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
  // A scenario that has no caveat runs without the parser of YAML, which is slow to load.
  const { acceptedCaveats } = await import('../../tools/project/load/accepted-caveats.ts');
  return { strict, failOn, accept: acceptedCaveats(project ?? file ?? swarm, failOn !== undefined) };
}

/** The caveats that a command lists and counts. With `--fail-on caveat`, the user must read them all. */
export function shownCaveats(
  caveats: readonly Caveat[],
  { verbose, failOn }: Pick<CaveatOptions, 'failOn'> & { readonly verbose?: boolean | undefined },
): readonly Caveat[] {
  return verbose || failOn !== undefined ? caveats : notableCaveats(caveats);
}
