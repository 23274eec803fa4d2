// Checks what a script adds to a running swarm: new machines, and network faults between many machines.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { text } from '../base/validate.ts';

/** @throws ScenarioFailure if the name is invalid or taken, or if there are too many machines */
export function checkNewMachine({ world, machines }: Swarm, name: string): void {
  text('the name of a machine', name);
  if (!/^[a-z][a-z0-9-]*$/.test(name)) {
    throw failureWith(
      { kind: 'invalid value', value: name, expected: { example: 'worker9' } },
      `a machine's name is lower-case letters, digits and dashes, not ${JSON.stringify(name)}`,
    );
  }
  if (world.hostNames().includes(name))
    throw failureWith({ kind: 'name taken', name }, `there is a machine ${name} already`);
  if (machines.length >= sizeLimits.machines) {
    throw new ScenarioFailure(
      `swarmlab simulates at most ${sizeLimits.machines} machines, so ${name} cannot be added: reuse a machine that has left the swarm`,
    );
  }
}

/**
 * Limits the number of links that one fault changes, because each changed link takes memory.
 * @throws ScenarioFailure if there are too many
 */
export function checkFaultSize(fault: Fault): void {
  const links = linksOf(fault);
  if (links <= sizeLimits.linksPerFault) return;
  throw new ScenarioFailure(
    `swarmlab changes at most ${sizeLimits.linksPerFault} links in one fault, and this one has ${links}: make one group smaller`,
  );
}

function linksOf(fault: Fault): number {
  if (fault.kind === 'cut') return fault.from.length * fault.to.length;
  // The lab always changes both directions.
  if (fault.kind === 'link' || fault.kind === 'mend') return 2 * fault.from.length * fault.to.length;
  if (fault.kind !== 'partition') return 0;
  const all = fault.groups.reduce((sum, { length }) => sum + length, 0);
  return fault.groups.reduce((sum, { length }) => sum + length * (all - length), 0);
}
