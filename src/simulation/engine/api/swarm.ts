// Swarm settings (Go's type swarm.Swarm) and the init, join and unlock requests.

import { annotations, driver, objectMetaFields, tlsInfo } from './common.ts';
import {
  bool,
  duration,
  embedded,
  int,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  type TypeOf,
  text,
  textType,
  uint32,
  uint64,
} from './schema.ts';

const externalCa = struct('swarm.ExternalCA', {
  Protocol: textType('swarm.ExternalCAProtocol'),
  URL: text,
  Options: optional(labels),
  CACert: text,
});
export type ExternalCa = TypeOf<typeof externalCa>;

const caConfig = struct('swarm.CAConfig', {
  NodeCertExpiry: optional(duration),
  ExternalCAs: optional(slice(pointer(externalCa))),
  SigningCACert: optional(text),
  SigningCAKey: optional(text),
  ForceRotate: optional(uint64),
});
export type CaConfig = TypeOf<typeof caConfig>;

export const swarmSpec = struct('swarm.Spec', {
  Annotations: embedded(annotations),
  Orchestration: struct('swarm.OrchestrationConfig', { TaskHistoryRetentionLimit: optional(pointer(int64)) }),
  Raft: struct('swarm.RaftConfig', {
    SnapshotInterval: optional(uint64),
    KeepOldSnapshots: optional(pointer(uint64)),
    LogEntriesForSlowFollowers: optional(uint64),
    ElectionTick: int,
    HeartbeatTick: int,
  }),
  Dispatcher: struct('swarm.DispatcherConfig', { HeartbeatPeriod: optional(duration) }),
  CAConfig: caConfig,
  TaskDefaults: struct('swarm.TaskDefaults', { LogDriver: optional(pointer(driver)) }),
  EncryptionConfig: struct('swarm.EncryptionConfig', { AutoLockManagers: bool }),
});
export type SwarmSpec = TypeOf<typeof swarmSpec>;

export const clusterInfo = struct('swarm.ClusterInfo', {
  ...objectMetaFields,
  Spec: swarmSpec,
  TLSInfo: tlsInfo,
  RootRotationInProgress: bool,
  DefaultAddrPool: slice(text),
  SubnetSize: uint32,
  DataPathPort: uint32,
});
export type ClusterInfo = TypeOf<typeof clusterInfo>;

export const swarm = struct('swarm.Swarm', {
  ClusterInfo: embedded(clusterInfo),
  JoinTokens: struct('swarm.JoinTokens', { Worker: text, Manager: text }),
});
export type Swarm = TypeOf<typeof swarm>;

export const swarmInitRequest = struct('swarm.InitRequest', {
  ListenAddr: text,
  AdvertiseAddr: text,
  DataPathAddr: text,
  DataPathPort: uint32,
  ForceNewCluster: bool,
  Spec: swarmSpec,
  AutoLockManagers: bool,
  Availability: textType('swarm.NodeAvailability'),
  DefaultAddrPool: slice(text),
  SubnetSize: uint32,
});
export type SwarmInitRequest = TypeOf<typeof swarmInitRequest>;

export const swarmJoinRequest = struct('swarm.JoinRequest', {
  ListenAddr: text,
  AdvertiseAddr: text,
  DataPathAddr: text,
  RemoteAddrs: slice(text),
  JoinToken: text,
  Availability: textType('swarm.NodeAvailability'),
});
export type SwarmJoinRequest = TypeOf<typeof swarmJoinRequest>;

/** The response of `GET /swarm/unlockkey` and the body of `POST /swarm/unlock`. */
export const unlockRequest = struct('swarm.UnlockRequest', { UnlockKey: text });
export type UnlockKey = TypeOf<typeof unlockRequest>;
