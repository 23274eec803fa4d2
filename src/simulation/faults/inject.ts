// Injects and repairs single faults of the kinds in kinds.ts. These functions take no virtual time. They must be called
// between two events, and accept machines in any state.

import { defaultOverlayPort, overlayPortOf } from '../cluster/ports.ts';
import { registryHost } from '../cluster/shape.ts';
import type { Swarm } from '../cluster/swarm.ts';
import { lastIndex } from '../raft/index.ts';
import type { Fault } from '../sim/fault.ts';
import { taskOn } from './actions.ts';
import { type FaultKind, type FaultStep, faultKindRecords, type Scope } from './kinds.ts';
import { recordOf } from './records.ts';

export interface TargetedFault {
  readonly kind: FaultKind;
  /** Machine names, or the registry's. */
  readonly targets: readonly string[];
  /** Only for `kill`: the service whose container is killed on each target. Default: the first running task's. */
  readonly service?: string;
  /** Only for `closed-port`: the swarm's data path port, if it is not the default. `injectFault` sets it. */
  readonly port?: string;
}

/** Whether a fault stays in effect until it is repaired. */
export function lasts(kind: FaultKind): boolean {
  return faultKindRecords[kind].repair !== undefined;
}

/** Whether commands that run on a fault's targets cannot reach the swarm while the fault is in effect. */
export function disconnects(kind: FaultKind): boolean {
  const { impact } = faultKindRecords[kind];
  return impact === 'stop' || impact === 'disconnection';
}

/** The command line that injects a fault into a swarm with these machines. */
export function injectionLine(fault: TargetedFault, machines: readonly string[]): string {
  return faultKindRecords[fault.kind].injection.line(scopeOf(fault, machines));
}

/**
 * The command line that repairs only this fault; undefined if its kind needs no repair.
 * @param active the other faults that are in effect
 * @param kept changes to network links that are applied again after the repair, so that it does not undo them
 */
export function repairLine(
  fault: TargetedFault,
  machines: readonly string[],
  active: readonly TargetedFault[] = [],
  kept: readonly Fault[] = [],
): string | undefined {
  const line = faultKindRecords[fault.kind].repair?.line(scopeOf(fault, machines));
  return (
    line &&
    [
      line,
      ...kept.flatMap((each) => recordOf(each).line?.(each, String) ?? []),
      ...overlapping(fault, active).map((other) => injectionLine(other, machines)),
    ].join('; ')
  );
}

/**
 * Injects a fault into those of its targets that it would change. For example, a crash skips a machine that is
 * off, a drain needs a leader, and a torn write needs a write in flight.
 * @returns the fault with the targets that it has hit, to be repaired later; undefined if it has hit none
 */
export function injectFault(swarm: Swarm, fault: TargetedFault): TargetedFault | undefined {
  const { kind } = fault;
  const { injection, targets: sort } = faultKindRecords[kind];
  const [service] = (sort === 'container' ? fault.targets : []).flatMap(
    (machine) => taskOn(swarm, machine, fault.service)?.serviceAnnotations.name ?? [],
  );
  const port = kind === 'closed-port' ? customOverlayPort(swarm) : undefined;
  const named = { ...(service && { service: fault.service ?? service }), ...(port && { port }) };
  const targets = perform(swarm, injection, { ...fault, ...named });
  return targets.length === 0 ? undefined : { kind, targets, ...named };
}

/** Whether a fault would apply to a machine now, if the machine were among its targets. */
export function canHit(swarm: Swarm, { kind, service }: TargetedFault, machine: string): boolean {
  const { injection, targets: sort } = faultKindRecords[kind];
  if (sort === 'container') return taskOn(swarm, machine, service) !== undefined;
  const port = kind === 'closed-port' ? customOverlayPort(swarm) : undefined;
  return injection.appliesTo?.(swarm, machine, port) ?? true;
}

/**
 * The swarm's data path port; undefined if it is the default. All machines are searched, because a machine that is off
 * or outside the swarm reports the default port.
 */
function customOverlayPort({ machines, world }: Swarm): string | undefined {
  return machines
    .map(({ name }) => overlayPortOf(world.stateOf(name)))
    .find((port) => port !== defaultOverlayPort);
}

/**
 * Repairs a fault that `injectFault` has returned.
 * @param active the other faults that are in effect, and must stay in effect
 * @param kept changes to network links that are applied again after the repair, so that it does not undo them
 * @returns whether the repair is complete. A drain is repaired by a call to the leader, which may be lost, so the
 * caller must repeat the repair about once a second until it returns true.
 */
export function repairFault(
  swarm: Swarm,
  fault: TargetedFault,
  active: readonly TargetedFault[] = [],
  kept: readonly Fault[] = [],
): boolean {
  const { repair } = faultKindRecords[fault.kind];
  if (repair === undefined) return true;
  const changed = perform(swarm, repair, fault);
  for (const each of kept) swarm.fault(each);
  for (const other of overlapping(fault, active)) injectFault(swarm, other);
  return fault.kind !== 'drain' || (changed.length === 0 && hasIdleLeader(swarm));
}

/**
 * The faults to inject again after the repair of `fault`, which may have restored some of their links. No
 * message can cross a link in between, because no time passes.
 */
function overlapping(fault: TargetedFault, active: readonly TargetedFault[]): readonly TargetedFault[] {
  const { links } = faultKindRecords[fault.kind];
  return active.filter((other) => other !== fault && links && faultKindRecords[other.kind].links === links);
}

function scopeOf(
  { targets, service, port }: TargetedFault,
  machines: readonly string[],
): Omit<Scope, 'hosts'> {
  return { targets, service, port, others: machines.filter((name) => !targets.includes(name)) };
}

/** @returns the targets that the step has changed */
function perform(swarm: Swarm, step: FaultStep, fault: TargetedFault): readonly string[] {
  const machines = swarm.machines.map(({ name }) => name);
  const possible = faultKindRecords[fault.kind].targets === 'registry' ? [registryHost] : machines;
  const targets = fault.targets.filter(
    (name) => possible.includes(name) && (step.appliesTo?.(swarm, name, fault.port) ?? true),
  );
  if (targets.length === 0) return [];
  if (step.effect === undefined) return targets.filter((name) => step.act?.(swarm, name, fault.service));
  const effect = step.effect({ ...scopeOf({ ...fault, targets }, machines), hosts: swarm.world.hostNames() });
  // Skip a network fault that has no machines on one side, as when it targets all machines.
  if (effect.some((each) => 'to' in each && each.to.length === 0)) return [];
  if (effect.some((each) => 'groups' in each && each.groups.some(({ length }) => length === 0))) return [];
  for (const each of effect) swarm.fault(each);
  return targets;
}

/** Whether a leader has applied its whole log, so that no earlier call to it is still to be committed. */
function hasIdleLeader(swarm: Swarm): boolean {
  const leader = swarm.leader();
  if (leader === undefined || swarm.world.isPaused(leader)) return false;
  const manager = swarm.managerOf(leader);
  return manager !== undefined && manager.store.version === lastIndex(manager.raft.log);
}
