// The root CAs of a swarm during a rotation (R-R247).

import type { Cluster, Node } from './objects.ts';

/** The digest of the root CA that issues certificates now. */
export function signingRoot({ rootCaDigest, rootRotation }: Cluster): string {
  return rootRotation?.digest ?? rootCaDigest;
}

/** The root certificate that the nodes trust, if a user has supplied it. */
export function suppliedRoot({ rootRotation, spec }: Cluster): string | undefined {
  return rootRotation === undefined ? spec.signingCa?.certificate : rootRotation.oldCertificate;
}

export function issuerOf({ issuer }: Node, { rootCaDigest }: Cluster): string {
  return issuer ?? rootCaDigest;
}

/** Whether a rotation waits for the node. */
export function needsRotation(node: Node, cluster: Cluster): boolean {
  return issuerOf(node, cluster) !== signingRoot(cluster);
}
