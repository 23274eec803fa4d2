// Cluster bootstrap, the first transaction of every new leader: it creates the mandatory records that are
// still missing (R-R24).

import {
  defaultAddressPool,
  defaultClusterSpec,
  defaultDataPathPort,
  defaultSubnetSize,
  networkSpec,
  nodeSpec,
} from '../../model/defaults.ts';
import {
  formatCaDigest,
  formatId,
  formatJoinToken,
  formatTokenSecret,
  formatUnlockKey,
} from '../../model/ids.ts';
import { makeLabels } from '../../model/labels.ts';
import { predefinedLabel } from '../../model/validate.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ControlContext } from './control.ts';

/**
 * Creates the cluster record, the leader's own node record with the ingress network, and the predefined
 * networks.
 */
export function bootstrap(context: ControlContext, tx: Transaction): void {
  const { seed } = context;
  if (tx.findByName('cluster', defaultClusterSpec.name) === undefined) {
    const random = (bound: number) => context.random('ca', bound);
    const rootCaDigest = formatCaDigest(random);
    tx.create('cluster', {
      id: context.newId(),
      spec: { ...defaultClusterSpec, ...context.ticks, autoLock: seed.autoLock ?? false },
      rootCaDigest,
      joinTokens: {
        worker: formatJoinToken(rootCaDigest, formatTokenSecret(random)),
        manager: formatJoinToken(rootCaDigest, formatTokenSecret(random)),
      },
      unlockKey: seed.autoLock ? formatUnlockKey(random) : '',
      blacklist: [],
      defaultAddressPool: seed.defaultAddressPool ?? defaultAddressPool,
      subnetSize: seed.subnetSize ?? defaultSubnetSize,
      dataPathPort: seed.dataPathPort ?? defaultDataPathPort,
    });
  }
  if (tx.get('node', context.nodeId) === undefined) createNode(context, tx);
  createPredefined(context, tx);
}

/** Creates the leader's own node record, and with it the ingress network. */
function createNode(context: ControlContext, tx: Transaction): void {
  tx.create('node', {
    id: context.nodeId,
    spec: nodeSpec({ role: 'manager', availability: context.seed.availability ?? 'active' }),
    role: 'manager',
    status: { state: 'unknown', message: '', addr: '' },
    attachments: [],
  });
  if (tx.list('network').some(({ spec }) => spec.ingress)) return;
  tx.create('network', { id: context.newId(), spec: networkSpec({ name: 'ingress', ingress: true }) });
}

/** Creates the records that represent the networks of every machine, `bridge` and `host` (R-A10). */
function createPredefined(context: ControlContext, tx: Transaction): void {
  for (const name of ['bridge', 'host']) {
    if (tx.findByName('network', name) !== undefined) continue;
    // A separate stream, so that these IDs do not change those of other records.
    const id = formatId((bound) => context.random('predefined', bound));
    const labels = makeLabels([[predefinedLabel, 'true']]);
    tx.create('network', { id, spec: networkSpec({ name, driver: name, labels }) });
  }
}
