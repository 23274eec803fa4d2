// Converts the body of `POST /containers/create` to a container's config, with the daemon's checks (moby:
// daemon/container.go, daemon/create.go and runconfig).

import type {
  ContainerConfig,
  ContainerNetwork,
  ContainerRestartPolicy,
  PortBinding,
} from '../agent/config.ts';
import { argvOf } from '../agent/container.ts';
import { configError, memoryLimitError, minMemoryBytes } from '../agent/validate-config.ts';
import { firstAddress } from '../cluster/local-networks.ts';
import { defaultStopGracePeriod } from '../model/defaults.ts';
import { second } from '../model/duration.ts';
import type { ImageConfig } from '../model/image-config.ts';
import { parseIp } from '../model/ip.ts';
import { quote } from '../model/quote.ts';
import { type ContainerUpdateRequest, hostConfig } from './api/host-config.ts';
import type * as api from './api.ts';
import { mountsOfRequest } from './container-mounts.ts';
import { type CreateRequest, requestedNetworkMode, storeRequest } from './container-request.ts';
import { RequestFailure } from './failure.ts';
import { bridgeSubnet, localNetworks, predefinedNetworks } from './local-networks.ts';
import { configOf, type Engine } from './node.ts';
import { fromMap } from './wire/common.ts';
import { fromContainerSpec } from './wire/container-spec.ts';
import { numberOf } from './wire/exact.ts';

/** Longer than any run, but still within the range of the clocks. */
export const maxGraceSeconds = 1_000_000_000;

/** @throws RequestFailure 400 for an invalid value, 501 for an option that is not simulated */
export function toContainerConfig(
  engine: Engine,
  name: string,
  request: CreateRequest,
  image: ImageConfig,
): ContainerConfig {
  const host = request.HostConfig ?? hostConfig.zero();
  checkSimulated(request, host);
  checkHealthCheck(request.Healthcheck);
  const { StopTimeout: timeout } = request;
  const config: ContainerConfig = {
    name,
    image: request.Image,
    entrypoint: request.Entrypoint ?? [],
    cmd: request.Cmd ?? [],
    env: request.Env ?? [],
    workingDir: request.WorkingDir,
    user: request.User,
    hostname: request.Hostname,
    tty: request.Tty,
    openStdin: request.OpenStdin,
    stdinOnce: request.StdinOnce,
    readOnly: host.ReadonlyRootfs,
    init: host.Init === true,
    mounts: mountsOfRequest(request, host),
    labels: fromMap(request.Labels),
    healthCheck: fromContainerSpec({ Healthcheck: request.Healthcheck }).healthCheck,
    stopSignal: request.StopSignal ?? '',
    stopTimeout:
      timeout === undefined
        ? defaultStopGracePeriod
        : Math.max(Math.min(numberOf(timeout), maxGraceSeconds), -1) * second,
    extraHosts: (host.ExtraHosts ?? []).map(hostsLine),
    networks: networksOf(engine, request),
    ports: portsOf(host, [...Object.keys(request.ExposedPorts ?? {}), ...image.exposedPorts]),
    logDriver: { name: host.LogConfig.Type, options: fromMap(host.LogConfig.Config) },
    restart: restartPolicyOf(host),
    autoRemove: host.AutoRemove,
    request: storeRequest(request),
  };
  const error = configError(config) ?? limitsError(engine, host) ?? machineError(engine, host);
  if (error !== undefined) throw invalid(error);
  const isCommandKnown = image.commandKnown || config.entrypoint.length > 0;
  if (isCommandKnown && argvOf({ config, image }).length === 0) throw invalid('no command specified');
  return config;
}

function invalid(message: string): RequestFailure {
  return new RequestFailure(400, message);
}

function notSimulated(option: string): RequestFailure {
  return new RequestFailure(501, `${option} is not simulated: leave the option out`);
}

/** Options that would change what a container does. Limits, capabilities and the like are stored and shown. */
function checkSimulated(request: CreateRequest, host: api.HostConfig): void {
  const isSet = (list: readonly unknown[] | null): boolean => list !== null && list.length > 0;
  const options: readonly (readonly [name: string, used: boolean])[] = [
    ['--link (HostConfig.Links)', isSet(host.Links)],
    ['--volumes-from (HostConfig.VolumesFrom)', isSet(host.VolumesFrom)],
    ['--volume-driver (HostConfig.VolumeDriver)', !['', 'local'].includes(host.VolumeDriver)],
    ['--dns (HostConfig.Dns)', isSet(host.Dns)],
    ['--dns-search (HostConfig.DnsSearch)', isSet(host.DnsSearch)],
    ['--device (HostConfig.Devices)', isSet(host.Devices)],
    ['--gpus (HostConfig.DeviceRequests)', isSet(host.DeviceRequests)],
    ['--network container:NAME (HostConfig.NetworkMode)', host.NetworkMode.startsWith('container:')],
    ['--pid (HostConfig.PidMode)', host.PidMode !== ''],
    ['--ipc container:NAME (HostConfig.IpcMode)', host.IpcMode.startsWith('container:')],
    ['--uts (HostConfig.UTSMode)', host.UTSMode !== ''],
    ['NetworkDisabled', request.NetworkDisabled === true],
  ];
  const [name] = options.find(([, used]) => used) ?? [];
  if (name !== undefined) throw notSimulated(name);
}

/** Converts `name:address` to a line of `/etc/hosts`. */
function hostsLine(entry: string): string {
  const [, name, given] = /^([^:]+):(.*)$/.exec(entry) ?? [];
  if (name === undefined || given === undefined) throw invalid(`bad format for add-host: ${quote(entry)}`);
  const address = given === 'host-gateway' ? `${bridgeSubnet}.1` : given;
  if (parseIp(address) === undefined) throw invalid(`invalid IP address in add-host: ${quote(given)}`);
  return `${address} ${name}`;
}

function checkHealthCheck(check: api.HealthConfig | undefined): void {
  for (const field of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const) {
    const nanoseconds = numberOf(check?.[field] ?? 0);
    if (nanoseconds !== 0 && nanoseconds < 1_000_000)
      throw invalid(`${field} in Healthcheck cannot be less than 1ms`);
  }
  if (numberOf(check?.Retries ?? 0) < 0) throw invalid('Retries in Healthcheck cannot be negative');
}

/** Why the daemon rejects these limits (moby: daemon/daemon_unix.go, verifyPlatformContainerResources). */
export function limitsError(engine: Engine, limits: ContainerUpdateRequest): string | undefined {
  const { Memory, MemorySwap, MemoryReservation, NanoCpus, CpuPeriod, CpuQuota, BlkioWeight } = limits;
  const { nanoCpus } = configOf(engine).description.resources;
  const cpus = Math.floor(nanoCpus / 1e9);
  const checks: readonly (readonly [isViolated: boolean, message: string])[] = [
    [
      Memory > 0 && MemorySwap > 0 && MemorySwap < Memory,
      'Minimum memoryswap limit should be larger than memory limit, see usage',
    ],
    [
      MemoryReservation > 0 && MemoryReservation < minMemoryBytes,
      'Minimum memory reservation allowed is 6MB',
    ],
    [
      Memory > 0 && Memory < MemoryReservation,
      'Minimum memory limit can not be less than memory reservation limit, see usage',
    ],
    [NanoCpus > 0 && CpuPeriod > 0, 'Conflicting options: Nano CPUs and CPU Period cannot both be set'],
    [NanoCpus > 0 && CpuQuota > 0, 'Conflicting options: Nano CPUs and CPU Quota cannot both be set'],
    [
      NanoCpus < 0 || NanoCpus > nanoCpus,
      `range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`,
    ],
    [
      CpuPeriod !== 0 && (CpuPeriod < 1_000 || CpuPeriod > 1_000_000),
      'CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. 1000000)',
    ],
    [CpuQuota > 0 && CpuQuota < 1_000, 'CPU cfs quota can not be less than 1ms (i.e. 1000)'],
    [
      BlkioWeight > 0 && (BlkioWeight < 10 || BlkioWeight > 1_000),
      'Range of blkio weight is from 10 to 1000',
    ],
  ];
  return memoryLimitError(numberOf(Memory)) ?? checks.find(([isViolated]) => isViolated)?.[1];
}

const nameCharacters = '[a-zA-Z0-9][a-zA-Z0-9_.-]';

/** @param name with or without its leading slash */
export function checkContainerName(name: string): void {
  if (!new RegExp(`^/?${nameCharacters}+$`).test(name))
    throw invalid(`Invalid container name (${name}), only ${nameCharacters} are allowed`);
}

/** Why this machine cannot run the container; undefined if it can. */
function machineError(engine: Engine, { Runtime = '', LogConfig }: api.HostConfig): string | undefined {
  const { plugins } = configOf(engine).description;
  if (!['', 'runc', 'io.containerd.runc.v2'].includes(Runtime))
    return `unknown or invalid runtime name: ${Runtime}`;
  const { Type: driver } = LogConfig;
  if (['', 'none'].includes(driver) || plugins.some(({ type, name }) => type === 'Log' && name === driver))
    return undefined;
  return `error looking up logging plugin ${driver}: plugin ${quote(driver)} not found`;
}

const policies = ['no', 'always', 'on-failure', 'unless-stopped'] as const;

export function restartPolicyOf({
  RestartPolicy: { Name, MaximumRetryCount },
  AutoRemove,
}: Pick<api.HostConfig, 'RestartPolicy' | 'AutoRemove'>): ContainerRestartPolicy {
  if (Name === '') return { name: 'no', maxRetries: 0 };
  if (AutoRemove && Name !== 'no') throw invalid("can't create 'AutoRemove' container with restart policy");
  const name = policies.find((each) => each === Name);
  const maxRetries = numberOf(MaximumRetryCount);
  const failure = (reason: string) => invalid(`invalid restart policy: ${reason}`);
  if (name === undefined) {
    throw failure(`unknown policy '${Name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`);
  }
  if (name !== 'on-failure' && maxRetries !== 0) {
    throw failure(
      `maximum retry count can only be used with 'on-failure'${maxRetries < 0 ? ' and cannot be negative' : ''}`,
    );
  }
  if (maxRetries < 0) throw failure('maximum retry count cannot be negative');
  return { name, maxRetries };
}

const protocols = ['tcp', 'udp', 'sctp'] as const;

function portsOf(
  { PortBindings, PublishAllPorts }: api.HostConfig,
  exposed: readonly string[],
): readonly PortBinding[] {
  if (PublishAllPorts && exposed.length === 0) {
    throw new RequestFailure(
      501,
      '--publish-all is not simulated for an image whose exposed ports are unknown: use --publish or --expose',
    );
  }
  const anyPort = [{ HostIp: '', HostPort: '' }];
  const published = PublishAllPorts ? exposed.map((port) => [port, anyPort] as const) : [];
  const bindings = new Map([...published, ...Object.entries(PortBindings ?? {})]);
  return [...bindings].flatMap(([key, list]) => {
    const [number = '', protocolName = 'tcp'] = key.split('/');
    const protocol = protocols.find((each) => each === protocolName);
    if (protocol === undefined) throw invalid(`invalid port specification: ${quote(key)}`);
    const targetPort = readPort(number, number);
    return list.map(({ HostIp, HostPort }): PortBinding => {
      const [publishedPort = 0, lastPort] =
        HostPort === '' ? [] : HostPort.split('-').map((port) => readPort(port, HostPort));
      if (lastPort !== undefined && lastPort < publishedPort)
        throw invalid(`invalid port specification: ${quote(HostPort)}`);
      if (HostIp.includes(':')) throw notSimulated('publishing a port on an IPv6 address');
      const isAnyAddress = HostIp === '' || HostIp === '0.0.0.0';
      return {
        protocol,
        targetPort,
        publishedPort,
        ...(!isAnyAddress && { hostIp: HostIp }),
        ...(lastPort !== undefined && { lastPort }),
      };
    });
  });
}

function readPort(text: string, specification: string): number {
  if (/^[0-9]+$/.test(text) && Number(text) < 65_536) return Number(text);
  throw invalid(`invalid port specification: ${quote(specification)}`);
}

/** The network of the network mode first, then the others of the request. */
function networksOf(engine: Engine, request: CreateRequest): readonly ContainerNetwork[] {
  const endpoints = Object.entries(request.NetworkingConfig?.EndpointsConfig ?? {}).map(
    ([key, endpoint]) => [key === 'default' ? 'bridge' : key, endpoint] as const,
  );
  const wanted = endpoints.length > 0 ? endpoints : [[requestedNetworkMode(request), null] as const];
  const mode = requestedNetworkMode(request);
  const networks = [...wanted]
    .sort(([a], [b]) => Number(b === mode) - Number(a === mode))
    .map(([key, endpoint]) => toContainerNetwork(engine, key, endpoint));
  const error = networkConflict(networks);
  if (error !== undefined) throw invalid(error);
  return networks;
}

/** Why a container cannot be on all of these networks; undefined if it can. */
export function networkConflict(networks: readonly ContainerNetwork[]): string | undefined {
  if (networks.length < 2) return undefined;
  if (networks.some(({ name }) => name === 'host')) {
    return 'container sharing network namespace with another container or host cannot be connected to any other network';
  }
  return networks.some(({ name }) => name === 'none')
    ? 'container cannot be connected to multiple networks with one of the networks in private (none) mode'
    : undefined;
}

/** A connection to the network with this name or ID. One that the machine does not have is left to the managers. */
export function toContainerNetwork(
  engine: Engine,
  key: string,
  endpoint: api.ContainerEndpoint | null,
): ContainerNetwork {
  if (endpoint?.IPAMConfig?.IPv4Address) throw notSimulated('--ip (IPAMConfig.IPv4Address)');
  if (endpoint?.Links?.length) throw notSimulated('--link (Links)');
  const aliases = endpoint?.Aliases ?? [];
  const all = localNetworks(engine);
  const local =
    all.find(({ Name }) => Name === key) ?? all.find(({ Id }) => key !== '' && Id.startsWith(key));
  if (local === undefined) return { networkId: key, name: key, addresses: [], aliases, scope: 'swarm' };
  const network = { networkId: local.Id, name: local.Name, addresses: [], aliases, scope: 'local' } as const;
  if (predefinedNetworks.includes(local.Name)) {
    if (aliases.length === 0) return network;
    throw invalid(
      `invalid config for network ${key}: invalid endpoint settings:\nnetwork-scoped alias is supported only for containers in user defined networks`,
    );
  }
  const { Subnet: cidr = '', IPRange: range, Gateway, AuxiliaryAddresses } = local.IPAM?.Config?.[0] ?? {};
  const reserved = [
    Gateway ?? firstAddress({ subnet: cidr, range: range ?? cidr }),
    ...Object.values(AuxiliaryAddresses ?? {}),
  ];
  return { ...network, subnet: { cidr, reserved, ...(range !== undefined && { range }) } };
}
