// Explains a node that has left the swarm and is still listed, and suggests how to remove a node.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { hasLeft } from '../../observe/cause/outages.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft, Fix } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { callLeader, leave } from '../future/advice.ts';
import { verifiedAdvice } from '../future/trial.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { managerReach } from '../raft/manager-reach.ts';
import { explainNoLeader } from '../raft/quorum.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** Returns undefined unless the machine runs, and no longer is this node. */
export function explainLeft(record: RunRecord, host: string, nodeId: string): Draft | undefined {
  const chain = hasLeft(record.swarm, host, nodeId)
    ? originsOf(record, [{ kind: 'left', host, nodeId }])
    : [];
  if (chain.length === 0) return undefined;
  const { hasQuorum, members, group } = managerReach(record);
  // Without a quorum, the managers can neither remove the node nor admit it again.
  if (!hasQuorum && members.includes(host)) {
    const noLeader = explainNoLeader(record);
    const line = msg('leftWithoutQuorum', host, group.length, members.length);
    return { ...noLeader, subject: host, line, chain: chainOf(noLeader.chain, chain) };
  }
  const youCan = removalAdvice(record, nodeId);
  return { subject: host, line: msg('leftAndListed', host), chain, ...(youCan && { youCan }) };
}

/** The steps that `docker node rm` needs first, and the command itself, if they work in a copy of the world. */
export function removalAdvice(record: RunRecord, nodeId: string): readonly Fix[] | undefined {
  const [node, host] = [record.state()?.get('node', nodeId), record.nodeName(nodeId)];
  const fix = { text: msg('removeNode'), command: `docker node rm ${host}` };
  const remove = callLeader(record, fix, { method: 'node.remove', nodeId, force: false });
  if (node === undefined || remove === undefined) return undefined;
  const first =
    node.spec.role === 'manager'
      ? callLeader(
          record,
          { text: msg('demoteNode'), command: `docker node demote ${host}` },
          {
            method: 'node.update',
            nodeId,
            version: node.meta.version,
            spec: { ...node.spec, role: 'worker' },
          },
        )
      : hasLeft(record.swarm, host, nodeId)
        ? undefined
        : leave(host);
  const removal = { fix, inputs: [], later: remove.inputs };
  const isRemoved = (world: SwarmWorld) =>
    stateOf(world)
      ?.list('node')
      .every(({ id }) => id !== nodeId) === true;
  return verifiedAdvice(record, [[first, removal]], { isMet: isRemoved });
}
