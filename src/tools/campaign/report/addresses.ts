// Builds the table in a campaign's report that shows how each address (URL or published port) fared under faults.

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
        // An incomplete campaign cannot show that an address stays up, or keeps its data.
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
 * Names the machine whose loss caused an outage. A run has several faults, so that machine is known only if the tasks
 * wait for exactly one machine. Otherwise it returns `some faults`.
 */
function lostMachine([machine, ...others]: readonly string[] = []): string {
  return machine !== undefined && others.length === 0 ? machine : 'some faults';
}
