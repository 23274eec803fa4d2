// `POST /swarm/update` replaces the whole spec (moby 28.2.2, daemon/cluster/swarm.go, Update, and
// daemon/cluster/convert/swarm.go).

import { expect, test } from 'vitest';
import type * as api from '../../../src/simulation/engine/api.ts';
import { EngineHarness, statusAndMessage } from './drive.ts';

function swarm(bench: EngineHarness): api.Swarm {
  return bench.get('manager1', '/swarm');
}

function update(bench: EngineHarness, spec: unknown) {
  return bench.send('manager1', 'POST', `/swarm/update?version=${swarm(bench).Version.Index}`, spec);
}

test('omitted fields become zero, not the default', () => {
  const bench = EngineHarness.assembled(1, 1);
  expect(update(bench, { Raft: { SnapshotInterval: 7 } }).status).toBe(200);
  expect(swarm(bench).Spec).toEqual({
    Name: 'default',
    Labels: {},
    Orchestration: { TaskHistoryRetentionLimit: 0 },
    Raft: { SnapshotInterval: 7, KeepOldSnapshots: 0, ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  });
  // Nodes keep running with their default periods.
  bench.swarm.advance(60_000_000);
  const nodes = bench.get<readonly api.Node[]>('manager1', '/nodes');
  expect(nodes.map(({ Status }) => Status.State)).toEqual(['ready', 'ready']);
});

test('a given period is validated', () => {
  const bench = EngineHarness.assembled(1, 0);
  const answer = update(bench, { CAConfig: { NodeCertExpiry: 3_599_999_999_999 } });
  expect(statusAndMessage(answer)).toEqual([
    400,
    'rpc error: code = InvalidArgument desc = minimum certificate expiry time is: 1h0m0s',
  ]);
});

test('a custom root CA is applied once, and neither it nor a task log driver is returned', () => {
  const bench = EngineHarness.assembled(1, 0);
  const { Spec, JoinTokens } = swarm(bench);
  const root = '-----BEGIN CERTIFICATE-----\nAA\n-----END CERTIFICATE-----\n';
  const CAConfig = { ...Spec.CAConfig, SigningCACert: root, SigningCAKey: root };
  update(bench, { ...Spec, CAConfig, TaskDefaults: { LogDriver: { Name: 'syslog' } } });
  expect(swarm(bench).TLSInfo.TrustRoot).not.toBe(root);
  bench.swarm.world.runUntil(bench.swarm.world.now + 4_000_000);
  const rotated = swarm(bench);
  expect(rotated.TLSInfo.TrustRoot).toBe(root);
  expect(rotated.JoinTokens.Worker).not.toBe(JoinTokens.Worker);
  expect(rotated.Spec).toEqual(Spec);
  update(bench, { ...rotated.Spec, Labels: { a: 'b' } });
  const unchanged = { JoinTokens: rotated.JoinTokens, RootRotationInProgress: false };
  expect(swarm(bench)).toMatchObject(unchanged);
  update(bench, { ...Spec, CAConfig });
  expect(swarm(bench)).toMatchObject(unchanged);
});
