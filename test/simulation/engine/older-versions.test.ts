// Older API versions: the request fields that the engine drops and the response fields it adds (moby 28.2.2,
// api/server/router).

import { describe, expect, test } from 'vitest';
import type * as api from '../../../src/simulation/engine/api.ts';
import { EngineHarness, statusAndMessage } from './drive.ts';

const newest: api.ServiceSpec = {
  Name: 'web',
  Labels: {},
  TaskTemplate: {
    ContainerSpec: {
      Image: 'nginx',
      Privileges: {
        CredentialSpec: null,
        SELinuxContext: null,
        Seccomp: { Mode: 'unconfined' },
        AppArmor: { Mode: 'disabled' },
        NoNewPrivileges: true,
      },
      Healthcheck: { Test: ['NONE'], StartInterval: 2_000_000_000 },
      Mounts: [{ Type: 'tmpfs', Target: '/t', TmpfsOptions: { SizeBytes: 1, Options: [['exec']] } }],
      Sysctls: { a: 'b' },
      CapabilityAdd: ['CAP_X'],
      CapabilityDrop: ['CAP_Y'],
      Ulimits: [{ Name: 'nofile', Hard: 1, Soft: 1 }],
      OomScoreAdj: 5,
    },
    Resources: { Limits: { Pids: 7 }, Reservations: {} },
    Placement: { MaxReplicas: 3 },
    ForceUpdate: 0,
  },
  Mode: { Replicated: { Replicas: 0 } },
};

/** The newest fields that survive when a client of this version sends them. */
function kept(version: string): readonly string[] {
  const bench = EngineHarness.assembled(1, 0);
  expect(bench.send('manager1', 'POST', `${version}/services/create`, newest).status).toBe(201);
  const { TaskTemplate: task } = bench.get<api.Service>('manager1', '/services/web').Spec;
  const container = task.ContainerSpec ?? {};
  const fields = {
    'tmpfs options': container.Mounts?.[0]?.TmpfsOptions?.Options,
    oom: container.OomScoreAdj,
    seccomp: container.Privileges?.Seccomp,
    apparmor: container.Privileges?.AppArmor,
    'no new privileges': container.Privileges?.NoNewPrivileges || undefined,
    'start interval': container.Healthcheck?.StartInterval,
    capabilities: container.CapabilityAdd ?? container.CapabilityDrop,
    ulimits: container.Ulimits,
    pids: task.Resources?.Limits?.Pids,
    sysctls: container.Sysctls,
    'max replicas': task.Placement?.MaxReplicas,
  };
  return Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [name]));
}

// swarm/helpers.go, adjustForAPIVersion
test("a service keeps only the fields of the client's API version", () => {
  const first = ['sysctls', 'max replicas'];
  const second = ['capabilities', 'ulimits', 'pids', ...first];
  const third = ['seccomp', 'apparmor', 'no new privileges', 'start interval', ...second];
  expect(kept('')).toEqual(['tmpfs options', 'oom', ...third]);
  expect(kept('/v1.46')).toEqual(['tmpfs options', 'oom', ...third]);
  expect(kept('/v1.45')).toEqual(third);
  expect(kept('/v1.43')).toEqual(second);
  expect(kept('/v1.40')).toEqual(first);
  expect(kept('/v1.39')).toEqual([]);
});

test('a job from a client that predates jobs becomes an ordinary service', () => {
  const bench = EngineHarness.assembled(1, 0);
  const job = { ...newest, Mode: { ReplicatedJob: {} } };
  bench.send('manager1', 'POST', '/v1.40/services/create', job);
  expect(bench.get<api.Service>('manager1', '/services/web').Spec.Mode).toEqual({
    Replicated: { Replicas: 1 },
  });
});

// daemon/cluster/services.go, CreateService and imageWithDigestString
describe('before 1.30 the engine asks the registry for the digest', () => {
  test('and pins the image', () => {
    const bench = EngineHarness.assembled(1, 0);
    const { Descriptor } = bench.get<api.Distribution>('manager1', '/distribution/nginx/json');
    bench.send('manager1', 'POST', '/v1.29/services/create', newest);
    const { Spec, Version } = bench.get<api.Service>('manager1', '/services/web');
    expect(Spec.TaskTemplate.ContainerSpec?.Image).toBe(`nginx:latest@${Descriptor.digest}`);
    bench.send('manager1', 'POST', `/v1.30/services/web/update?version=${Version.Index}`, newest);
    const { Spec: now } = bench.get<api.Service>('manager1', '/services/web');
    expect(now.TaskTemplate.ContainerSpec?.Image).toBe('nginx');
  });

  test('and warns when there is none', () => {
    const bench = EngineHarness.assembled(1, 0);
    bench.swarm.scriptImage('nginx', { pull: { kind: 'unknown' } });
    const { status, text } = bench.send('manager1', 'POST', '/v1.29/services/create', newest);
    expect(status).toBe(201);
    expect(text).toContain('image nginx could not be accessed on a registry to record\\nits digest.');
  });
});

// swarm/cluster_routes.go
test('config and secret templating requires 1.37', () => {
  const bench = EngineHarness.assembled(1, 0);
  for (const what of ['config', 'secret']) {
    const file = { Name: 'f', Data: 'YQ==', Templating: { Name: 'golang' } };
    expect(statusAndMessage(bench.send('manager1', 'POST', `/v1.36/${what}s/create`, file))).toEqual([
      400,
      `${what} templating is not supported on the specified API version: 1.36`,
    ]);
    expect(bench.send('manager1', 'POST', `/v1.37/${what}s/create`, file).status).toBe(201);
  }
});

// swarm/cluster_routes.go, initCluster
test('address pools require 1.39, the data path port 1.40', () => {
  const begun = (version: string): readonly unknown[] => {
    const bench = EngineHarness.bare(1, 0);
    const body = {
      ListenAddr: '0.0.0.0:2377',
      DefaultAddrPool: ['10.9.0.0/16'],
      SubnetSize: 25,
      DataPathPort: 5000,
    };
    expect(bench.send('manager1', 'POST', `/${version}/swarm/init`, body).status).toBe(200);
    const { DefaultAddrPool, SubnetSize, DataPathPort } = bench.get<api.Swarm>('manager1', '/swarm');
    return [DefaultAddrPool, SubnetSize, DataPathPort];
  };
  expect(begun('v1.38')).toEqual([['10.0.0.0/8'], 24, 4789]);
  expect(begun('v1.39')).toEqual([['10.9.0.0/16'], 25, 4789]);
  expect(begun('v1.40')).toEqual([['10.9.0.0/16'], 25, 5000]);
});

// system/system_routes.go, getInfo, and system/info_response.go: with old fields, all are ordered by name.
test('info has the fields that a client expects', () => {
  const bench = EngineHarness.assembled(1, 0);
  const info = (version: string): Record<string, unknown> => bench.get('manager1', `/${version}/info`);
  expect(info('v1.50')).not.toHaveProperty('BridgeNfIptables');
  const old = info('v1.24');
  expect(old).toMatchObject({
    BridgeNfIptables: false,
    BridgeNfIp6tables: false,
    RuncCommit: { ID: '', Expected: '' },
    SecurityOptions: ['seccomp', 'cgroupns'],
    RegistryConfig: { AllowNondistributableArtifactsCIDRs: null },
  });
  expect(Object.keys(old)).toEqual(Object.keys(old).sort());
  expect(info('v1.49')).not.toHaveProperty('RuncCommit.Expected');
  expect(info('v1.47')).not.toHaveProperty('RegistryConfig.AllowNondistributableArtifactsCIDRs');
});

// volume/volume_routes.go
test('cluster volumes require 1.42', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.send('manager1', 'POST', '/volumes/create', { Name: 'far', Driver: 'csi', ClusterVolumeSpec: {} });
  const listed = (version: string) =>
    bench.get<api.VolumeList>('manager1', `/${version}/volumes`).Volumes?.map((volume) => volume?.Name);
  expect(listed('v1.42')).toEqual(['far']);
  expect(listed('v1.41')).toEqual([]);
  expect(bench.send('manager1', 'GET', '/v1.41/volumes/far').status).toBe(404);
  expect(bench.send('manager1', 'DELETE', '/v1.41/volumes/far').status).toBe(404);
  expect(bench.send('manager1', 'DELETE', '/v1.42/volumes/far').status).toBe(204);
});

// image/image_routes.go, getImagesJSON
test('images have VirtualSize before 1.44, and accept `filter` before 1.41', () => {
  const bench = EngineHarness.assembled(1, 0);
  for (const name of ['nginx', 'redis'])
    bench.send('manager1', 'POST', `/images/create?fromImage=${name}&tag=1`);
  const list = (target: string) => bench.get<readonly api.ImageSummary[]>('manager1', target);
  expect(list('/v1.44/images/json')[0]).not.toHaveProperty('VirtualSize');
  expect(list('/v1.43/images/json')[0]).toHaveProperty('VirtualSize', 0);
  expect(list('/v1.41/images/json?filter=nginx')).toHaveLength(2);
  expect(list('/v1.40/images/json?filter=nginx').map(({ RepoTags }) => RepoTags)).toEqual([['nginx:1']]);
});

// container/container_routes.go and swarm/helpers.go: getContainersLogs, swarmLogs
test('logs always use the raw stream type before 1.42', () => {
  const bench = EngineHarness.assembled(1, 0);
  bench.send('manager1', 'POST', '/services/create', { ...newest, Mode: { Replicated: {} } });
  bench.swarm.advance(10_000_000);
  const type = (version: string) =>
    bench.send('manager1', 'GET', `/${version}/services/web/logs?stdout=1`).headers.get('content-type');
  expect(type('v1.42')).toBe('application/vnd.docker.multiplexed-stream');
  expect(type('v1.41')).toBe('application/vnd.docker.raw-stream');
});
