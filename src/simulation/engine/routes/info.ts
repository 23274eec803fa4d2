// The routes `/_ping`, `/version` and `/info`: the engine's properties and its role in the swarm (R-R217).

import { describeDaemon } from '../../cluster/daemon/daemon-json.ts';
import { advertisedIp } from '../../cluster/membership/address.ts';
import { listenIp } from '../../cluster/membership/listen.ts';
import { awaitsRestart } from '../../cluster/membership/restart.ts';
import type { NodeMemory } from '../../cluster/types.ts';
import { defaultListenPort } from '../../model/defaults.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { info as infoType } from '../api/info.ts';
import type * as api from '../api.ts';
import { stateOf } from '../containers/local-containers.ts';
import { formatInstant } from '../encoding/time.ts';
import { RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { configOf, type Engine, instantOf, queryTables, volatileStateOf } from '../node.ts';
import { infoAsOf } from '../older-versions.ts';
import { json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { startError, swarmState } from '../swarm-state.ts';
import { engineRelease, getVersion, kernelVersion } from '../version.ts';
import { toClusterInfo } from '../wire/cluster.ts';
import { toGenericResources } from '../wire/common.ts';

export const infoRoutes: readonly Route[] = [
  { method: 'HEAD', path: '/_ping', handle: ping },
  { method: 'GET', path: '/_ping', handle: ping },
  { method: 'GET', path: '/version', handle: getVersion },
  { method: 'GET', path: '/info', handle: info },
];

/** R-R111, R-R217. */
const twoManagersWarning =
  'WARNING: Running Swarm in a two-manager configuration. This configuration provides\n' +
  '         no fault tolerance, and poses a high risk to lose control over the cluster.\n' +
  '         Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the\n' +
  '         Swarm for fault-tolerance.';

function* swarmInfo(engine: Engine): Fiber<api.SwarmInfo> {
  const memory = volatileStateOf(engine);
  const { state, manager } = swarmState(memory);
  const isRestarted = memory.failure !== undefined && !awaitsRestart(memory);
  const inSwarm = state === 'active' || state === 'pending' || isRestarted;
  const summary = manager ? yield* clusterInfo(engine) : undefined;
  return {
    NodeID: inSwarm ? (memory.identity?.nodeId ?? '') : '',
    NodeAddr: inSwarm || memory.failure !== undefined ? nodeAddress(engine, memory.identity) : '',
    LocalNodeState: state,
    ControlAvailable: manager,
    Error: summary?.error ?? startError(memory, engine.view),
    RemoteManagers: inSwarm ? remoteManagers(engine, memory) : null,
    Nodes: summary?.nodes,
    Managers: summary?.managers,
    Cluster: summary?.cluster,
    Warnings: summary?.managers === 2 && state !== 'error' ? [twoManagersWarning] : undefined,
  };
}

/** A node that advertises no address reports the one that it listens on (moby: `GetAdvertiseAddress`). */
function nodeAddress(engine: Engine, identity: NodeMemory['identity']): string {
  return advertisedIp({ addr: listenIp(identity) ?? configOf(engine).addr }, identity);
}

interface ClusterSummary {
  readonly error: string;
  readonly nodes?: number;
  readonly managers?: number;
  readonly cluster?: api.ClusterInfo;
}

/** If the control API fails, the error is reported in the info and the request still succeeds. */
function* clusterInfo(engine: Engine): Fiber<ClusterSummary> {
  try {
    const { cluster, node, managers } = yield* queryTables(engine, 'cluster', 'node');
    const [own] = cluster;
    return {
      error: '',
      nodes: node.length,
      managers: managers.length,
      ...(own !== undefined && { cluster: toClusterInfo(own, engine.view) }),
    };
  } catch (error) {
    if (error instanceof RequestFailure) return { error: error.message };
    throw error;
  }
}

function remoteManagers(
  engine: Engine,
  { manager, agent }: NodeMemory,
): readonly { readonly NodeID: string; readonly Addr: string }[] | null {
  const known =
    manager === undefined || manager.store.version === 0
      ? [...(agent?.remotes.values() ?? [])].map(({ peer }) => ({
          NodeID: peer.nodeId,
          Addr: peer.addr ?? `${engine.swarm.world.addresses.first(peer.host)}:${defaultListenPort}`,
        }))
      : [...manager.members.values()].map(({ nodeId, addr }) => ({ NodeID: nodeId, Addr: addr }));
  const sorted = known.sort((a, b) => (a.Addr < b.Addr ? -1 : 1));
  return sorted.length === 0 ? null : sorted;
}

function* info(engine: Engine, { version }: RouteCall): Fiber<Reply> {
  const swarm = yield* swarmInfo(engine);
  const memory = volatileStateOf(engine);
  const { hostname, platform, resources, engineLabels, plugins } = describeDaemon(configOf(engine), memory);
  const containers = [...memory.daemon.containers.values()];
  const [running = 0, paused = 0] = ['running', 'paused'].map(
    (state) => containers.filter((container) => stateOf(container) === state).length,
  );
  const named = (type: string): readonly string[] =>
    plugins.filter((plugin) => plugin.type === type).map(({ name }) => name);
  const warnings = swarm.Warnings ?? [];
  const response: api.Info = {
    ...infoType.zero(),
    ID: uuidOf(engine.host),
    Containers: containers.length,
    ContainersRunning: running,
    ContainersPaused: paused,
    ContainersStopped: containers.length - running - paused,
    Images: memory.images.size,
    Driver: 'overlay2',
    DriverStatus: [
      ['Backing Filesystem', 'extfs'],
      ['Supports d_type', 'true'],
      ['Using metacopy', 'false'],
      ['Native Overlay Diff', 'true'],
      ['userxattr', 'false'],
    ],
    Plugins: { Volume: named('Volume'), Network: named('Network'), Authorization: null, Log: named('Log') },
    MemoryLimit: true,
    SwapLimit: true,
    CpuCfsPeriod: true,
    CpuCfsQuota: true,
    CPUShares: true,
    CPUSet: true,
    PidsLimit: true,
    IPv4Forwarding: true,
    SystemTime: formatInstant(instantOf(engine, engine.swarm.world.now)),
    LoggingDriver: 'json-file',
    CgroupDriver: 'systemd',
    CgroupVersion: '2',
    KernelVersion: kernelVersion,
    OperatingSystem: 'swarmlab',
    OSType: platform.os,
    Architecture: platform.architecture,
    IndexServerAddress: 'https://index.docker.io/v1/',
    RegistryConfig: {
      IndexConfigs: { 'docker.io': { Name: 'docker.io', Mirrors: [], Secure: true, Official: true } },
      InsecureRegistryCIDRs: ['::1/128', '127.0.0.0/8'],
      Mirrors: null,
    },
    NCPU: Math.floor(resources.nanoCpus / 1_000_000_000),
    MemTotal: resources.memoryBytes,
    GenericResources: resources.generic.length === 0 ? null : toGenericResources(resources.generic),
    DockerRootDir: '/var/lib/docker',
    Name: hostname,
    Labels: engineLabels.map(([key, value]) => `${key}=${value}`),
    ServerVersion: engineRelease(engine).version,
    Runtimes: { runc: { path: 'runc' } },
    DefaultRuntime: 'runc',
    Swarm: swarm,
    InitBinary: 'docker-init',
    SecurityOptions: ['name=seccomp,profile=builtin', 'name=cgroupns'],
    CDISpecDirs: ['/etc/cdi', '/var/run/cdi'],
    Warnings: warnings.length === 0 ? null : warnings,
  };
  return isOlder(version, '1.50') ? json(infoAsOf(response, version)) : typedJson(infoType, response);
}

/** The daemon ID, which is unrelated to the swarm node ID. */
function uuidOf(host: string): string {
  const digits = hexOf(`${host}/engine`, 32);
  return [0, 8, 12, 16, 20].map((at, part) => digits.slice(at, [8, 12, 16, 20, 32][part])).join('-');
}

/** The first request of every docker command. Handles GET and HEAD; the caller drops the body for HEAD. */
function ping(engine: Engine): Reply {
  const { state, manager } = swarmState(volatileStateOf(engine));
  const swarm = state === 'active' ? `active/${manager ? 'manager' : 'worker'}` : state;
  return {
    status: 200,
    type: 'text/plain; charset=utf-8',
    headers: [
      ['builder-version', '2'],
      ['cache-control', 'no-cache, no-store, must-revalidate'],
      ['pragma', 'no-cache'],
      ['swarm', swarm],
    ],
    body: 'OK',
  };
}
