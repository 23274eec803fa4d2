import { campaignStrategy, runnerOf } from '../../../src/tools/campaign/strategy.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { excusesOwnMachine, type FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { planCases } from '../../../src/tools/search/plan.ts';
import { CaseSearch } from '../../../src/tools/search/search.ts';
import { Sweep } from '../../../src/tools/sweep/sweep.ts';

/** The first run of a campaign with these seeds that violates the property; undefined if none does. */
export async function firstViolation(
  text: string,
  property: string,
  { first, count }: { readonly first: number; readonly count: number },
  faults: FaultOptions = {},
): Promise<number | undefined> {
  const workload = scriptWorkload({ file: 'system.sh', text }, () => {});
  const subject = { workload, properties: [property], excuses: excusesOwnMachine(faults) };
  const seeds = Array.from({ length: count }, (_, i) => String(first + i));
  const search = new CaseSearch(await planCases(subject, seeds, faults));
  const sweep = new Sweep(campaignStrategy(runnerOf(subject, faults), search, () => seeds));
  for await (const _ of sweep.steps()) {
    const { properties = [] } = sweep.outcomes.at(-1) ?? {};
    if (properties.some((each) => each.property === property && each.verdict === 'violated'))
      return sweep.outcomes.length;
  }
  return undefined;
}
