// The request bodies of the routes for the swarm and its objects.

import { configSpec, secretSpec } from '../../../../src/simulation/engine/api/file.ts';
import { authConfig } from '../../../../src/simulation/engine/api/image.ts';
import { networkCreateRequest } from '../../../../src/simulation/engine/api/network.ts';
import { nodeSpec } from '../../../../src/simulation/engine/api/node.ts';
import { serviceSpec } from '../../../../src/simulation/engine/api/service.ts';
import {
  swarmInitRequest,
  swarmJoinRequest,
  swarmSpec,
} from '../../../../src/simulation/engine/api/swarm.ts';
import { volumeCreateRequest, volumeUpdateRequest } from '../../../../src/simulation/engine/api/volume.ts';
import { effectiveMounts, healthCheck, storedMounts } from './containers.ts';
import {
  at,
  each,
  type FieldTable,
  get,
  ids,
  known,
  post,
  type Samples,
  second,
  nanosecondsPerSecond as seconds,
  sendTo,
} from './samples.ts';

const task = (value: object): object => ({ TaskTemplate: value });
const container = (value: object): object => task({ ContainerSpec: value });
const file = { Name: 'file', UID: '7', GID: '8', Mode: 0o400 };
const attachment = { Target: ids.network, Aliases: ['store'] };
const updateConfig = {
  Parallelism: 2,
  Delay: seconds,
  FailureAction: 'continue',
  Monitor: 2 * seconds,
  MaxFailureRatio: 0.5,
  Order: 'start-first',
};
const bind = { Type: 'bind', Source: '/tmp', Target: '/a' };
const generic = [
  { DiscreteResourceSpec: { Kind: 'gpu', Value: 2 } },
  { NamedResourceSpec: { Kind: 'fpga', Value: 'a' } },
];

const createService: FieldTable = {
  route: 'POST /services/create',
  title: 'Service',
  type: serviceSpec,
  base: { Name: 'web', ...container({ Image: 'nginx', Mounts: [bind] }) },
  send: sendTo('/services/create'),
  read: (bench) => get(bench, '/services/web').Spec,
  effective: [
    container({
      Labels: { a: 'b' },
      Command: ['a'],
      Args: ['b'],
      Hostname: 'box',
      Env: ['A=1'],
      Dir: '/tmp',
      User: '7',
      Groups: ['50'],
      Init: true,
      StopSignal: 'SIGINT',
      TTY: true,
      OpenStdin: true,
      ReadOnly: true,
      Mounts: effectiveMounts,
      StopGracePeriod: seconds,
      Healthcheck: healthCheck,
      Hosts: ['192.0.2.1 a'],
      DNSConfig: { Nameservers: ['192.0.2.53'], Search: ['corp.example'], Options: ['timeout:3'] },
      Secrets: [{ File: file, SecretID: ids.secret, SecretName: 'key' }],
      Configs: [{ File: { ...file, Name: 'other' }, ConfigID: ids.config, ConfigName: 'motd' }],
      Isolation: 'hyperv',
    }),
    task({
      Resources: { Reservations: { NanoCPUs: 1e9, MemoryBytes: 1e8, GenericResources: generic } },
      RestartPolicy: { Condition: 'on-failure', Delay: seconds, MaxAttempts: 2, Window: 3 * seconds },
      Placement: {
        Constraints: ['node.role==worker'],
        Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }],
        MaxReplicas: 2,
        Platforms: [{ Architecture: 'amd64', OS: 'linux' }],
      },
      Networks: [attachment],
      LogDriver: { Name: 'local', Options: { labels: 'a' } },
      ForceUpdate: 1,
      Runtime: 'container',
    }),
    { Labels: { a: 'b' }, UpdateConfig: updateConfig, RollbackConfig: updateConfig, Networks: [attachment] },
    ...each({ Replicated: { Replicas: 2 }, Global: {}, GlobalJob: {} }, 'Mode'),
    at('Mode.ReplicatedJob', { MaxConcurrent: 2, TotalCompletions: 3 }),
    at('EndpointSpec', {
      Mode: 'dnsrr',
      Ports: [{ Protocol: 'udp', TargetPort: 53, PublishedPort: 5353, PublishMode: 'host' }],
    }),
  ],
  stored: [
    container({
      Privileges: {
        SELinuxContext: { Disable: true, User: 'a', Role: 'b', Type: 'c', Level: 'd' },
        Seccomp: { Mode: 'custom', Profile: 'e30=' },
        AppArmor: { Mode: 'disabled' },
        NoNewPrivileges: true,
      },
      Mounts: storedMounts,
      Sysctls: { 'net.core.somaxconn': '1024' },
      CapabilityAdd: ['CAP_NET_ADMIN'],
      CapabilityDrop: ['ALL'],
      Ulimits: [{ Name: 'nofile', Soft: 10, Hard: 20 }],
      OomScoreAdj: 100,
    }),
    ...each({ File: 'a', Registry: 'b' }, 'TaskTemplate.ContainerSpec.Privileges.CredentialSpec'),
    container({
      Privileges: { CredentialSpec: { Config: ids.config } },
      Configs: [{ Runtime: {}, ConfigID: ids.config, ConfigName: 'motd' }],
    }),
    task({ Resources: { Limits: { NanoCPUs: 1e9, MemoryBytes: 1e8, Pids: 50 } } }),
    task({ Networks: [{ ...attachment, DriverOpts: { a: 'b' } }] }),
    { Networks: [{ ...attachment, DriverOpts: { a: 'b' } }] },
    at('EndpointSpec.Ports', [{ Name: 'http', TargetPort: 80 }]),
  ],
  discarded: [
    container({
      Mounts: [
        {
          ...bind,
          Consistency: 'cached',
          BindOptions: { CreateMountpoint: true, ReadOnlyNonRecursive: true, ReadOnlyForceRecursive: true },
          ImageOptions: { Subpath: 'a' },
          ClusterOptions: {},
        },
      ],
    }),
  ],
  refused: [task({ Runtime: 'plugin', PluginSpec: {} })],
  rejected: [
    [task({ Runtime: 'attachment', NetworkAttachmentSpec: { ContainerID: 'a' } }), 'unsupported runtime'],
  ],
};

const heartbeat = { Dispatcher: { HeartbeatPeriod: 7 * seconds } };
const certificate = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';

function swarmSamples(
  nest: (value: object) => object,
): Required<Pick<Samples, 'effective' | 'stored' | 'observed' | 'discarded'>> {
  return {
    effective: [
      { Name: 'default', Labels: { a: 'b' }, Orchestration: { TaskHistoryRetentionLimit: 9 }, ...heartbeat },
      { Raft: { SnapshotInterval: 500, LogEntriesForSlowFollowers: 50 } },
      {
        CAConfig: { NodeCertExpiry: 7200 * seconds, ForceRotate: 1 },
        EncryptionConfig: { AutoLockManagers: true },
      },
    ].map(nest),
    stored: [
      { Raft: { KeepOldSnapshots: 2, ElectionTick: 20, HeartbeatTick: 2 } },
      at('CAConfig.ExternalCAs', [
        { Protocol: 'cfssl', URL: 'https://ca.example', Options: { a: 'b' }, CACert: certificate },
      ]),
    ].map(nest),
    observed: [nest({ CAConfig: { SigningCACert: certificate, SigningCAKey: 'key' } })],
    discarded: [nest({ TaskDefaults: { LogDriver: { Name: 'local', Options: { a: 'b' } } } })],
  };
}

const updateSwarm: FieldTable = {
  route: 'POST /swarm/update',
  title: 'Swarm',
  type: swarmSpec,
  base: {},
  send: sendTo(`/swarm/update?version=${known('/swarm').Version.Index}`),
  read: (bench) => {
    const { Spec, TLSInfo } = get(bench, '/swarm');
    return { ...Spec, TLSInfo };
  },
  ...swarmSamples((value) => value),
};

const initial = swarmSamples((Spec) => ({ Spec }));
const addresses = each({ ListenAddr: '0.0.0.0:3000', AdvertiseAddr: '192.0.2.7' });

const initSwarm: FieldTable = {
  route: 'POST /swarm/init',
  title: 'Swarm init',
  type: swarmInitRequest,
  base: { ListenAddr: '0.0.0.0' },
  send: (bench, value) =>
    bench.send('ForceNewCluster' in value ? 'manager1' : 'worker1', 'POST', '/swarm/init', value),
  read: (bench) => {
    const { Swarm: swarm } = get(bench, '/info', 'worker1');
    if (swarm.NodeID === '') return 'the swarm of manager1 was kept';
    const { Spec, ManagerStatus } = get(bench, `/nodes/${swarm.NodeID}`, 'worker1');
    const { UnlockKey } = get(bench, '/swarm/unlockkey', 'worker1');
    return { ...swarm.Cluster, Availability: Spec.Availability, ManagerStatus, UnlockKey };
  },
  ...initial,
  effective: [
    ...initial.effective,
    { DataPathPort: 7789, Availability: 'drain', DefaultAddrPool: ['10.20.0.0/16'], SubnetSize: 26 },
  ],
  observed: [
    ...initial.observed,
    ...addresses,
    { ForceNewCluster: true },
    { AutoLockManagers: true, Spec: { EncryptionConfig: { AutoLockManagers: true } } },
  ],
  ignored: [{ DataPathAddr: 'eth0' }],
};

const joinSwarm: FieldTable = {
  route: 'POST /swarm/join',
  title: 'Swarm join',
  type: swarmJoinRequest,
  base: { ListenAddr: '0.0.0.0', RemoteAddrs: ['manager1'], JoinToken: known('/swarm').JoinTokens.Manager },
  send: sendTo('/swarm/join', 'worker1'),
  read: (bench) => {
    bench.swarm.advance(second);
    const { Spec, ManagerStatus } = get(bench, '/nodes/worker1');
    return { ...Spec, ManagerStatus };
  },
  effective: [{ Availability: 'drain' }],
  observed: addresses,
  ignored: [{ DataPathAddr: 'eth0' }],
};

const updateNode: FieldTable = {
  route: 'POST /nodes/{}/update',
  title: 'Node',
  type: nodeSpec,
  base: { Role: 'manager' },
  send: sendTo(`/nodes/manager1/update?version=${known('/nodes/manager1').Version.Index}`),
  read: (bench) => get(bench, '/nodes')[0].Spec,
  effective: [{ Name: 'first', Labels: { a: 'b' }, Availability: 'pause' }],
};

const templating = { Labels: { a: 'b' }, Templating: { Name: 'golang' } };
const templatingOptions = { Templating: { Name: 'golang', Options: { a: 'b' } } };

const createConfig: FieldTable = {
  route: 'POST /configs/create',
  title: 'Config',
  type: configSpec,
  base: { Name: 'new', Data: 'YQ==' },
  send: sendTo('/configs/create'),
  read: (bench) => get(bench, '/configs/new').Spec,
  effective: [{ ...templating, Data: 'Yg==' }],
  stored: [templatingOptions],
};

const createSecret: FieldTable = {
  ...createConfig,
  route: 'POST /secrets/create',
  title: 'Secret',
  type: secretSpec,
  send: sendTo('/secrets/create'),
  read: (bench) => get(bench, '/secrets/new').Spec,
  effective: [templating, { Driver: { Name: 'vault' } }],
  stored: [templatingOptions, { Driver: { Name: 'vault', Options: { a: 'b' } } }],
};

const topology = [{ Segments: { zone: 'a' } }];
const placement = {
  Group: 'disks',
  AccessMode: { Scope: 'multi', Sharing: 'all', BlockVolume: {} },
  AccessibilityRequirements: { Requisite: topology, Preferred: topology },
};
const pluginSettings = {
  AccessMode: { MountVolume: { FsType: 'xfs', MountFlags: ['noatime'] } },
  CapacityRange: { RequiredBytes: 1, LimitBytes: 2 },
  Secrets: [{ Key: 'a', Secret: ids.secret }],
};

const createVolume: FieldTable = {
  route: 'POST /volumes/create',
  title: 'Volume',
  type: volumeCreateRequest,
  base: { Name: 'new' },
  send: sendTo('/volumes/create'),
  read: (bench) => {
    const volume = get(bench, '/volumes/new');
    return { ...volume, DriverOpts: volume.Options, ClusterVolumeSpec: volume.ClusterVolume?.Spec };
  },
  effective: [
    { Labels: { a: 'b' }, DriverOpts: { type: 'tmpfs', device: 'tmpfs' } },
    { Driver: 'csi', ClusterVolumeSpec: { ...placement, Availability: 'pause' } },
  ],
  stored: [{ Driver: 'csi', ClusterVolumeSpec: pluginSettings }],
};

const updateVolume: FieldTable = {
  route: 'PUT /volumes/{*}',
  title: 'Volume update',
  type: volumeUpdateRequest,
  base: {},
  send: sendTo(
    `/volumes/disk?version=${known('/volumes/disk').ClusterVolume.Version.Index}`,
    'manager1',
    'PUT',
  ),
  read: (bench) => get(bench, '/volumes/disk').ClusterVolume,
  effective: [{ Spec: { Availability: 'drain' } }],
  discarded: [{ Spec: placement }, { Spec: pluginSettings }],
};

const ipam = { Subnet: '10.7.0.0/16', IPRange: '10.7.1.0/24', Gateway: '10.7.0.9' };

const createNetwork: FieldTable = {
  route: 'POST /networks/create',
  title: 'Network',
  type: networkCreateRequest,
  base: { Name: 'new' },
  send: (bench, value) => {
    post(bench, '/networks/create', { Name: 'settings', ConfigOnly: true });
    bench.send('manager1', 'DELETE', '/networks/ingress');
    return bench.send('manager1', 'POST', '/networks/create', value);
  },
  read: (bench) => {
    bench.swarm.advance(second);
    return get(bench, '/networks/new');
  },
  effective: [
    ...['bridge', 'overlay'].flatMap((Driver) => [
      { Driver, Internal: true, Attachable: true, EnableIPv4: true, Labels: { a: 'b' } },
      {
        Driver,
        IPAM: { Driver: 'default', Config: [ipam] },
        Options: { 'com.docker.network.driver.mtu': '1400' },
      },
    ]),
    { IPAM: { Config: [{ ...ipam, AuxiliaryAddresses: { a: '10.7.1.1' } }] } },
    { Driver: 'bridge', Scope: 'swarm' },
    { ConfigOnly: true },
    { ConfigFrom: { Network: 'settings' } },
    { Driver: 'overlay', Ingress: true },
  ],
  stored: ['bridge', 'overlay'].flatMap((Driver) => [
    { Driver, EnableIPv6: true },
    { Driver, IPAM: { Options: { a: 'b' } } },
  ]),
  refused: [{ EnableIPv4: false, EnableIPv6: true }, { IPAM: { Driver: 'null' } }],
};

const login: FieldTable = {
  route: 'POST /auth',
  title: 'Login',
  type: authConfig,
  base: { username: 'ada', password: 'word' },
  send: sendTo('/auth'),
  read: (_, { text }) => text,
  ignored: each({ serveraddress: 'registry.example', identitytoken: 'a', registrytoken: 'b' }),
  discarded: each({ auth: 'YQ==', email: 'ada@example.org' }),
};

export const swarmTables: readonly FieldTable[] = [
  ...[createService, updateSwarm, initSwarm, joinSwarm, updateNode, createConfig, createSecret],
  ...[createVolume, updateVolume, createNetwork, login],
];
