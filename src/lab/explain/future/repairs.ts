// Suggests undoing the faults that are in force.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import { isFault, recordOf } from '../../../simulation/faults/records.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { groupsOf } from '../../base/groups.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Fix } from '../draft.ts';
import { currentOutage } from '../origins/availability.ts';
import { faultsInForce } from '../origins/faults-in-force.ts';
import { faultSummary } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';
import { isReady, restoreAdvice, restoreHosts } from './advice.ts';
import { type Advice, type Candidate, verifiedAdvice } from './trial.ts';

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

/** The advice that lets the managers reach the machine of a task that they have given up. */
export function reconnectAdvice(record: RunRecord, { nodeId, serviceId }: Task): readonly Fix[] | undefined {
  const host = record.nodeName(nodeId);
  return currentOutage(record, host)
    ? restoreAdvice(record, host, serviceId)
    : verifiedAdvice(record, faultRepairs(record), { serviceId, isMet: (world) => isReady(world, nodeId) });
}

/** Undefined unless the registry is down. */
export function registryRepair({ world, registryOutages }: RunRecord): Advice | undefined {
  const config = registryOutages.size > 0 ? world.configOf(registryHost) : undefined;
  if (config?.role !== 'registry' || !config.state.down) return undefined;
  const up = { ...config, state: { ...config.state, down: false } };
  return {
    fix: { text: msg('restoreRegistry'), command: 'lab registry up' },
    inputs: [{ kind: 'fault', fault: { kind: 'configure', host: registryHost, config: up } }],
  };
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
