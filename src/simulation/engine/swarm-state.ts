// A node's local view of its swarm membership; no manager is contacted (R-R217).

import { hasFailedToStart, ownCertificateError } from '../cluster/membership/certificate.ts';
import type { NodeMemory } from '../cluster/types.ts';
import type { View } from './view.ts';

type LocalNodeState = 'inactive' | 'pending' | 'active' | 'error' | 'locked';

export interface SwarmState {
  readonly state: LocalNodeState;
  /** Whether this node serves the control API. */
  readonly manager: boolean;
}

/** A node is active from its first session with a manager, even if later sessions fail. */
export function swarmState(memory: NodeMemory): SwarmState {
  const { locked, identity, joining, agent, manager } = memory;
  if (hasFailedToStart(memory)) return { state: 'error', manager: false };
  // The engine keeps this state after a successful restart, with an empty error (R-R154).
  if (memory.failure !== undefined) return { state: 'error', manager: manager !== undefined };
  if (locked !== undefined) return { state: 'locked', manager: false };
  if (identity === undefined)
    return { state: joining === undefined ? 'inactive' : 'pending', manager: false };
  const connected = agent !== undefined && agent.sessionId !== '';
  return { state: connected ? 'active' : 'pending', manager: manager !== undefined };
}

/** The error with which the swarm node failed to start; empty if it did not. */
export function startError(memory: NodeMemory, view: View): string {
  const { identity, expiredAt = 0 } = memory;
  if (!hasFailedToStart(memory) || identity?.validity === undefined) return memory.failure?.error ?? '';
  const reason = ownCertificateError(identity.nodeId, identity.validity, expiredAt, (time) =>
    view.calendar.dateOf(time),
  );
  return `error while loading TLS certificate in /var/lib/docker/swarm/certificates/swarm-node.crt: ${reason}`;
}
