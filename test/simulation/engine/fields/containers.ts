// The request bodies of the routes for containers.

import { containerConfig } from '../../../../src/simulation/engine/api/container.ts';
import { execOptions, execStartOptions } from '../../../../src/simulation/engine/api/exec.ts';
import { containerUpdateRequest } from '../../../../src/simulation/engine/api/host-config.ts';
import { createRequest } from '../../../../src/simulation/engine/containers/request.ts';
import {
  connectRequest,
  disconnectRequest,
} from '../../../../src/simulation/engine/routes/container-create.ts';
import {
  at,
  each,
  type FieldTable,
  get,
  nanosecondsPerSecond,
  post,
  type Samples,
  sendTo,
} from './samples.ts';

const megabyte = 1024 * 1024;

export const healthCheck = {
  Test: ['CMD', 'true'],
  Interval: 2 * nanosecondsPerSecond,
  Timeout: 3 * nanosecondsPerSecond,
  StartPeriod: 4 * nanosecondsPerSecond,
  StartInterval: 5 * nanosecondsPerSecond,
  Retries: 6,
};

export const effectiveMounts = [
  { Type: 'bind', Source: '/tmp', Target: '/a', ReadOnly: true },
  { Type: 'volume', Source: 'one', Target: '/b', VolumeOptions: { Labels: { a: 'b' }, Subpath: 'sub' } },
  {
    Type: 'volume',
    Source: 'two',
    Target: '/c',
    VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'tmpfs', device: 'tmpfs' } } },
  },
];

export const storedMounts = [
  { Type: 'bind', Source: '/tmp', Target: '/a', BindOptions: { Propagation: 'rshared', NonRecursive: true } },
  { Type: 'volume', Source: 'one', Target: '/b', VolumeOptions: { NoCopy: true } },
  { Type: 'tmpfs', Target: '/c', TmpfsOptions: { SizeBytes: 1024, Mode: 0o700, Options: [['exec']] } },
];

const bind = { Type: 'bind', Source: '/tmp', Target: '/d' };

const settings = {
  Hostname: 'box',
  Domainname: 'corp.example',
  User: '7',
  ExposedPorts: { '80/tcp': {} },
  Tty: true,
  OpenStdin: true,
  StdinOnce: true,
  Env: ['A=1'],
  Cmd: ['a'],
  Healthcheck: healthCheck,
  Volumes: { '/data': {} },
  WorkingDir: '/tmp',
  Entrypoint: ['echo'],
  MacAddress: '02:00:00:00:00:01',
  Labels: { a: 'b' },
  StopSignal: 'SIGINT',
  StopTimeout: 3,
};

const storedSettings = {
  AttachStdin: true,
  AttachStdout: true,
  AttachStderr: true,
  ArgsEscaped: true,
  OnBuild: ['RUN true'],
  Shell: ['ash', '-c'],
};

/** What `docker update` can change. */
const limits = [
  { CpuShares: 512, Memory: 64 * megabyte, MemorySwap: 96 * megabyte, MemoryReservation: 32 * megabyte },
  { NanoCpus: 500_000_000, BlkioWeight: 300, CpusetCpus: '0', CpusetMems: '0', PidsLimit: 50 },
  { CpuPeriod: 20_000, CpuQuota: 10_000 },
];

const throttle = [{ Path: '/dev/sda', Rate: 100 }];
const fixedLimits = {
  CgroupParent: 'own.slice',
  BlkioWeightDevice: [{ Path: '/dev/sda', Weight: 100 }],
  BlkioDeviceReadBps: throttle,
  BlkioDeviceWriteBps: throttle,
  BlkioDeviceReadIOps: throttle,
  BlkioDeviceWriteIOps: throttle,
  DeviceCgroupRules: ['c 1:3 mr'],
  KernelMemoryTCP: 64 * megabyte,
  Ulimits: [{ Name: 'nofile', Soft: 10, Hard: 20 }],
  CpuCount: 2,
};

/** Not available with cgroup v2. */
const discardedLimits = {
  KernelMemory: 64 * megabyte,
  MemorySwappiness: 10,
  OomKillDisable: true,
  CpuPercent: 50,
};
const devices = { Devices: [{ PathOnHost: '/dev/fuse' }], DeviceRequests: [{ Count: -1 }] };
const restartPolicy = { RestartPolicy: { Name: 'on-failure', MaximumRetryCount: 2 } };

function endpointSamples(path: string): Required<Omit<Samples, 'observed' | 'ignored'>> {
  return {
    effective: each({ IPAMConfig: { IPv4Address: '10.9.0.7' }, Aliases: ['store'] }, path),
    stored: each(
      {
        IPAMConfig: { LinkLocalIPs: ['169.254.8.8'] },
        MacAddress: '02:00:00:00:00:01',
        DriverOpts: { a: 'b' },
        GwPriority: 2,
      },
      path,
    ),
    // The daemon sets these when the container starts.
    discarded: [
      at(path, {
        ...{ NetworkID: 'a', EndpointID: 'b', Gateway: '10.9.0.9', IPAddress: '10.9.0.8', IPPrefixLen: 8 },
        ...{ IPv6Gateway: '::1', GlobalIPv6Address: '::2', GlobalIPv6PrefixLen: 64, DNSNames: ['c'] },
      }),
    ],
    refused: each({ IPAMConfig: { IPv6Address: '2001:db8::1' }, Links: ['running:other'] }, path),
    rejected: [
      [at(path, { MacAddress: '02' }), 'invalid MAC address 02'],
      [at(path, { IPAMConfig: { IPv4Address: 'a' } }), 'invalid IPv4 address: a'],
      [
        at(path, { DriverOpts: { 'com.docker.network.endpoint.sysctls': 'a=1' } }),
        'unrecognised network interface',
      ],
    ],
  };
}

const endpoint = endpointSamples('NetworkingConfig.EndpointsConfig.side');
const host = (value: object): object => ({ HostConfig: value });
const { MacAddress, ...effectiveSettings } = settings;

const create: FieldTable = {
  route: 'POST /containers/create',
  title: 'Container',
  type: createRequest,
  base: {
    Image: 'redis',
    HostConfig: { NetworkMode: 'side' },
    NetworkingConfig: { EndpointsConfig: { side: {} } },
  },
  send: sendTo('/containers/create?name=new'),
  read: (bench) => {
    const { Config, HostConfig, NetworkSettings } = get(bench, '/containers/new/json');
    return { ...Config, HostConfig, NetworkingConfig: { EndpointsConfig: NetworkSettings.Networks } };
  },
  effective: [
    effectiveSettings,
    host({
      ...restartPolicy,
      Binds: ['/tmp:/e:ro'],
      LogConfig: { Type: 'local', Config: { labels: 'a' } },
      PortBindings: { '80/tcp': [{ HostIp: '127.0.0.1', HostPort: '8080' }] },
      VolumeDriver: 'local',
      VolumesFrom: ['idle'],
      Dns: ['192.0.2.53'],
      DnsOptions: ['timeout:3'],
      DnsSearch: ['corp.example'],
      ExtraHosts: ['a:192.0.2.1'],
      GroupAdd: ['50'],
      ReadonlyRootfs: true,
      Tmpfs: { '/f': 'ro' },
      Mounts: [...effectiveMounts, { ...bind, Source: '/srv/new', BindOptions: { CreateMountpoint: true } }],
      Init: true,
    }),
    { ExposedPorts: { '80/tcp': {} }, HostConfig: { AutoRemove: true, PublishAllPorts: true } },
    ...endpoint.effective,
  ],
  stored: [
    { ...storedSettings, MacAddress },
    ...limits.map(host),
    host({
      ...fixedLimits,
      ContainerIDFile: '/tmp/id',
      ConsoleSize: [24, 80],
      Annotations: { a: 'b' },
      CapAdd: ['NET_ADMIN'],
      CapDrop: ['ALL'],
      CgroupnsMode: 'host',
      IpcMode: 'shareable',
      Cgroup: 'container:running',
      OomScoreAdj: 100,
      Privileged: true,
      SecurityOpt: ['label=disable', 'no-new-privileges:true'],
      StorageOpt: { size: '1G' },
      UsernsMode: 'host',
      ShmSize: megabyte,
      Sysctls: { 'net.core.somaxconn': '1024' },
      Runtime: 'io.containerd.runc.v2',
      Isolation: 'default',
      MaskedPaths: ['/a'],
      ReadonlyPaths: ['/b'],
      Mounts: [
        ...storedMounts,
        { ...bind, Consistency: 'cached', BindOptions: { ReadOnlyNonRecursive: true } },
        { ...bind, Target: '/e', BindOptions: { ReadOnlyForceRecursive: true }, ClusterOptions: {} },
      ],
    }),
    ...endpoint.stored,
  ],
  discarded: [host(discardedLimits), ...endpoint.discarded],
  refused: [
    { NetworkDisabled: true },
    ...each({ ...devices, Links: ['running:other'], PidMode: 'host', UTSMode: 'host' }, 'HostConfig'),
    ...each({ NetworkMode: 'container:running', IpcMode: 'container:running' }, 'HostConfig'),
    host({ Mounts: [{ Type: 'image', Source: 'alpine', Target: '/a', ImageOptions: { Subpath: 'bin' } }] }),
    ...endpoint.refused,
  ],
  rejected: [
    [host({ CpuRealtimePeriod: 1 }), 'kernel does not support CPU real-time scheduler'],
    [host({ CpuRealtimeRuntime: 1 }), 'kernel does not support CPU real-time scheduler'],
    [host({ IOMaximumIOps: 1 }), 'QoS maximum IOPs configuration is not supported on linux'],
    [host({ IOMaximumBandwidth: 1 }), 'QoS maximum bandwidth configuration is not supported on linux'],
    [host({ Isolation: 'hyperv' }), "invalid isolation (hyperv): linux only supports 'default'"],
    [host({ CapDrop: ['wings'] }), 'invalid CapDrop: unknown capability: "CAP_WINGS"'],
    [host({ OomScoreAdj: 1001 }), 'Invalid value 1001, range for oom score adj is [-1000, 1000]'],
    [host({ MemorySwap: 64 * megabyte }), 'You should always set the Memory limit'],
    [host({ CpusetMems: '0-3' }), 'Requested memory nodes are not available - requested 0-3, available: 0'],
    [host({ SecurityOpt: ['a'] }), 'invalid --security-opt 1: "a"'],
    [host({ IpcMode: 'a' }), 'invalid IPC mode: a'],
    [host({ Sysctls: { 'net.ipv4.conf.eth0.forwarding': '1' } }), 'must be supplied using driver option'],
    [host({ VolumeDriver: 'far', Binds: ['one:/a'] }), 'error looking up volume plugin far'],
    [host({ Binds: ['one:/a:ro,rw'] }), 'invalid mode: ro,rw'],
    [
      host({ Mounts: [{ ...bind, VolumeOptions: {} }] }),
      'VolumeOptions must not be specified on mount type "bind"',
    ],
    [
      host({ Mounts: [{ Type: 'volume', Source: 'one', Target: '/a', VolumeOptions: { Subpath: '../b' } }] }),
      'subpath must be a relative path within the volume',
    ],
    [
      host({ Mounts: [{ Type: 'tmpfs', Target: '/a', TmpfsOptions: { Options: [['a']] } }] }),
      'invalid option: a',
    ],
    ...endpoint.rejected,
  ],
};

const update: FieldTable = {
  route: 'POST /containers/{}/update',
  title: 'Container update',
  type: containerUpdateRequest,
  base: {},
  send: sendTo('/containers/idle/update'),
  read: (bench) => get(bench, '/containers/idle/json').HostConfig,
  effective: [restartPolicy],
  stored: [...limits, { CpuRealtimePeriod: 2000, CpuRealtimeRuntime: 1000 }],
  discarded: [{ ...fixedLimits, ...discardedLimits, ...devices }],
  rejected: each({ IOMaximumIOps: 1, IOMaximumBandwidth: 1 }).map((sample) => [
    sample,
    'Invalid QoS settings',
  ]),
};

const commit: FieldTable = {
  route: 'POST /commit',
  title: 'Commit',
  type: containerConfig,
  base: {},
  send: sendTo('/commit?container=idle&repo=copy'),
  read: (bench) => get(bench, '/images/copy/json').Config,
  refused: each({ ...settings, ...storedSettings, Image: 'redis', NetworkDisabled: true }),
};

const connect: FieldTable = {
  route: 'POST /networks/{}/connect',
  title: 'Network connection',
  type: connectRequest,
  base: { Container: 'idle', EndpointConfig: {} },
  send: sendTo('/networks/side/connect'),
  read: (bench) => ({ EndpointConfig: get(bench, '/containers/idle/json').NetworkSettings.Networks.side }),
  ...endpointSamples('EndpointConfig'),
};

const disconnect: FieldTable = {
  route: 'POST /networks/{}/disconnect',
  title: 'Network disconnection',
  type: disconnectRequest,
  base: { Container: 'running' },
  send: (bench, value) =>
    bench.send('manager1', 'POST', `/networks/${'Force' in value ? 'gone' : 'bridge'}/disconnect`, value),
  read: (bench) => get(bench, '/containers/running/json').NetworkSettings,
  rejected: [
    [{ Force: true }, 'is not connected to the network gone'],
    [{ Container: '' }, 'invalid name or ID supplied: ""'],
  ],
};

const probe = { Cmd: ['sh', '-c', 'echo $A $PWD; id -u; echo err >&2'] };

const exec: FieldTable = {
  route: 'POST /containers/{}/exec',
  title: 'Exec',
  type: execOptions,
  base: { ...probe, AttachStdout: true },
  send: sendTo('/containers/running/exec'),
  read: (bench, { text }) => {
    const { Id } = JSON.parse(text);
    const { ProcessConfig, OpenStdin, DetachKeys } = get(bench, `/exec/${Id}/json`);
    const output = bench.send('manager1', 'POST', `/exec/${Id}/start`, {}).text;
    return { output, AttachStdin: OpenStdin, Privileged: ProcessConfig.privileged, DetachKeys };
  },
  effective: [{ AttachStdin: true }],
  stored: [{ Privileged: true }],
  observed: each({
    User: '8',
    Tty: true,
    AttachStderr: true,
    DetachKeys: 'ctrl-x',
    Env: ['A=1'],
    WorkingDir: '/tmp',
  }),
  ignored: [{ ConsoleSize: [24, 80] }],
  discarded: [{ Detach: true }],
};

const execStart: FieldTable = {
  route: 'POST /exec/{}/start',
  title: 'Exec start',
  type: execStartOptions,
  base: {},
  send: (bench, value) => {
    const { Id } = post(bench, '/containers/running/exec', { ...probe, AttachStdout: true });
    return bench.send('manager1', 'POST', `/exec/${Id}/start`, value);
  },
  read: (_, { text }) => text,
  observed: each({ Detach: true, Tty: true }),
  ignored: [{ ConsoleSize: [24, 80] }],
};

export const containerTables: readonly FieldTable[] = [
  create,
  update,
  commit,
  connect,
  disconnect,
  exec,
  execStart,
];
