// The commands that are sweeps, run in this process on a script.

import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import type { RunFlags } from '../../../src/apps/cli/run/flags.ts';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { type ToleranceFlags, toleranceCommand } from '../../../src/apps/cli/tolerance.ts';
import { captured } from '../../apps/cli/captured.ts';
import { type ReportStep, withSteps } from '../../support/report-steps.ts';
import { temporaryFolder } from '../tolerance/files.ts';

/** @param kept the costly steps of a report that the tests are about */
export function commandsOnScripts(...kept: readonly ReportStep[]) {
  const steps = withSteps(...kept);
  const { write } = temporaryFolder();
  const printed = async (command: () => Promise<number>) => {
    const { code, out, err } = await captured(command);
    return { code, out, text: out + err };
  };
  return {
    write,
    run: (lines: readonly string[], flags: RunFlags = {}) =>
      printed(() => runCommand(write('a.sh', ...lines), { ...steps, ...flags })),
    campaign: (lines: readonly string[], flags: Partial<CampaignFlags> = {}) =>
      printed(() =>
        campaignCommand(write('a.sh', ...lines), {
          seeds: ['1', '2', '3'],
          processes: 1,
          verbose: true,
          ...steps,
          ...flags,
        }),
      ),
    search: (lines: readonly string[], flags: ToleranceFlags = {}) =>
      printed(() =>
        toleranceCommand([write('a.sh', ...lines)], {
          seeds: [1],
          upTo: 1,
          processes: 1,
          verbose: true,
          ...steps,
          ...flags,
        }),
      ),
  };
}
