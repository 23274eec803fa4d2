// A task's container as `docker inspect` shows it (moby: daemon/inspect.go).

import { type Container, shownArgvOf } from '../../agent/container.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { withServerCommand } from '../../model/images/image-config.ts';
import { containerState, container as containerType, networkSettings } from '../api/container.ts';
import type * as api from '../api.ts';
import { formatInstant, zeroInstant } from '../encoding/time.ts';
import { configOf, type Engine, instantOf } from '../node.ts';
import { shownPid } from '../view.ts';
import { toHealthConfig } from '../wire/container-spec.ts';
import { toTaskSpec } from '../wire/service-spec.ts';
import { healthOf } from './health.ts';
import { hostConfigOf, logDriverOf, networkModeOf, portKey } from './host-config.ts';
import { isRunning, type LocalContainer, labelsOf, stateOf } from './local-containers.ts';
import { endpointsOf, sandboxOf } from './networks.ts';
import { requestOf } from './request.ts';
import { configuredImageOf, mountsOf, portsOf } from './summary.ts';

export function detailsOf(engine: Engine, local: LocalContainer): api.ContainerDetails {
  const { container } = local;
  const [path = '', ...args] = shownArgvOf(container);
  const state = stateOf(container);
  const hasRun = container.startedAt !== 0;
  const hasSandbox = container.phase === 'running';
  const endpoints = endpointsOf(engine, local);
  const sandbox = hasSandbox ? sandboxOf(container.id) : '';
  const files = `/var/lib/docker/containers/${container.id}`;
  const layer = `/var/lib/docker/overlay2/${hexOf(`${container.id}/layer`, 64)}`;
  return {
    ...containerType.zero(),
    Id: container.id,
    Created: formatInstant(instantOf(engine, container.createdAt)),
    Path: path,
    Args: args,
    State: {
      ...containerState.zero(),
      Status: state,
      Running: isRunning(container),
      Paused: state === 'paused',
      Restarting: state === 'restarting',
      OOMKilled: container.outOfMemory,
      Pid: shownPid(engine.view, container.pid),
      ExitCode: container.exitCode,
      Error: container.startError,
      StartedAt: hasRun ? formatInstant(instantOf(engine, container.startedAt)) : zeroInstant,
      FinishedAt:
        container.finishedAt === 0 ? zeroInstant : formatInstant(instantOf(engine, container.finishedAt)),
      Health: healthOf(engine, container),
    },
    Image: container.imageId,
    ResolvConfPath: hasRun ? `${files}/resolv.conf` : '',
    HostnamePath: hasRun ? `${files}/hostname` : '',
    HostsPath: hasRun ? `${files}/hosts` : '',
    // Only the json-file driver reports a path.
    LogPath: hasRun && logDriverOf(local) === 'json-file' ? `${files}/${container.id}-json.log` : '',
    Name: `/${container.config.name}`,
    RestartCount: container.restartCount,
    Driver: 'overlay2',
    Platform: 'linux',
    HostConfig: hostConfigOf(engine, local),
    // The layers of an image are not simulated.
    GraphDriver: {
      Data: {
        ID: container.id,
        LowerDir: `${layer}-init/diff`,
        MergedDir: `${layer}/merged`,
        UpperDir: `${layer}/diff`,
        WorkDir: `${layer}/work`,
      },
      Name: 'overlay2',
    },
    Mounts: mountsOf(container),
    Config: containerConfigOf(engine, local),
    NetworkSettings: {
      ...networkSettings.zero(),
      SandboxID: sandbox,
      SandboxKey: hasSandbox
        ? `/var/run/docker/netns/${usesHostNetwork(engine, local) ? 'default' : sandbox.slice(0, 12)}`
        : '',
      Ports: portsOf(local),
      ...defaultNetworkSettings(endpoints),
      Networks: endpoints,
    },
  };
}

/** The container's `Config`. It includes the image's defaults where they are known. */
function containerConfigOf(engine: Engine, local: LocalContainer): api.ContainerDetails['Config'] {
  const { task, container } = local;
  const { config } = container;
  const image = withServerCommand(container.image);
  // An entrypoint of the container's own discards the image's command.
  const entrypoint = config.entrypoint.length > 0 ? config.entrypoint : image.entrypoint;
  const cmd = config.entrypoint.length > 0 || config.cmd.length > 0 ? config.cmd : image.cmd;
  const usesNodeHostname = config.hostname === '' && usesHostNetwork(engine, local);
  const { HostConfig: _host, NetworkingConfig: _networks, ...requested } = requestOf(container);
  const exposed = task === undefined ? Object.keys(requested.ExposedPorts ?? {}) : config.ports.map(portKey);
  return {
    ...requested,
    ExposedPorts: setOf([...exposed, ...image.exposedPorts]),
    Volumes:
      image.volumes.length === 0
        ? requested.Volumes
        : setOf([...Object.keys(requested.Volumes ?? {}), ...image.volumes]),
    Healthcheck: healthCheckOf(
      task === undefined ? requested.Healthcheck : toTaskSpec(task.spec).ContainerSpec?.Healthcheck,
      container,
    ),
    Hostname: usesNodeHostname ? configOf(engine).description.hostname : container.hostname,
    User: config.user || image.user,
    Tty: config.tty,
    OpenStdin: config.openStdin,
    Env: container.env,
    Cmd: cmd.length === 0 ? null : cmd,
    Image: configuredImageOf(local),
    WorkingDir: config.workingDir || image.workingDir,
    Entrypoint: entrypoint.join() === '' ? null : entrypoint,
    Labels: labelsOf(local),
    StopSignal: config.stopSignal || image.stopSignal,
  };
}

/** Go encodes a set as an object whose values are empty. */
function setOf(keys: readonly string[]): Readonly<Record<string, unknown>> {
  return Object.fromEntries(keys.map((key) => [key, {}]));
}

/** The container's own health check, with unset fields taken from the image's (moby: daemon/commit.go, merge). */
function healthCheckOf(
  own: api.HealthConfig | undefined,
  { behaviour, image }: Container,
): api.HealthConfig | undefined {
  const inherited = behaviour.healthCheck ?? image.healthCheck;
  if (inherited === undefined) return own;
  const imageCheck = toHealthConfig(inherited);
  return {
    Test: own?.Test?.length ? own.Test : imageCheck.Test,
    Interval: own?.Interval || imageCheck.Interval,
    Timeout: own?.Timeout || imageCheck.Timeout,
    StartPeriod: own?.StartPeriod || imageCheck.StartPeriod,
    StartInterval: own?.StartInterval || imageCheck.StartInterval,
    Retries: own?.Retries || imageCheck.Retries,
  };
}

function usesHostNetwork(engine: Engine, local: LocalContainer): boolean {
  return networkModeOf(engine, local) === 'host';
}

/** The legacy top-level network fields, which mirror the container's endpoint on `bridge`. */
function defaultNetworkSettings({ bridge }: Readonly<Record<string, api.ContainerEndpoint>>) {
  return {
    EndpointID: bridge?.EndpointID ?? '',
    Gateway: bridge?.Gateway ?? '',
    IPAddress: bridge?.IPAddress ?? '',
    IPPrefixLen: bridge?.IPPrefixLen ?? 0,
    MacAddress: bridge?.MacAddress ?? '',
  };
}
