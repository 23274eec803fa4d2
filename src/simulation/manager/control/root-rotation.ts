// The steps of a root rotation (R-R247). The leader tells the nodes to renew their certificates, and replaces the root
// once all have done so. It waits for a node that is down until the node returns or is removed.

import { second } from '../../model/duration.ts';
import { formatJoinToken, formatTokenSecret } from '../../model/ids.ts';
import { needsRotation } from '../../model/root-ca.ts';
import type { Transaction } from '../../store/transaction.ts';

/** The time between two steps (SwarmKit: `defaultRootReconciliationInterval`). */
export const rotationInterval = 3 * second;
/** How many nodes one step tells to renew (SwarmKit: `IssuanceStateRotateMaxBatchSize`). */
const nodesPerStep = 30;

export function advanceRotation(tx: Transaction, random: (bound: number) => number): void {
  const [cluster] = tx.list('cluster');
  if (cluster?.rootRotation === undefined) return;
  const { digest } = cluster.rootRotation;
  const awaited = tx.list('node').filter((node) => needsRotation(node, cluster));
  for (const { id } of awaited.filter(({ mustRenew }) => !mustRenew).slice(0, nodesPerStep))
    tx.assign('node', id, { mustRenew: true });
  if (awaited.length > 0) return;
  // Join tokens contain the digest of the root CA, so both change.
  const token = () => formatJoinToken(digest, formatTokenSecret(random));
  tx.update('cluster', cluster.id, (draft) => {
    draft.rootCaDigest = digest;
    draft.joinTokens = { worker: token(), manager: token() };
    delete draft.rootRotation;
  });
}
