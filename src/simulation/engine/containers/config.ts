// Converts the body of `POST /containers/create` to a container's config, with the daemon's checks (moby:
// daemon/container.go, daemon/create.go and runconfig).

import type { ContainerConfig, ContainerRestartPolicy, PortBinding } from '../../agent/config.ts';
import { argvOf } from '../../agent/container.ts';
import { defaultBridgeGateway } from '../../agent/network/local-network.ts';
import { configError } from '../../agent/validate-config.ts';
import { defaultStopGracePeriod } from '../../model/defaults.ts';
import { second } from '../../model/duration.ts';
import { quote } from '../../model/encoding/quote.ts';
import type { ImageConfig } from '../../model/images/image-config.ts';
import { parseIp } from '../../model/networking/ip.ts';
import type * as api from '../api.ts';
import { invalid, NotSimulatedRequest, notSimulatedOption } from '../failure.ts';
import type { Engine } from '../node.ts';
import { fromMap } from '../wire/common.ts';
import { fromContainerSpec } from '../wire/container-spec.ts';
import { numberOf } from '../wire/exact.ts';
import { networksOfRequest } from './endpoint-settings.ts';
import { hostConfigError } from './host-config-checks.ts';
import { mountsOfRequest } from './mounts.ts';
import { type CreateRequest, storeRequest } from './request.ts';
import type { AdjustedRequest } from './request-versions.ts';

/** Longer than any run, but still within the range of the clocks. */
export const maxGraceSeconds = 1_000_000_000;

/** @throws RequestFailure 400 for an invalid value, 501 for an option that is not simulated */
export function toContainerConfig(
  engine: Engine,
  name: string,
  request: AdjustedRequest,
  image: ImageConfig,
): ContainerConfig {
  const host = request.HostConfig;
  checkSimulated(request, host);
  checkHealthCheck(request.Healthcheck);
  const { StopTimeout: timeout } = request;
  const config: ContainerConfig = {
    name,
    image: request.Image,
    ...commandOf(request, image),
    env: request.Env ?? [],
    workingDir: request.WorkingDir,
    user: request.User,
    hostname: request.Hostname,
    tty: request.Tty,
    openStdin: request.OpenStdin,
    stdinOnce: request.StdinOnce,
    readOnly: host.ReadonlyRootfs,
    init: host.Init === true,
    mounts: mountsOfRequest(engine, request),
    labels: fromMap(request.Labels),
    healthCheck: fromContainerSpec({ Healthcheck: request.Healthcheck }).healthCheck,
    stopSignal: request.StopSignal ?? '',
    stopTimeout:
      timeout === undefined
        ? defaultStopGracePeriod
        : Math.max(Math.min(numberOf(timeout), maxGraceSeconds), -1) * second,
    extraHosts: (host.ExtraHosts ?? []).map(hostsLine),
    domainName: request.Domainname,
    dns: { servers: host.Dns ?? [], search: host.DnsSearch ?? [], options: host.DnsOptions ?? [] },
    groups: host.GroupAdd ?? [],
    networks: networksOfRequest(engine, request),
    ports: portsOf(host, [...Object.keys(request.ExposedPorts ?? {}), ...image.exposedPorts]),
    logDriver: { name: host.LogConfig.Type, options: fromMap(host.LogConfig.Config) },
    restart: restartPolicyOf(host),
    autoRemove: host.AutoRemove,
    request: storeRequest(request),
  };
  const error = configError(config) ?? hostConfigError(engine, host);
  if (error !== undefined) throw invalid(error);
  const isCommandKnown = image.commandKnown || config.entrypoint.length > 0;
  if (isCommandKnown && argvOf({ config, image }).length === 0) throw invalid('no command specified');
  return config;
}

/** An empty entrypoint, unlike an absent one, clears that of the image, but not its command. */
function commandOf(
  { Entrypoint, Cmd }: CreateRequest,
  image: ImageConfig,
): Pick<ContainerConfig, 'entrypoint' | 'cmd'> {
  if (Entrypoint?.length === 0 && image.entrypoint.length > 0)
    return { entrypoint: [''], cmd: Cmd?.length ? Cmd : image.cmd };
  return { entrypoint: Entrypoint ?? [], cmd: Cmd ?? [] };
}

/** Options that would change what a container does. Limits, capabilities and the like are stored and shown. */
function checkSimulated(request: CreateRequest, host: api.HostConfig): void {
  const isSet = (list: readonly unknown[] | null): boolean => list !== null && list.length > 0;
  const options: readonly (readonly [name: string, used: boolean])[] = [
    ['--link (HostConfig.Links)', isSet(host.Links)],
    ['--device (HostConfig.Devices)', isSet(host.Devices)],
    ['--gpus (HostConfig.DeviceRequests)', isSet(host.DeviceRequests)],
    ['--network container:NAME (HostConfig.NetworkMode)', host.NetworkMode.startsWith('container:')],
    ['--pid (HostConfig.PidMode)', host.PidMode !== ''],
    ['--ipc container:NAME (HostConfig.IpcMode)', host.IpcMode.startsWith('container:')],
    ['--uts (HostConfig.UTSMode)', host.UTSMode !== ''],
    ['NetworkDisabled', request.NetworkDisabled === true],
  ];
  const [name] = options.find(([, used]) => used) ?? [];
  if (name !== undefined) throw notSimulatedOption(name);
}

/** Converts `name:address` to a line of `/etc/hosts`. */
function hostsLine(entry: string): string {
  const [, name, given] = /^([^:]+):(.*)$/.exec(entry) ?? [];
  if (name === undefined || given === undefined) throw invalid(`bad format for add-host: ${quote(entry)}`);
  const address = given === 'host-gateway' ? defaultBridgeGateway : given;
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

const nameCharacters = '[a-zA-Z0-9][a-zA-Z0-9_.-]';

/** @param name with or without its leading slash */
export function checkContainerName(name: string): void {
  if (!new RegExp(`^/?${nameCharacters}+$`).test(name))
    throw invalid(`Invalid container name (${name}), only ${nameCharacters} are allowed`);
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
    throw new NotSimulatedRequest(
      '--publish-all is not simulated for an image whose exposed ports are unknown',
      'use --publish or --expose',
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
      if (HostIp.includes(':')) throw notSimulatedOption('publishing a port on an IPv6 address');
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
