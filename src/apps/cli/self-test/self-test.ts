// `swarmlab self-test`: tests swarmlab itself, on one generated swarm for each seed.

import { UsageError } from '../../../lab/base/failure.ts';
import { release } from '../../../lab/base/release.ts';
import { hashOf } from '../../../tools/campaign/setup.ts';
import { WorkloadFiles } from '../../../tools/run/workload-files.ts';
import { coveragePoints } from '../../../tools/self-test/coverage.ts';
import { selfTestFacts } from '../../../tools/self-test/facts.ts';
import { runSelfTest } from '../../../tools/self-test/strategy.ts';
import { type CampaignFlags, campaignOptionsOf } from '../campaign/flags.ts';
import { printReport } from '../campaign/report.ts';
import { runSeeds } from '../campaign/seeds.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { withHtmlFile } from '../html-file.ts';
import { withJunit } from '../junit-file.ts';
import { planReplayer } from './plan-replayer.ts';

/** @returns the exit code */
export function selfTestCommand(flags: CampaignFlags): Promise<number> {
  return withHtmlFile(flags, ['self-test'], (html) =>
    withJunit(flags.junit, async (junitFile) => {
      const spec = campaignOptionsOf(flags);
      const { properties, invariants, faults } = spec;
      if (Object.keys(faults).length > 0 || flags.regressions !== undefined)
        throw new UsageError(
          'generated swarms bring their own faults: give a file, or remove the fault options',
        );
      const caveatOptions = await caveatOptionsOf(undefined, flags);
      const test = { properties, invariants };
      const result = await runSeeds(
        {
          spec,
          files: new WorkloadFiles({ listings: [], texts: [] }),
          runner: (seed) => runSelfTest(seed, properties),
          record: { campaign: hashOf([release, spec]), test },
          coveragePoints: coveragePoints.length,
        },
        flags,
      );
      return await printReport(result, {
        ...flags,
        ...caveatOptions,
        html,
        junitFile,
        replayer: planReplayer(test),
        // A failure is a bug in swarmlab, and a bug report needs every detail.
        verbose: true,
        facts: selfTestFacts(result.summary.outcomes),
      });
    }),
  );
}
