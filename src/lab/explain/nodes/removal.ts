// Explains a node that has left the swarm and is still listed, and suggests how to remove a node.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Node } from '../../../simulation/model/objects.ts';
import { hasLeft } from '../../observe/cause/outages.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft, PrintedStep } from '../draft.ts';
import { withDetails } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { departedManagers, isWiped, removeNode } from '../future/steps.ts';
import { hasSteps, testedRemedy } from '../future/trial.ts';
import { bootEnd } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { managerReach } from '../raft/manager-reach.ts';
import { absenceDetails, explainNoLeader } from '../raft/quorum.ts';
import { type Change, type RunRecord, stateOf } from '../record.ts';

/** Returns undefined unless the machine is running, but has left the swarm or lost this node's identity. */
export function explainLeft(record: RunRecord, host: string, nodeId: string): Draft | undefined {
  const chain = hasLeft(record.swarm, host, nodeId)
    ? originsOf(record, [{ kind: 'left', host, nodeId }])
    : [];
  if (chain.length === 0) return undefined;
  const reach = managerReach(record);
  const { hasQuorum, members, group } = reach;
  // Without a quorum, the managers can neither remove the node nor admit it again.
  if (!hasQuorum && members.includes(host)) {
    const noLeader = explainNoLeader(record);
    const line = msg('leftWithoutQuorum', host, group.length, members.length);
    return { ...noLeader, subject: host, line, chain: chainOf(noLeader.chain, chain) };
  }
  const youCan = removalRemedy(record, nodeId);
  const isWiped = chain.some(({ event }) => record.eventOf(event).body.kind === 'wipe');
  const draft = {
    subject: host,
    line: msg('leftAndListed', host, isWiped),
    chain,
    ...(youCan && { youCan }),
  };
  return withDetails(draft, members.includes(host) ? absenceDetails(record, reach) : []);
}

/**
 * Explains the old entry of a manager whose machine has joined again. Undefined if it has none.
 * @param ready the change that has made the new entry ready
 */
export function explainOldEntry(record: RunRecord, host: string, ready: Change<'node'>): Draft | undefined {
  const old = departedManagers(record).find(({ id }) => record.nodeName(id) === host);
  if (old === undefined) return undefined;
  const youCan = removalRemedy(record, old.id);
  return {
    subject: host,
    line: msg('oldManagerEntry', host),
    chain: chainOf(causesOf(record, ready), originsOf(record, [{ kind: 'left', host, nodeId: old.id }])),
    ...(youCan && { youCan }),
  };
}

/** The steps that remove a node, if they work in a copy of the world. */
export function removalRemedy(record: RunRecord, nodeId: string): readonly PrintedStep[] | undefined {
  const node = record.state()?.get('node', nodeId);
  const isRemoved = (world: SwarmWorld) =>
    stateOf(world)
      ?.list('node')
      .every(({ id }) => id !== nodeId) === true;
  return testedRemedy(record, [node && removeNode(record, node)], { isMet: isRemoved });
}

/**
 * Suggests removing a node whose machine is off, if its disk was wiped, or if it is a manager whose removal lowers the
 * quorum. Empty if the machine is about to boot.
 */
export function removalIfGone(record: RunRecord, host: string, { id, spec }: Node): readonly PrintedStep[] {
  const raisesQuorum = spec.role === 'manager' && managerReach(record).members.length % 2 === 0;
  const isOff = !record.world.isUp(host) && bootEnd(record, host) === undefined;
  const steps = isOff && (raisesQuorum || isWiped(record, id)) ? removalRemedy(record, id) : undefined;
  return hasSteps(steps) ? [{ text: msg('ifGoneForGood', host, spec.role === 'manager') }, ...steps] : [];
}
