// A node's local view of its swarm membership; no manager is contacted (R-R217).

import type { NodeMemory } from '../cluster/types.ts';

export type LocalNodeState = 'inactive' | 'pending' | 'active' | 'error' | 'locked';

export interface SwarmState {
  readonly state: LocalNodeState;
  /** Whether this node serves the control API. */
  readonly manager: boolean;
}

/** A node is active from its first session with a manager, even if later sessions fail. */
export function swarmState({ locked, identity, joining, agent, manager }: NodeMemory): SwarmState {
  if (locked !== undefined) return { state: 'locked', manager: false };
  if (identity === undefined)
    return { state: joining === undefined ? 'inactive' : 'pending', manager: false };
  const connected = agent !== undefined && agent.sessionId !== '';
  return { state: connected ? 'active' : 'pending', manager: manager !== undefined };
}
