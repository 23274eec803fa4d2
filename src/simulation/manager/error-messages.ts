// Error messages that several components of a manager return to users.

import type { CallError } from '../model/messages.ts';

/**
 * The error of a write whose leader has lost leadership; whether it took effect is unknown (R-R23, R-R26).
 */
export const lostLeadership = 'raft: failed to process the request: node lost leader status';

/** The error of a write during a leadership transfer (R-R34). */
export const proposalDropped = 'raft proposal dropped';

/** gRPC's error for a connection that could not be opened. */
export function connectionError(reason: string): CallError {
  return {
    code: 'Unavailable',
    message: `connection error: desc = ${JSON.stringify(`transport: ${reason}`)}`,
  };
}

/** @param address `ip:port` */
export function connectionRefused(address: string): CallError {
  return connectionError(`Error while dialing: dial tcp ${address}: connect: connection refused`);
}
