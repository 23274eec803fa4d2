// Node certificates: the join token determines a node's role, and the node gets its ID (R-R116, R-R119).

import type { ControlChange, ControlResult } from '../../model/calls.ts';
import { defaultClusterSpec, nodeSpec } from '../../model/defaults.ts';
import { CallFailure } from '../../model/failure.ts';
import { needsRotation, signingRoot } from '../../model/root-ca.ts';
import type { NodeRole } from '../../model/state.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ControlContext } from './control.ts';
import { requireRecord } from './query.ts';

type JoinCall = Extract<ControlChange, { readonly method: 'swarm.join' }>;

/** @throws CallFailure InvalidArgument when the token is neither the worker token nor the manager token */
export function issueCertificate(context: ControlContext, tx: Transaction, call: JoinCall): ControlResult {
  const cluster = tx.findByName('cluster', defaultClusterSpec.name);
  const isManager = call.token === cluster?.joinTokens.manager;
  if (!isManager && call.token !== cluster?.joinTokens.worker) {
    throw new CallFailure('InvalidArgument', 'A valid join token is necessary to join this cluster');
  }
  const role = isManager ? 'manager' : 'worker';
  const { id } = tx.create('node', {
    id: context.newId(),
    spec: nodeSpec({ role, availability: call.availability }),
    role,
    status: { state: 'unknown', message: '', addr: call.addr },
    attachments: [],
    ...(cluster?.rootRotation && { issuer: cluster.rootRotation.digest }),
  });
  return certificate(context, tx, id, role);
}

/** Renews a node's certificate, with its current role, whatever role it joined with (R-R118). */
export function renewCertificate(context: ControlContext, tx: Transaction, nodeId: string): ControlResult {
  const node = requireRecord(tx, 'node', nodeId);
  // SwarmKit stores every request in the node's record. That matters only during a demotion, because the role manager
  // takes its next step at any update of the node (R-R132).
  if (node.role !== node.spec.role) tx.assign('node', nodeId, { status: { ...node.status } });
  const [cluster] = tx.list('cluster');
  if (cluster !== undefined && needsRotation(node, cluster)) {
    tx.update('node', nodeId, (draft) => {
      draft.issuer = signingRoot(cluster);
      delete draft.mustRenew;
    });
  }
  return certificate(context, tx, nodeId, node.role);
}

function certificate(
  context: ControlContext,
  tx: Transaction,
  nodeId: string,
  role: NodeRole,
): ControlResult {
  const { name, certificateExpiry: usual } = defaultClusterSpec;
  const expiry = tx.findByName('cluster', name)?.spec.certificateExpiry || usual;
  const managers = context.members().map(({ host }) => host);
  return {
    kind: 'certificate',
    nodeId,
    role,
    managers,
    issuedAt: context.now(),
    ...(expiry !== usual && { expiry }),
  };
}
