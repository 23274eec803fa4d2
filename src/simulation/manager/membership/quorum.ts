// The quorum safeguard: whether the Raft group keeps its majority without a member.

/**
 * R-R131. `others` says for each remaining member whether the leader reaches it; the leader reaches itself.
 * With an even number of members the result can be true for a dead member although the live ones have no
 * majority: then the removal cannot commit.
 */
export function canRemove(others: readonly boolean[]): boolean {
  const reached = others.filter((isReached) => isReached).length;
  return reached >= Math.floor(others.length / 2) + 1;
}
