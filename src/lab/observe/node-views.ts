// Builds node views. A condition may request them after every event, so they are cached until a node object
// changes.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isMemberReachable } from '../../simulation/manager/peers.ts';
import type { Node } from '../../simulation/model/objects.ts';
import { type NodeView, nodeView } from './views.ts';

export class NodeViews {
  #records: readonly Node[] = [];
  #byName: readonly { readonly node: Node; readonly view: NodeView }[] = [];

  /** Sorted by name. */
  of(swarm: Swarm, records: readonly Node[]): NodeView[] {
    const hasChanged =
      records.length !== this.#records.length || records.some((node, i) => node !== this.#records[i]);
    if (hasChanged || this.#byName.some(({ node, view }) => !hasLabelsOf(node, view))) {
      this.#records = records;
      this.#byName = records
        .map((node) => ({ node, view: nodeView(node, '') }))
        .sort((a, b) => (a.view.name < b.view.name ? -1 : 1));
    }
    const leader = swarm.leader();
    return this.#byName.map(({ node, view }) => ({ ...view, manager: managerStatus(swarm, leader, node) }));
  }
}

/** False once a caller has modified the labels of a view. */
function hasLabelsOf({ spec }: Node, { labels }: NodeView): boolean {
  let count = 0;
  for (const [key, value] of spec.labels) {
    if (labels.get(key) !== value) return false;
    count += 1;
  }
  return labels.size === count;
}

export function managerStatus(swarm: Swarm, leader: string | undefined, node: Node): NodeView['manager'] {
  if (node.role !== 'manager') return '';
  if (node.description?.hostname === leader) return 'Leader';
  return isReachable(swarm, leader, node) ? 'Reachable' : 'Unreachable';
}

/**
 * Reachability as the leader sees it, which is what docker shows. Without a leader, running managers count.
 */
function isReachable(swarm: Swarm, leader: string | undefined, { id, description }: Node): boolean {
  const leaderState = leader === undefined ? undefined : swarm.managerOf(leader);
  if (leaderState === undefined) {
    return swarm.managers().some(([host]) => host === description?.hostname && !swarm.world.isPaused(host));
  }
  for (const { nodeId, raftId } of leaderState.members.values())
    if (nodeId === id) return isMemberReachable(leaderState, raftId);
  return true;
}
