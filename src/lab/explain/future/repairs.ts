// Remedies that undo the injected faults which are still active.

import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../../simulation/faults/records.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import { groupsOf } from '../../base/groups.ts';
import { msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { currentOutage } from '../origins/availability.ts';
import { faultsInForce } from '../origins/faults-in-force.ts';
import { faultSummary } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';
import { leaderOf } from '../record.ts';
import { isReady, openPort, repair, restoreHosts } from './steps.ts';
import { type RemedyStep, type RemedySteps, testedRemedy } from './trial.ts';

/** How many of the latest faults are undone one at a time. Each costs a run in a copy of the world. */
const maxSingleRepairs = 4;

/** The remedies that undo one of the latest faults, followed by the remedy that undoes all faults. */
export function faultRepairs(record: RunRecord): readonly RemedySteps[] {
  const repairs = faultsInForce(record).flatMap(({ body }) =>
    isFault(body) ? [repairOf(record, body)].filter((steps) => steps.length > 0) : [],
  );
  const distinct = groupsOf(repairs, (steps) => steps.map(({ text }) => text)).map(([first]) => first);
  return [...distinct.slice(-maxSingleRepairs), distinct.flat()];
}

/**
 * The remedy to restore a machine, if a trial shows that it works.
 * @param serviceId the service that needs the machine. If it needs other lost machines too, they are included.
 */
export function restoreRemedy(
  record: RunRecord,
  host: string,
  serviceId?: string,
): readonly PrintedStep[] | undefined {
  const restore = restoreHosts(record, [host]);
  const tasks = record.state()?.tasksOfService(serviceId ?? '') ?? [];
  const hosts = record.world
    .hostNames()
    .filter((name) => name === host || tasks.some(({ nodeId }) => record.nodeName(nodeId) === name));
  const all = serviceId === undefined ? undefined : restoreHosts(record, hosts);
  if (restore.length === 0) return undefined;
  return testedRemedy(record, [restore, all], { serviceId, isMet: hasReconnected(record, host) });
}

/** Returns a test of whether the leader has heard from the machine again in a copy of the world. */
function hasReconnected(record: RunRecord, host: string): (world: SwarmWorld) => boolean {
  // Each heartbeat starts a new grace period, so the node's timer changes.
  const graceTimerIn = (world: SwarmWorld) => {
    const [, manager] = leaderOf(world) ?? [];
    const known = manager?.leadership?.reactors?.dispatcher.nodes.get(record.nodeId(host) ?? '');
    return known?.session && `${manager?.leadership?.term}/${known.timer}`;
  };
  const before = graceTimerIn(record.world);
  return (world) => (graceTimerIn(world) ?? before) !== before;
}

/** The remedy that lets the managers reach the machine of a task that they have given up. */
export function reconnectRemedy(
  record: RunRecord,
  { nodeId, serviceId }: Task,
): readonly PrintedStep[] | undefined {
  const host = record.nodeName(nodeId);
  return currentOutage(record, host)
    ? restoreRemedy(record, host, serviceId)
    : testedRemedy(record, faultRepairs(record), { serviceId, isMet: (world) => isReady(world, nodeId) });
}

/** Undefined unless the registry is down. */
export function registryRepair({ world, registryOutages }: RunRecord): RemedyStep | undefined {
  const config = registryOutages.size > 0 ? world.configOf(registryHost) : undefined;
  if (config?.role !== 'registry' || !config.state.down) return undefined;
  const up = { ...config, state: { ...config.state, down: false } };
  return {
    text: msg('restoreRegistry'),
    inputs: [{ kind: 'fault', fault: { kind: 'configure', host: registryHost, config: up } }],
  };
}

function repairOf(record: RunRecord, fault: Fault): readonly RemedyStep[] {
  if (fault.kind === 'crash' || fault.kind === 'stop' || fault.kind === 'pause')
    return restoreHosts(record, [fault.host]);
  const [, undo] = recordOf(fault).repair?.(fault) ?? [];
  if (fault.kind === 'firewall') return [openPort(record, fault.host)];
  if (undo?.kind === 'open') return [openPort(record, undo.host, undo.port)];
  if (undo === undefined) return [];
  if (undo.kind === 'heal') return [repair(msg('repairNetwork'), [undo])];
  if (undo.kind === 'address')
    return [repair(msg('restoreAddress', undo.host, record.world.addresses.first(undo.host)), [undo])];
  // Undo both directions of a link fault. A command changes both, but `faultsInForce` lists only the first.
  const reverse = undo.kind === 'link' ? [{ ...undo, from: undo.to, to: undo.from }] : [];
  return [repair(msg('undoFault', faultSummary(fault)), [undo, ...reverse])];
}
