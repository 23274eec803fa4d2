// A task's container as `docker inspect` shows it (moby: daemon/inspect.go).

import type { Container } from '../agent/container.ts';
import { hexOf } from '../model/hex.ts';
import type { Task } from '../model/objects.ts';
import { fullTaskName } from '../model/task-name.ts';
import {
  containerConfig,
  containerState,
  container as containerType,
  networkSettings,
} from './api/container.ts';
import type * as api from './api.ts';
import { healthOf } from './container-health.ts';
import { endpointsOf, sandboxOf } from './container-networks.ts';
import { commandOf, mountsOf, nameOfImage, portsOf } from './container-summary.ts';
import { hostConfigOf, hostPortsOf, logDriverOf, networkModeOf, portKey } from './host-config.ts';
import { type LocalContainer, labelsOf, stateOf } from './local-containers.ts';
import { configOf, type Engine, instantOf } from './node.ts';
import { formatInstant, zeroInstant } from './time.ts';
import { toTaskSpec } from './wire/service-spec.ts';

export function detailsOf(engine: Engine, local: LocalContainer): api.ContainerDetails {
  const { task, container } = local;
  const [path = '', ...args] = commandOf(task);
  const state = stateOf(container);
  const hasRun = container.startedAt !== 0;
  const isRunning = container.phase === 'running';
  const endpoints = endpointsOf(engine, local);
  const sandbox = isRunning ? sandboxOf(container.id) : '';
  const files = `/var/lib/docker/containers/${container.id}`;
  const layer = `/var/lib/docker/overlay2/${hexOf(`${container.id}/layer`, 64)}`;
  return {
    ...containerType.zero(),
    Id: container.id,
    Created: formatInstant(instantOf(engine, task.meta.createdAt)),
    Path: path,
    Args: args,
    State: {
      ...containerState.zero(),
      Status: state,
      Running: state === 'running',
      OOMKilled: container.outOfMemory,
      Pid: container.pid,
      ExitCode: container.exitCode,
      Error: container.startError,
      StartedAt: hasRun ? formatInstant(instantOf(engine, container.startedAt)) : zeroInstant,
      FinishedAt: state === 'exited' ? formatInstant(instantOf(engine, task.status.timestamp)) : zeroInstant,
      Health: healthOf(engine, container),
    },
    Image: container.imageId,
    ResolvConfPath: hasRun ? `${files}/resolv.conf` : '',
    HostnamePath: hasRun ? `${files}/hostname` : '',
    HostsPath: hasRun ? `${files}/hosts` : '',
    // Only the json-file driver reports a path.
    LogPath: hasRun && logDriverOf(local) === 'json-file' ? `${files}/${container.id}-json.log` : '',
    Name: `/${fullTaskName(task)}`,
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
      SandboxKey: isRunning
        ? `/var/run/docker/netns/${usesHostNetwork(engine, task) ? 'default' : sandbox.slice(0, 12)}`
        : '',
      Ports: portsOf(local),
      ...defaultNetworkSettings(endpoints),
      Networks: endpoints,
    },
  };
}

/** The container's `Config`. Image defaults are not simulated, except for the health check. */
function containerConfigOf(
  engine: Engine,
  { task, container }: LocalContainer,
): api.ContainerDetails['Config'] {
  const { container: spec } = task.spec;
  const ports = hostPortsOf(task);
  const usesNodeHostname = spec.hostname === '' && usesHostNetwork(engine, task);
  return {
    ...containerConfig.zero(),
    Hostname: usesNodeHostname ? configOf(engine).description.hostname : container.hostname,
    User: spec.user,
    ExposedPorts: Object.fromEntries(ports.map((port) => [portKey(port), {}])),
    Tty: spec.tty ?? false,
    OpenStdin: toTaskSpec(task.spec).ContainerSpec?.OpenStdin ?? false,
    Env: container.env,
    Cmd: spec.args.length === 0 ? null : spec.args,
    Healthcheck: healthCheckOf(task, container),
    Image: nameOfImage(spec.image),
    WorkingDir: spec.dir,
    Entrypoint: spec.command.length === 0 ? null : spec.command,
    Labels: labelsOf(task),
    StopSignal: spec.stopSignal,
  };
}

/** The service's health check, with unset fields taken from the image's (moby: daemon/commit.go, merge). */
function healthCheckOf(task: Task, { behaviour }: Container): api.HealthConfig | undefined {
  const own = toTaskSpec(task.spec).ContainerSpec?.Healthcheck;
  if (behaviour.healthCheck === undefined) return own;
  const container = { ...task.spec.container, healthCheck: behaviour.healthCheck };
  const imageCheck = toTaskSpec({ ...task.spec, container, exact: [] }).ContainerSpec?.Healthcheck;
  return {
    Test: own?.Test?.length ? own.Test : imageCheck?.Test,
    Interval: own?.Interval || imageCheck?.Interval,
    Timeout: own?.Timeout || imageCheck?.Timeout,
    StartPeriod: own?.StartPeriod || imageCheck?.StartPeriod,
    StartInterval: own?.StartInterval || imageCheck?.StartInterval,
    Retries: own?.Retries || imageCheck?.Retries,
  };
}

function usesHostNetwork(engine: Engine, task: Task): boolean {
  return networkModeOf(engine, task) === 'host';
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
