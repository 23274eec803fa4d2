// A container's entry in `docker ps` (moby: container/view.go).

import type { Container } from '../agent/container.ts';
import { findImage } from '../agent/local-images.ts';
import { humanDuration } from '../model/duration.ts';
import { familiarImage, tryParseImage, withDefaultTag } from '../model/image.ts';
import type { Task } from '../model/objects.ts';
import { fullTaskName } from '../model/task-name.ts';
import type * as api from './api.ts';
import { endpointsOf } from './container-networks.ts';
import { hostPortsOf, networkModeOf, portKey } from './host-config.ts';
import { type LocalContainer, labelsOf, stateOf } from './local-containers.ts';
import { type Engine, instantOf, volatileStateOf } from './node.ts';

export function toContainerSummary(engine: Engine, local: LocalContainer): api.ContainerSummary {
  const { task, container } = local;
  const [path = '', ...args] = commandOf(task);
  const quotedArgs = args.map((arg) => (arg.includes(' ') ? `'${arg}'` : arg));
  return {
    Id: container.id,
    Names: [`/${fullTaskName(task)}`],
    Image: imageNameOf(engine, local),
    ImageID: container.imageId,
    Command: [path, ...quotedArgs].join(' '),
    Created: Math.floor(instantOf(engine, task.meta.createdAt) / 1_000_000),
    Ports: Object.entries(portsOf(local)).flatMap(([port, bindings]) => {
      const [number = '', Type = ''] = port.split('/');
      return bindings.map(({ HostIp, HostPort }) => ({
        IP: HostIp,
        PrivatePort: Number(number),
        PublicPort: Number(HostPort),
        Type,
      }));
    }),
    Labels: labelsOf(task),
    State: stateOf(container),
    Status: statusOf(engine, local),
    HostConfig: { NetworkMode: networkModeOf(engine, task) },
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
function imageNameOf(engine: Engine, { task, container }: LocalContainer): string {
  const { image } = task.spec.container;
  return findImage(volatileStateOf(engine).images, image) === container.imageId
    ? nameOfImage(image)
    : container.imageId;
}

/** The command from the spec. The image's default command is not simulated. */
export function commandOf({ spec: { container } }: Task): readonly string[] {
  return [...container.command, ...container.args];
}

/** What `docker ps` prints: `Up 5 seconds (healthy)`, `Exited (0) 2 minutes ago`, `Created`. */
function statusOf(engine: Engine, { container, task }: LocalContainer): string {
  const { now } = engine.swarm.world;
  switch (stateOf(container)) {
    case 'created':
      return 'Created';
    case 'running': {
      const { status } = container.health;
      const health = status === 'none' ? '' : status === 'starting' ? ' (health: starting)' : ` (${status})`;
      return `Up ${humanDuration(now - container.startedAt)}${health}`;
    }
    case 'exited':
      return `Exited (${container.exitCode}) ${humanDuration(now - task.status.timestamp)} ago`;
  }
}

/** The familiar form of an image name, with the default tag added. */
export function nameOfImage(image: string): string {
  const reference = tryParseImage(image);
  return reference === undefined ? image : familiarImage(withDefaultTag(reference));
}

/**
 * The host ports bound to the container, for IPv4 and IPv6 (moby:
 * libnetwork/drivers/bridge/port_mapping_linux.go).
 */
export function portsOf({ task, container }: LocalContainer): api.PortMap {
  if (container.phase !== 'running') return {};
  const bound = task.status.ports ?? hostPortsOf(task).filter(({ publishedPort }) => publishedPort !== 0);
  return Object.fromEntries(
    bound.map((port) => {
      const HostPort = String(port.publishedPort);
      return [portKey(port), ['0.0.0.0', '::'].map((HostIp) => ({ HostIp, HostPort }))];
    }),
  );
}

/** moby: volume/mounts/linux_parser.go and daemon/volumes.go */
export function mountsOf({ mounts }: Container): readonly api.ContainerMount[] {
  return mounts.map(({ type, source, target, readOnly, driver, bind }) => {
    const isVolume = type === 'volume';
    return {
      Type: type === 'cluster' ? 'bind' : type,
      Name: isVolume ? source : undefined,
      Source: isVolume ? `/var/lib/docker/volumes/${source}/_data` : source,
      Destination: target,
      Driver: isVolume ? driver || 'local' : undefined,
      Mode: isVolume ? 'z' : '',
      RW: !readOnly,
      Propagation: type === 'bind' || type === 'cluster' ? (bind?.propagation ?? 'rprivate') : '',
    };
  });
}
