// The table of addresses of a campaign.

import { second } from '../../../simulation/model/duration.ts';
import { type PropertyOutages, sweepAddresses } from '../../report/address-answers.ts';
import type { AddressTable } from '../../report/report.ts';
import { violationsOf } from '../outcome.ts';
import type { CampaignSummary } from '../summary.ts';

export function campaignAddresses({
  run,
  properties,
  failed,
  isComplete,
}: CampaignSummary): AddressTable | undefined {
  const violations = failed.flatMap(violationsOf);
  const outages = properties.map(({ property, held, notJudged, exposed, recovery }): PropertyOutages => {
    const own = violations.filter((each) => each.property === property);
    return {
      property,
      episodes: [
        ...own.map(({ hop, waitsFor }) => ({
          isDown: true,
          seconds: 0,
          hop,
          machine: lostMachine(waitsFor),
        })),
        // A part of the runs does not show that an address stays up, or keeps its data.
        ...(isComplete && held > 0 && exposed !== 0
          ? [{ isDown: false, seconds: (recovery?.longest ?? 0) / second }]
          : []),
      ],
      wasCutShort: notJudged > 0,
      losesData: own.some(({ causeKind }) => causeKind === 'data lost'),
    };
  });
  return sweepAddresses(run?.addresses, outages, 'under random faults');
}

/**
 * A run has several faults, so the machine that mattered is known only if a task waits for exactly one
 * machine.
 */
function lostMachine([machine, ...others]: readonly string[] = []): string {
  return machine !== undefined && others.length === 0 ? machine : 'some faults';
}
