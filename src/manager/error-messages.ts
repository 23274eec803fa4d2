// Error messages that several components of a manager return to users.

/**
 * The error of a write whose leader has lost leadership; whether it took effect is unknown (R-R23, R-R26).
 */
export const lostLeadership = 'raft: failed to process the request: node lost leader status';

/** The error of a write during a leadership transfer (R-R34). */
export const proposalDropped = 'raft proposal dropped';
