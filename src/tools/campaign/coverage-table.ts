// Which kinds of fault have hit which machines in a campaign.

import type { ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { type FaultKind, faultKindRecords, usualName } from '../../simulation/faults/kinds.ts';
import type { Inventory } from './gaps.ts';

/** Part of the JSON summary. */
export interface CoverageTable {
  /** `long loss`, which is a crash that outlasts every limit, and then the kinds that hit machines. */
  readonly columns: readonly string[];
  /** A machine, or in a larger swarm a class of machines, with its number of faults for each column. */
  readonly rows: readonly { readonly machines: readonly string[]; readonly faults: readonly number[] }[];
}

/** A swarm with more machines gets one row for each class of interchangeable machines. */
const maxMachineRows = 12;

/**
 * @param kinds the kinds of fault that the campaign injected or was asked to inject
 * @param isLongLoss whether a fault counts in the first column
 */
export function coverageTable(
  { machines, classes }: Inventory,
  kinds: readonly FaultKind[],
  faults: readonly ScheduledFault[],
  isLongLoss: (fault: ScheduledFault) => boolean,
): CoverageTable {
  const shown = kinds.filter((kind) => faultKindRecords[kind].targets !== 'registry');
  const columns = [
    faults.filter(isLongLoss),
    ...shown.map((kind) => faults.filter((each) => each.kind === kind)),
  ];
  const groups = (machines.length > maxMachineRows && classes) || machines.map((name) => [name]);
  return {
    columns: ['long loss', ...shown.map(usualName)],
    rows: groups.map((members) => {
      const own = new Set(members);
      const hits = ({ targets }: ScheduledFault): boolean => targets.some((name) => own.has(name));
      return { machines: members, faults: columns.map((column) => column.filter(hits).length) };
    }),
  };
}
