// Converts the cluster object between the model and the API.

import { defaultClusterSpec } from '../../model/defaults.ts';
import type { Cluster } from '../../model/objects.ts';
import { signingRoot } from '../../model/root-ca.ts';
import type { ClusterSpec } from '../../model/spec.ts';
import { swarmSpec } from '../api/swarm.ts';
import type * as api from '../api.ts';
import { invalid } from '../failure.ts';
import type { View } from '../view.ts';
import { fromMap, toMap, toMeta } from './common.ts';
import { exactOf, fromNanoseconds, numberOf, toInt32, toNanoseconds, withExact } from './exact.ts';
import { toTlsInfo } from './tls.ts';

export function toClusterInfo(cluster: Cluster, view: View): api.ClusterInfo {
  return {
    ...toMeta(cluster, view),
    Spec: toSwarmSpec(cluster.spec),
    TLSInfo: toTlsInfo(cluster, signingRoot(cluster)),
    RootRotationInProgress: cluster.rootRotation !== undefined,
    DefaultAddrPool: cluster.defaultAddressPool,
    SubnetSize: cluster.subnetSize,
    DataPathPort: cluster.dataPathPort,
  };
}

export function toSwarm(cluster: Cluster, view: View): api.Swarm {
  const { worker, manager } = cluster.joinTokens;
  return { ...toClusterInfo(cluster, view), JoinTokens: { Worker: worker, Manager: manager } };
}

/**
 * Omits the signing certificate and key, and the tasks' default log driver, which the API cannot set
 * (daemon/cluster/convert/swarm.go).
 */
function toSwarmSpec(spec: ClusterSpec): api.SwarmSpec {
  const converted: api.SwarmSpec = {
    Name: spec.name,
    Labels: toMap(spec.labels),
    Orchestration: { TaskHistoryRetentionLimit: spec.taskHistoryLimit },
    Raft: {
      SnapshotInterval: spec.snapshotInterval,
      KeepOldSnapshots: spec.keepOldSnapshots,
      LogEntriesForSlowFollowers: spec.logEntriesForSlowFollowers,
      ElectionTick: spec.electionTick,
      HeartbeatTick: spec.heartbeatTick,
    },
    Dispatcher: { HeartbeatPeriod: toNanoseconds(spec.dispatcherHeartbeat) },
    CAConfig: {
      NodeCertExpiry: toNanoseconds(spec.certificateExpiry),
      ExternalCAs: spec.externalCas?.map(({ url, options, certificate }) => ({
        Protocol: 'cfssl',
        URL: url,
        Options: toMap(options),
        CACert: certificate,
      })),
      ForceRotate: spec.forceRotate,
    },
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: spec.autoLock },
  };
  return withExact(converted, spec.exact);
}

/** The base for an update, which replaces the whole spec. A period of 0 means the swarm's default. */
export const emptyClusterSpec: ClusterSpec = {
  name: defaultClusterSpec.name,
  labels: [],
  taskHistoryLimit: 0,
  snapshotInterval: 0,
  keepOldSnapshots: 0,
  logEntriesForSlowFollowers: 0,
  heartbeatTick: 0,
  electionTick: 0,
  dispatcherHeartbeat: 0,
  certificateExpiry: 0,
  autoLock: false,
};

/**
 * Converts a client's spec. Zero or absent fields come from `base`, and the current root CA is kept unless
 * the spec requests another.
 * @throws RequestFailure 400
 */
export function fromSwarmSpec(spec: api.SwarmSpec, base: ClusterSpec, current: ClusterSpec): ClusterSpec {
  const { Orchestration, Raft, Dispatcher, CAConfig } = spec;
  const labels = fromMap(spec.Labels);
  const externalCas = (CAConfig.ExternalCAs ?? []).map(fromExternalCa);
  const signingCa = signingCaOf(CAConfig, current);
  return {
    name: spec.Name || base.name,
    labels: labels.length > 0 ? labels : base.labels,
    taskHistoryLimit: numberOf(Orchestration.TaskHistoryRetentionLimit ?? base.taskHistoryLimit),
    snapshotInterval: numberOf(Raft.SnapshotInterval || base.snapshotInterval),
    keepOldSnapshots: numberOf(Raft.KeepOldSnapshots ?? base.keepOldSnapshots),
    logEntriesForSlowFollowers: numberOf(Raft.LogEntriesForSlowFollowers || base.logEntriesForSlowFollowers),
    heartbeatTick: toInt32(Raft.HeartbeatTick || base.heartbeatTick) >>> 0,
    electionTick: toInt32(Raft.ElectionTick || base.electionTick) >>> 0,
    dispatcherHeartbeat: fromNanoseconds(Dispatcher.HeartbeatPeriod ?? 0) || base.dispatcherHeartbeat,
    certificateExpiry: fromNanoseconds(CAConfig.NodeCertExpiry ?? 0) || base.certificateExpiry,
    autoLock: spec.EncryptionConfig.AutoLockManagers,
    ...(CAConfig.ForceRotate && { forceRotate: numberOf(CAConfig.ForceRotate) }),
    ...(signingCa && { signingCa }),
    ...(externalCas.length > 0 && { externalCas }),
    ...exactOf(swarmSpec, spec),
  };
}

function fromExternalCa({
  Protocol,
  URL,
  Options,
  CACert,
}: api.ExternalCa): NonNullable<ClusterSpec['externalCas']>[number] {
  if (Protocol.toLowerCase() !== 'cfssl') {
    throw invalid(`invalid protocol: ${JSON.stringify(Protocol)}`);
  }
  return { url: URL, options: fromMap(Options), certificate: CACert };
}

/** Without a signing certificate the root CA is unchanged, unless a rotation is forced. */
function signingCaOf(
  { SigningCACert = '', SigningCAKey = '', ForceRotate = 0 }: api.CaConfig,
  { signingCa, forceRotate = 0 }: ClusterSpec,
): ClusterSpec['signingCa'] {
  if (SigningCACert === '') return numberOf(ForceRotate) === forceRotate ? signingCa : undefined;
  if (SigningCACert === signingCa?.certificate) return signingCa;
  return { certificate: SigningCACert, key: SigningCAKey };
}
