// Injects and repairs the faults of a schedule, one by one. Call these functions between two events, whatever
// the state of the machines. They take no virtual time.

import type { Swarm } from '../cluster/swarm.ts';
import type { Availability } from '../model/state.ts';
import { lastIndex } from '../raft/index.ts';
import type { Fault } from '../sim/fault.ts';
import { type FaultKind, type FaultStep, faultKindRecords, type Scope } from './kinds.ts';
import { recordOf } from './records.ts';

export interface TargetedFault {
  readonly kind: FaultKind;
  /** Machine names. */
  readonly targets: readonly string[];
}

/** Such as `crash of worker1, worker2`. */
export function targetedFaultText({ kind, targets }: TargetedFault): string {
  return faultKindRecords[kind].text(targets.join(', '));
}

/** Whether a fault stays in effect until it is repaired. */
export function lasts(kind: FaultKind): boolean {
  return faultKindRecords[kind].repair !== undefined;
}

/** The command line that injects a fault into a swarm with these machines. */
export function injectionLine({ kind, targets }: TargetedFault, machines: readonly string[]): string {
  return faultKindRecords[kind].injection.line(scopeOf(targets, machines));
}

/**
 * The command line that repairs only this fault; undefined if it does not last.
 * @param active the other faults that are in effect
 * @param kept changes to links that the repair must not undo
 */
export function repairLine(
  fault: TargetedFault,
  machines: readonly string[],
  active: readonly TargetedFault[] = [],
  kept: readonly Fault[] = [],
): string | undefined {
  const line = faultKindRecords[fault.kind].repair?.line(scopeOf(fault.targets, machines));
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
export function injectFault(swarm: Swarm, { kind, targets }: TargetedFault): TargetedFault | undefined {
  const hit = perform(swarm, faultKindRecords[kind].injection, targets);
  return hit.length === 0 ? undefined : { kind, targets: hit };
}

/**
 * Repairs a fault that `injectFault` has returned.
 * @param active the other faults that are in effect, and stay so
 * @param kept changes to links that the repair must not undo
 * @returns whether the repair is complete. That of a drain is a call to the leader, which may be lost: repeat
 * it, about once a second, until this is true.
 */
export function repairFault(
  swarm: Swarm,
  fault: TargetedFault,
  active: readonly TargetedFault[] = [],
  kept: readonly Fault[] = [],
): boolean {
  const { repair } = faultKindRecords[fault.kind];
  if (repair === undefined) return true;
  const changed = perform(swarm, repair, fault.targets);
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

function scopeOf(targets: readonly string[], machines: readonly string[]): Omit<Scope, 'hosts'> {
  return { targets, others: machines.filter((name) => !targets.includes(name)) };
}

/** @returns the targets that the step has changed */
function perform(swarm: Swarm, step: FaultStep, wanted: readonly string[]): readonly string[] {
  const machines = swarm.machines.map(({ name }) => name);
  const targets = wanted.filter((name) => machines.includes(name) && (step.appliesTo?.(swarm, name) ?? true));
  if (targets.length === 0) return [];
  const scope = { ...scopeOf(targets, machines), hosts: swarm.world.hostNames() };
  const effect = step.effect(scope);
  if (effect === 'drain') return targets.filter((name) => changeAvailability(swarm, name, 'active', effect));
  if (effect === 'active') return targets.filter((name) => changeAvailability(swarm, name, 'drain', effect));
  // There is no link between all machines and the rest.
  if (effect.some((fault) => 'to' in fault && fault.to.length === 0)) return [];
  if (effect.some((fault) => 'groups' in fault && fault.groups.some(({ length }) => length === 0))) return [];
  for (const fault of effect) swarm.fault(fault);
  return targets;
}

/** Asks the leader to change the availability of a machine's node, if it is `from`. Returns whether it was asked. */
function changeAvailability(swarm: Swarm, machine: string, from: Availability, to: Availability): boolean {
  const leader = swarm.leader();
  if (leader === undefined || swarm.world.isPaused(leader)) return false;
  const node = swarm
    .state()
    ?.list('node')
    .find(({ description, spec }) => description?.hostname === machine && spec.availability === from);
  if (node === undefined) return false;
  const spec = { ...node.spec, availability: to };
  const call = { method: 'node.update', nodeId: node.id, version: node.meta.version, spec } as const;
  swarm.discardAnswer(swarm.sendCommand(leader, { kind: 'node.call', call }));
  swarm.advance(0);
  return true;
}

/** Whether a leader has applied its whole log, so that no earlier call to it is still to be committed. */
function hasIdleLeader(swarm: Swarm): boolean {
  const leader = swarm.leader();
  if (leader === undefined || swarm.world.isPaused(leader)) return false;
  const manager = swarm.managerOf(leader);
  return manager !== undefined && manager.store.version === lastIndex(manager.raft.log);
}
