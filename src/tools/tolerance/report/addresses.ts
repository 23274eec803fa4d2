// The table of addresses of a tolerance search. It shows what the failure of any one machine does.

import { second } from '../../../simulation/model/duration.ts';
import { oneMachineLost } from '../../project/routes/answers.ts';
import { type PropertyOutages, sweepAddresses } from '../../report/address-answers.ts';
import type { AddressTable } from '../../report/report.ts';
import type { FileTolerance } from '../result.ts';
import { unitOf } from '../text.ts';

export function toleranceAddresses({ search, properties }: FileTolerance): AddressTable | undefined {
  const outages = properties.map(({ property, counterexamples, sets, tolerates }): PropertyOutages => {
    const broken = counterexamples.filter(({ set, verdict }) => set.length <= 1 && verdict === 'violated');
    const survived = tolerates < 1 ? [] : sets.filter(({ set }) => set.length === 1);
    return {
      property,
      episodes: [
        ...broken.map(({ set: [machine], hop }) => ({
          isDown: true,
          seconds: 0,
          hop,
          machine,
          isFaultless: !machine,
        })),
        ...survived.map(({ recoveries }) => ({
          isDown: false,
          seconds: Math.max(0, ...recoveries) / second,
        })),
      ],
      losesData: counterexamples.some(({ causeKind }) => causeKind === 'data lost'),
    };
  });
  const isLoss = search.fault === 'crash' && search.by === undefined;
  return sweepAddresses(
    search.addresses,
    outages,
    isLoss ? oneMachineLost : `any 1 ${unitOf(search)}: ${search.fault}`,
  );
}
