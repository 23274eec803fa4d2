// A container's entry in `docker ps` (moby: container/view.go).

import { type Container, shownArgvOf } from '../../agent/container.ts';
import { findImage } from '../../agent/local-images.ts';
import { humanDuration } from '../../model/duration.ts';
import { bytesOfText } from '../../model/encoding/bytes.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { familiarImage, tryParseImage, withDefaultTag } from '../../model/images/image.ts';
import type * as api from '../api.ts';
import { type Engine, instantOf, volatileStateOf } from '../node.ts';
import { healthStatusOf } from './health.ts';
import { networkModeOf, portKey } from './host-config.ts';
import { type LocalContainer, labelsOf, stateOf } from './local-containers.ts';
import { endpointsOf } from './networks.ts';
import { requestOf } from './request.ts';

export function toContainerSummary(
  engine: Engine,
  local: LocalContainer,
  version: string,
): api.ContainerSummary {
  const { container } = local;
  const [path = '', ...args] = shownArgvOf(container);
  const quotedArgs = args.map((arg) => (arg.includes(' ') ? `'${arg}'` : arg));
  return {
    Id: container.id,
    Names: [`/${container.config.name}`],
    Image: imageNameOf(engine, local),
    ImageID: container.imageId,
    Command: [path, ...quotedArgs].join(' '),
    Created: Math.floor(instantOf(engine, container.createdAt) / 1_000_000),
    Ports: Object.entries(portsOf(local)).flatMap(([port, bindings]): readonly api.ContainerPort[] => {
      const [number = '', Type = ''] = port.split('/');
      if (bindings.length === 0) return [{ PrivatePort: Number(number), Type }];
      return bindings.map(({ HostIp, HostPort }) => ({
        IP: HostIp,
        PrivatePort: Number(number),
        PublicPort: Number(HostPort),
        Type,
      }));
    }),
    Labels: labelsOf(local),
    State: stateOf(container),
    Status: statusOf(engine, local),
    HostConfig: { NetworkMode: networkModeOf(engine, local) },
    ...(!isOlder(version, '1.52') && {
      Health: { Status: healthStatusOf(container), FailingStreak: container.health.failures },
    }),
    NetworkSettings: {
      Networks: Object.fromEntries(
        Object.entries(endpointsOf(engine, local)).map(([name, endpoint]) => [
          name,
          // Container lists omit these fields.
          { ...endpoint, DriverOpts: null, DNSNames: null },
        ]),
      ),
    },
    Mounts: mountsOf(container),
  };
}

/** The image name, or the image ID once the name refers to another image or to none. */
function imageNameOf(engine: Engine, local: LocalContainer): string {
  const { container } = local;
  const { image } = container.config;
  return findImage(volatileStateOf(engine).images, image) === container.imageId
    ? configuredImageOf(local)
    : container.imageId;
}

/** The image as `Config.Image` names it: as a user typed it, or normalized for a task. */
export function configuredImageOf({ task, container: { config } }: LocalContainer): string {
  return task === undefined ? config.image : nameOfImage(config.image);
}

/** What `docker ps` prints: `Up 5 seconds (healthy)`, `Exited (0) 2 minutes ago`, `Created`. */
function statusOf(engine: Engine, { container }: LocalContainer): string {
  const age = (time: number): string =>
    humanDuration(instantOf(engine, engine.swarm.world.now) - instantOf(engine, time));
  switch (stateOf(container)) {
    case 'created':
      return 'Created';
    case 'running': {
      const status = healthStatusOf(container);
      const health = status === 'none' ? '' : status === 'starting' ? ' (health: starting)' : ` (${status})`;
      return `Up ${age(container.startedAt)}${health}`;
    }
    case 'paused':
      return `Up ${age(container.startedAt)} (Paused)`;
    case 'restarting':
      return `Restarting (${container.exitCode}) ${age(container.finishedAt)} ago`;
    case 'exited':
      return `Exited (${container.exitCode}) ${age(container.finishedAt)} ago`;
  }
}

/** The familiar form of an image name, with the default tag added. */
function nameOfImage(image: string): string {
  const reference = tryParseImage(image);
  return reference === undefined ? image : familiarImage(withDefaultTag(reference));
}

/**
 * The host ports bound to the container, for IPv4 and IPv6 (moby:
 * libnetwork/drivers/bridge/port_mapping_linux.go).
 */
export function portsOf({ task, container }: LocalContainer): api.PortMap {
  if (container.phase !== 'running') return {};
  const requested = task === undefined ? Object.keys(requestOf(container).ExposedPorts ?? {}) : [];
  const exposed = [...container.image.exposedPorts, ...requested];
  const ports = new Map(exposed.map((port): [string, api.PortMap[string]] => [port, []]));
  for (const port of container.ports) {
    const HostPort = String(port.publishedPort);
    const addresses = port.hostIp === undefined ? ['0.0.0.0', '::'] : [port.hostIp];
    const key = portKey(port);
    ports.set(key, [...(ports.get(key) ?? []), ...addresses.map((HostIp) => ({ HostIp, HostPort }))]);
  }
  return Object.fromEntries(ports);
}

/** moby: volume/mounts/linux_parser.go and daemon/volumes.go */
export function mountsOf(container: Container): readonly api.ContainerMount[] {
  const { mounts, config } = container;
  const { Binds, Tmpfs = {} } = (config.request && requestOf(container).HostConfig) ?? {};
  // `--tmpfs` is not listed.
  return mounts
    .filter(({ target }) => !Object.hasOwn(Tmpfs, target))
    .map(({ type, source, target, readOnly, driver, bind }) => {
      const isVolume = type === 'volume';
      const isImplied = !config.mounts.some((each) => each.target === target);
      const [, , mode] = Binds?.map((text) => text.split(':')).find((parts) => parts[1] === target) ?? [];
      return {
        Type: type === 'cluster' ? 'bind' : type,
        Name: isVolume ? source : undefined,
        Source: isVolume ? `/var/lib/docker/volumes/${source}/_data` : source,
        Destination: target,
        Driver: isVolume ? driver || 'local' : undefined,
        Mode: mode || (isVolume && !isImplied ? 'z' : ''),
        RW: !readOnly,
        Propagation: type === 'bind' || type === 'cluster' ? (bind?.propagation ?? 'rprivate') : '',
      };
    });
}

/** The bytes in the files that were written outside its mounts. Images have no size. */
export function sizesOf({ layer }: Container): { readonly SizeRw: number; readonly SizeRootFs: number } {
  const size = [...(layer?.get('/')?.values() ?? [])].reduce(
    (sum, text) => sum + bytesOfText(text).length,
    0,
  );
  return { SizeRw: size, SizeRootFs: size };
}
