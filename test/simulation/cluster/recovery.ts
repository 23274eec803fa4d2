// An operator's recovery from whatever has happened to a swarm.

import { settlementOf } from '../../../src/lab/properties/conditions/settled.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { clearFaults } from '../../../src/simulation/faults/repair.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { CallFailure } from '../../../src/simulation/model/failure.ts';
import { Client, forceNewCluster, leaveSwarm } from './client.ts';

/** Allows for updating several slots one by one, each monitored and perhaps rolled back. */
const recoveryLimit = 15 * minute;

/** The images of generated plans. */
const images = ['nginx', 'redis', 'app:1', 'app:2'];

/**
 * Repairs all faults and images, and reunites the machines. Throws unless the swarm then settles in time and stays
 * settled, or has no manager left.
 */
export function expectRecovery(swarm: Swarm): void {
  clearFaults(swarm);
  for (const image of images) swarm.scriptImage(image, {});
  if (!restoreLeader(swarm)) return;
  // Nodes may stay unknown for this long after the last leader change (R-R156).
  swarm.advance(40 * second);
  const findWrong = () => whatIsMissing(swarm) ?? settlementOf(swarm).difference;
  const end = swarm.world.now + recoveryLimit;
  for (let wrong = findWrong(); wrong !== undefined; wrong = findWrong()) {
    if (swarm.world.now >= end) throw new Error(`15 minutes after everything was repaired: ${wrong}`);
    reunite(swarm);
    swarm.advance(5 * second);
  }
  swarm.advance(minute);
  const wrong = findWrong();
  if (wrong !== undefined) throw new Error(`a minute after all was well: ${wrong}`);
}

/** Rejected operations are ignored. */
function tryTo(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof CallFailure)) throw error;
  }
}

/**
 * If the quorum is permanently lost, forces a new cluster on a remaining manager. Returns false if there is
 * none.
 */
function restoreLeader(swarm: Swarm): boolean {
  if (swarm.runUntil(() => swarm.leader() !== undefined, 3 * minute)) return true;
  const managers = swarm.managers().map(([host, { raft }]) => ({ host, committed: raft.log.committed }));
  const [best] = managers.sort((a, b) => b.committed - a.committed);
  if (best !== undefined) forceNewCluster(swarm, best.host);
  return best !== undefined;
}

/** The operator's repair of machines that are in no swarm or in another one, and of nodes that are gone. */
function reunite(swarm: Swarm): void {
  // An engine that was still stopping at the first repair is down by now.
  clearFaults(swarm);
  restoreLeader(swarm);
  const leader = swarm.leader();
  const manager = leader === undefined ? undefined : swarm.managerOf(leader);
  if (leader === undefined || manager === undefined) return;
  const client = new Client(swarm, leader);
  for (const { name } of swarm.machines) {
    const memory = swarm.memoryOf(name);
    const other = swarm.managerOf(name)?.raft.id;
    const isLost =
      !manager.store.tables.node.has(memory?.identity?.nodeId ?? '') ||
      (other !== undefined && !manager.members.has(other));
    if (memory?.identity !== undefined && isLost) tryTo(() => leaveSwarm(swarm, name, true));
    else if (memory?.identity === undefined && memory?.joining === undefined) {
      tryTo(() => swarm.join(name, leader, client.cluster().joinTokens.worker));
    }
  }
  for (const { id, status, spec } of manager.store.tables.node.values()) {
    if (status.state === 'ready' && spec.availability === 'active') continue;
    // A join that failed after the node got its certificate leaves a node record without a machine.
    const isNobodys = swarm.machines.every(({ name }) => swarm.memoryOf(name)?.identity?.nodeId !== id);
    if (status.state !== 'down' && !isNobodys) {
      tryTo(() => client.updateNode(id, (old) => ({ ...old, availability: 'active' })));
      continue;
    }
    // A member must be demoted first, and a non-member cannot be demoted.
    tryTo(() => client.updateNode(id, (old) => ({ ...old, role: 'worker' })));
    tryTo(() => client.removeNode(id, true));
  }
}

/** Every machine must be a ready node, and no other node may be left. */
function whatIsMissing(swarm: Swarm): string | undefined {
  const nodes = swarm.state()?.list('node') ?? [];
  if (nodes.length !== swarm.machines.length)
    return `${nodes.length} nodes on ${swarm.machines.length} machines`;
  const bad = nodes.find(({ status }) => status.state !== 'ready');
  return bad && `node ${bad.description?.hostname} is ${bad.status.state}`;
}
