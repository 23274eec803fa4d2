// Helpers for the edge case tests: nodes, roles, and one manager's view of the Raft group.

import { assembleSwarm } from '../../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import type { ManagerState } from '../../../../src/simulation/manager/state.ts';
import type { Node } from '../../../../src/simulation/model/objects.ts';
import type { NodeRole } from '../../../../src/simulation/model/state.ts';
import { assert } from '../../../../src/simulation/sim/assert.ts';
import { Client } from '../client.ts';
import { ordinaryCluster } from '../shape.ts';

/** A swarm without invariant checks, for tests in which an operator splits it into two. */
export function swarmWithoutInvariants(managers: number, workers: number): Swarm {
  const swarm = Swarm.create('edge', ordinaryCluster(managers, workers));
  assembleSwarm(swarm);
  return swarm;
}

/** The manager that runs on a host. */
export function managerAt(swarm: Swarm, host: string): ManagerState {
  const manager = swarm.managerOf(host);
  assert(manager !== undefined, `${host} runs a manager`);
  return manager;
}

/** The hosts of the Raft group as the manager on `host` knows it, in alphabetical order. */
export function members(swarm: Swarm, host: string): string[] {
  return [...managerAt(swarm, host).members.values()].map((member) => member.host).sort();
}

/** A node's record by the newest committed state. */
export function nodeOf(swarm: Swarm, hostname: string): Node | undefined {
  return swarm
    .state()
    ?.list('node')
    .find(({ description }) => description?.hostname === hostname);
}

/** `docker node promote` or `demote`, run at `at`. */
export function setRole(swarm: Swarm, at: string, hostname: string, role: NodeRole): void {
  new Client(swarm, at).updateNode(hostname, (spec) => ({ ...spec, role }));
}

export function crash(swarm: Swarm, ...hosts: readonly string[]): void {
  for (const host of hosts) swarm.fault({ kind: 'crash', host });
}

export function restart(swarm: Swarm, ...hosts: readonly string[]): void {
  for (const host of hosts) swarm.fault({ kind: 'restart', host });
}

/** Cuts all links between a host and the others. */
export function isolate(swarm: Swarm, host: string): void {
  const others = swarm.world.hostNames().filter((name) => name !== host);
  swarm.fault({ kind: 'partition', groups: [[host], others] });
}

/** Cuts one direction between two hosts. */
export function cut(swarm: Swarm, from: string, to: string): void {
  swarm.fault({ kind: 'cut', from: [from], to: [to] });
}

/** Runs until `condition` holds, and throws on a timeout. */
export function until(swarm: Swarm, what: string, condition: () => boolean, limit: number): void {
  assert(swarm.runUntil(condition, limit), `${what} within ${limit} µs`);
}
