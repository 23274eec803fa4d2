// Applies the flags of `swarm init`, `swarm update` and `swarm ca` to a swarm spec.

import type { ExternalCa, SwarmSpec } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import type { Integer } from '../../model/encoding/integer.ts';
import { type ApiClient, send } from '../client.ts';
import type { Flags } from '../command-line/flags.ts';
import type { DockerHost } from '../process.ts';
import { readExternalCa } from './flags.ts';

/** @param trustRoot the default certificate of external CAs */
export function mergeSpec(spec: SwarmSpec, flags: Flags, host: DockerHost, trustRoot: string): SwarmSpec {
  const { Orchestration, Raft, Dispatcher, EncryptionConfig } = spec;
  return {
    ...spec,
    Orchestration: {
      TaskHistoryRetentionLimit:
        flags.ifGiven('task-history-limit', flags.integer) ?? Orchestration.TaskHistoryRetentionLimit,
    },
    Raft: {
      SnapshotInterval:
        (flags.ifGiven('snapshot-interval', flags.integer) ?? Raft.SnapshotInterval) || undefined,
      KeepOldSnapshots: flags.ifGiven('max-snapshots', flags.integer) ?? Raft.KeepOldSnapshots,
      LogEntriesForSlowFollowers: Raft.LogEntriesForSlowFollowers,
      ElectionTick: Raft.ElectionTick,
      HeartbeatTick: Raft.HeartbeatTick,
    },
    Dispatcher: {
      HeartbeatPeriod:
        (flags.ifGiven('dispatcher-heartbeat', flags.nanoseconds) ?? Dispatcher.HeartbeatPeriod) || undefined,
    },
    CAConfig: mergeCaConfig(spec, flags, externalCas(flags, host, trustRoot)),
    EncryptionConfig: {
      AutoLockManagers: flags.ifGiven('autolock', flags.on) ?? EncryptionConfig.AutoLockManagers,
    },
  };
}

export function mergeCaConfig(
  { CAConfig: config }: SwarmSpec,
  flags: Flags,
  external: readonly ExternalCa[],
): SwarmSpec['CAConfig'] {
  return {
    NodeCertExpiry: (flags.ifGiven('cert-expiry', flags.nanoseconds) ?? config.NodeCertExpiry) || undefined,
    ExternalCAs: flags.changed('external-ca') ? external : config.ExternalCAs,
    SigningCACert: config.SigningCACert,
    SigningCAKey: config.SigningCAKey,
    ForceRotate: config.ForceRotate,
  };
}

/**
 * The CAs given with `--external-ca`.
 * @param certificate the default for CAs without `cacert`
 */
export function externalCas(flags: Flags, host: DockerHost, certificate: string): ExternalCa[] {
  return flags.list('external-ca').map((given) => {
    const authority = readExternalCa(given, host);
    return authority.CACert === '' ? { ...authority, CACert: certificate } : authority;
  });
}

/** The tokens and keys that a swarm update rotates. */
export interface Rotation {
  readonly workerToken?: boolean;
  readonly managerToken?: boolean;
  readonly unlockKey?: boolean;
}

/** @param version the version of the swarm object that the spec was made from */
export function* updateSwarm(
  client: ApiClient,
  version: Integer | undefined,
  spec: SwarmSpec,
  { workerToken = false, managerToken = false, unlockKey = false }: Rotation = {},
): Fiber<void> {
  const query = {
    rotateManagerToken: String(managerToken),
    rotateManagerUnlockKey: String(unlockKey),
    rotateWorkerToken: String(workerToken),
    version: String(version ?? 0),
  };
  yield* send(client, { method: 'POST', path: '/swarm/update', query, body: spec });
}
