// The nodes as a script sees them. A condition may ask after every event, so what depends on the records alone is kept until they change.

import type { Swarm } from '../cluster/swarm.ts';
import { isMemberReachable } from '../manager/peers.ts';
import type { Node } from '../model/objects.ts';
import { type NodeView, nodeView } from './views.ts';

export class NodeViews {
  #records: readonly Node[] = [];
  #byName: readonly { readonly node: Node; readonly view: NodeView }[] = [];

  /** Sorted by name. */
  of(swarm: Swarm, records: readonly Node[]): NodeView[] {
    if (records.length !== this.#records.length || records.some((node, i) => node !== this.#records[i])) {
      this.#records = records;
      this.#byName = records
        .map((node) => ({ node, view: nodeView(node, '') }))
        .sort((a, b) => (a.view.name < b.view.name ? -1 : 1));
    }
    const leader = swarm.leader();
    return this.#byName.map(({ node, view }) => ({ ...view, manager: managerStatus(swarm, leader, node) }));
  }
}

function managerStatus(swarm: Swarm, leader: string | undefined, node: Node): NodeView['manager'] {
  if (node.role !== 'manager') return '';
  if (node.description?.hostname === leader) return 'Leader';
  return isThere(swarm, leader, node) ? 'Reachable' : 'Unreachable';
}

/** As the leader sees the others, which is what docker shows. Without a leader docker says nothing, and those count that run. */
function isThere(swarm: Swarm, leader: string | undefined, { id, description }: Node): boolean {
  const asked = leader === undefined ? undefined : swarm.managerOf(leader);
  if (asked === undefined) {
    return swarm.managers().some(([host]) => host === description?.hostname && !swarm.world.isPaused(host));
  }
  for (const { nodeId, raftId } of asked.members.values())
    if (nodeId === id) return isMemberReachable(asked, raftId);
  return true;
}
