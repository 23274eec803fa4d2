// Control API: the cluster record (R-R214).

import { castDraft } from 'immer';
import type { ControlChange } from '../../model/calls.ts';
import { defaultClusterSpec } from '../../model/defaults.ts';
import { equalData } from '../../model/equal.ts';
import { CallFailure } from '../../model/failure.ts';
import { formatCaDigest, formatJoinToken, formatTokenSecret, formatUnlockKey } from '../../model/ids.ts';
import { suppliedRoot } from '../../model/root-ca.ts';
import type { ClusterSpec } from '../../model/spec.ts';
import { validateClusterSpec } from '../../model/validate.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ControlContext } from './control.ts';
import { expectVersion } from './version.ts';

/** Whether the update starts a root rotation. It replaces one that is in progress (R-R247). */
function requestsCaRotation(current: ClusterSpec, wanted: ClusterSpec): boolean {
  return (
    (wanted.forceRotate ?? 0) !== (current.forceRotate ?? 0) ||
    (wanted.signingCa !== undefined && !equalData(wanted.signingCa, current.signingCa))
  );
}

type UpdateCall = Extract<ControlChange, { readonly method: 'cluster.update' }>;

/**
 * Rotating a token replaces its secret, for one role only (R-R117). Turning autolock on creates a key
 * (R-R153).
 */
export function updateCluster(
  context: ControlContext,
  tx: Transaction,
  { version, spec, rotate }: UpdateCall,
): string {
  const cluster = tx.findByName('cluster', defaultClusterSpec.name);
  if (cluster === undefined) throw new CallFailure('NotFound', 'cluster default not found');
  validateClusterSpec(spec);
  expectVersion(cluster, version);
  const random = (bound: number) => context.random('ca', bound);
  const oldCertificate = suppliedRoot(cluster);
  const token = () => formatJoinToken(cluster.rootCaDigest, formatTokenSecret(random));
  tx.update('cluster', cluster.id, (draft) => {
    draft.spec = castDraft(spec);
    if (requestsCaRotation(cluster.spec, spec))
      draft.rootRotation = {
        digest: formatCaDigest(random),
        ...(oldCertificate !== undefined && { oldCertificate }),
      };
    if (rotate.includes('worker-token')) draft.joinTokens.worker = token();
    if (rotate.includes('manager-token')) draft.joinTokens.manager = token();
    if (!spec.autoLock) draft.unlockKey = '';
    else if (draft.unlockKey === '' || rotate.includes('unlock-key'))
      draft.unlockKey = formatUnlockKey(random);
  });
  return cluster.id;
}
