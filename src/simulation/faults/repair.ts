// Clears all injected faults: machines, network, clocks, disks, firewalls and the registry. Changes made with
// docker commands, such as a drain, stay.

import type { Swarm } from '../cluster/swarm.ts';
import type { SwarmWorld } from '../cluster/types.ts';
import type { Fault } from '../sim/fault.ts';
import { isFault, recordOf } from './records.ts';

export function clearFaults(swarm: Swarm): void {
  for (const repair of dueRepairs(swarm.world, swarm.machines)) swarm.fault(repair);
  if (swarm.isRegistryDown) swarm.setRegistryDown(false);
}

/**
 * Repairs some machines. A machine that is off or frozen is only started or resumed. A running machine has all its
 * faults cleared, and its links to all other machines restored.
 */
export function bringBack(swarm: Swarm, hosts: readonly string[]): void {
  const { world } = swarm;
  const running = hosts.filter((host) => world.isUp(host) && !world.isPaused(host));
  for (const repair of dueRepairs(swarm.world, swarm.machines)) {
    const sides = repair.kind === 'link' ? [repair.from, repair.to] : 'host' in repair ? [[repair.host]] : [];
    const repaired = repair.kind === 'restart' || repair.kind === 'resume' ? hosts : running;
    if (sides.some((side) => side.every((host) => repaired.includes(host)))) swarm.fault(repair);
  }
  for (const host of running) {
    const others = world.hostNames().filter((other) => world.isCut(host, other) || world.isCut(other, host));
    if (others.length === 0) continue;
    swarm.fault({ kind: 'mend', from: [host], to: others });
    swarm.fault({ kind: 'mend', from: others, to: [host] });
  }
}

/** Whether a fault is still in force. It checks links in the world, as they may have been restored one by one. */
export function hasFaults(swarm: Swarm): boolean {
  const { world, isRegistryDown } = swarm;
  const isNeeded = (repair: Fault): boolean => {
    if (repair.kind === 'heal') return world.hasCutLink();
    return repair.kind !== 'link' || recordOf(repair).setting?.disturbs(repair, world) === true;
  };
  return isRegistryDown || [...dueRepairs(swarm.world, swarm.machines)].some(isNeeded);
}

/**
 * Yields the repairs for the faults in the journal. It is lazy, because one repair can make another unnecessary.
 * @param machines machines to start even if no fault has turned them off
 */
export function* dueRepairs(world: SwarmWorld, machines: Swarm['machines'] = []): Generator<Fault> {
  const repairs = new Map<string, Fault | undefined>();
  for (const { input } of world.journal) {
    if (input.kind !== 'fault' || !isFault(input.fault)) continue;
    const repair = recordOf(input.fault).repair?.(input.fault);
    if (repair !== undefined) repairs.set(...repair);
  }
  for (const fault of repairs.values()) {
    if (fault === undefined) continue;
    if (fault.kind === 'restart' && world.isUp(fault.host)) continue;
    if (fault.kind === 'resume' && !world.isPaused(fault.host)) continue;
    if (fault.kind === 'delete-device' && !world.hostOf(fault.host).devices?.has(fault.device)) continue;
    yield fault;
  }
  for (const { name: host } of machines) if (!world.isUp(host)) yield { kind: 'restart', host };
}
