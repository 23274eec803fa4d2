// Suggests undoing the faults that are in force.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import { isFault, recordOf } from '../../../simulation/faults/records.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { groupsOf } from '../../base/groups.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { faultsInForce } from '../causes/faults-in-force.ts';
import { faultSummary } from '../causes/links.ts';
import type { RunRecord } from '../record.ts';
import { restoreHosts } from './advice.ts';
import type { Advice, Candidate } from './trial.ts';

/** Each single repair costs a trial. */
const maxSingleRepairs = 4;

/** The candidates that undo one of the latest faults, followed by the candidate that undoes all faults. */
export function faultRepairs(record: RunRecord): readonly Candidate[] {
  const repairs = faultsInForce(record).flatMap(({ body }) =>
    isFault(body) ? (repairOf(record, body) ?? []) : [],
  );
  const distinct = groupsOf(repairs, ({ fix }) => fix).map(([first]) => first);
  return [...distinct.slice(-maxSingleRepairs), distinct];
}

function repairOf(record: RunRecord, fault: Fault): Advice | undefined {
  const advice = (text: Message, ...faults: readonly Fault[]): Advice => ({
    fix: { text },
    inputs: faults.map((each) => ({ kind: 'fault', fault: each })),
  });
  if (fault.kind === 'crash' || fault.kind === 'stop' || fault.kind === 'pause')
    return restoreHosts(record, [fault.host]);
  const [, repair] = recordOf(fault).repair?.(fault) ?? [];
  const opening =
    fault.kind === 'firewall' ? ({ kind: 'open', host: fault.host, port: managersPort } as const) : repair;
  if (opening?.kind === 'open') return advice(msg('openPort', opening.port, opening.host), opening);
  if (repair?.kind === 'heal') return advice(msg('repairNetwork'), repair);
  if (repair?.kind === 'address') {
    const command = `lab change-address ${repair.host} ${record.world.addresses.first(repair.host)}`;
    return {
      fix: { text: msg('restoreAddress', repair.host), command },
      inputs: [{ kind: 'fault', fault: repair }],
    };
  }
  const text = msg('undoFault', faultSummary(fault));
  // A command changes a link in both directions, and only the first counts as a fault in force.
  if (repair?.kind === 'link') return advice(text, repair, { ...repair, from: repair.to, to: repair.from });
  return repair && advice(text, repair);
}
