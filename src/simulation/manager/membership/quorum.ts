// The quorum safeguard: whether the Raft group keeps its majority without a member.

/**
 * Whether the leader reaches a majority of the members that remain after a removal (R-R131). With an even number of
 * members, the result can be true for a dead member although the live members are no majority of the current group. The
 * removal then cannot commit.
 * @param others for each remaining member, whether the leader reaches it. The leader reaches itself.
 */
export function canRemove(others: readonly boolean[]): boolean {
  const reached = others.filter((isReached) => isReached).length;
  return reached >= Math.floor(others.length / 2) + 1;
}
