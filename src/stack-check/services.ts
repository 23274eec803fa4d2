// The services of a stack as they stand in the swarm, with what their images are like.

import type { Swarm } from '../cluster/swarm.ts';
import { hasPath } from '../cluster/volumes.ts';
import type { Mount, PortConfig, ServiceSpec } from '../model/spec.ts';
import { wantedCount } from '../observe/converged.ts';
import { runningOn } from './containers.ts';
import { needsIn } from './dependencies.ts';
import type { ImageNature } from './images.ts';
import type { OpenStack } from './stack-file.ts';

export interface Member {
  /** As the file calls it. */
  readonly name: string;
  /** As the swarm calls it: `shop_web`. */
  readonly fullName: string;
  readonly id: string;
  readonly spec: ServiceSpec;
  /** As the file has it. */
  readonly image: string;
  readonly nature: ImageNature;
  /** How many it has when it is at rest. */
  readonly copies: number;
  /** Where somebody outside asks it. */
  readonly port: PortConfig | undefined;
  /** The volumes that hold what must not be lost, and stay on their machine. */
  readonly data: readonly Mount[];
  /** Directories of the machine that it mounts and that not every machine has. */
  readonly directories: readonly string[];
  /** Databases and queues of the stack that its program needs. */
  readonly needs: readonly string[];
  /** The machines of its copies. */
  readonly places: readonly string[];
}

/** @param stack without it all services of the swarm, by their full names */
export function membersOf(
  swarm: Swarm,
  natureOf: (image: string) => ImageNature,
  stack?: OpenStack,
): readonly Member[] {
  const needs = stack && needsIn(stack.config, natureOf);
  const prefix = stack === undefined ? '' : `${stack.stack}_`;
  const state = swarm.state();
  const services = state?.list('service') ?? [];
  const running = runningOn(swarm);
  return services.flatMap((service) => {
    const { id, spec, endpoint } = service;
    const { name, labels } = spec;
    const [, image = spec.task.container.image.replace(/@.*$/, '')] =
      labels.find(([key]) => key === 'com.docker.stack.image') ?? [];
    if (state === undefined || !name.startsWith(prefix)) return [];
    const key = name.slice(prefix.length);
    const nature = natureOf(image);
    const port = endpoint?.ports.find(
      ({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0,
    );
    const copies = wantedCount(state, service);
    const binds = spec.task.container.mounts.filter(({ type }) => type === 'bind');
    return [
      {
        name: key,
        fullName: name,
        id,
        spec,
        image,
        nature,
        copies,
        port,
        data: dataOf(spec, nature),
        directories: binds.map(({ source }) => source).filter(isOwnDirectory),
        needs: needs?.get(key) ?? [],
        places: running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine),
      },
    ];
  });
}

/** Somebody has made it: no machine has it by itself. */
export function isOwnDirectory(path: string): boolean {
  return !hasPath({ volumes: new Map() }, path);
}

/** Volumes of this name can be filled again. */
const scratch = /cache|te?mp|scratch|build|socket|static|logs?$/i;

function dataOf({ mode, task: { container } }: ServiceSpec, nature: ImageNature): readonly Mount[] {
  // A global service has its own on each machine, and none of it moves.
  if (mode.kind === 'global' || mode.kind === 'global-job') return [];
  const paths = dataPaths(container.env, nature);
  return container.mounts.filter(
    (mount) =>
      mount.type === 'volume' &&
      !mount.readOnly &&
      staysOnMachine(mount) &&
      !scratch.test(mount.source) &&
      (paths === undefined || paths.some((path) => isIn(path, mount.target))),
  );
}

/** Where a program keeps its data; undefined when nobody knows. */
export function dataPaths(env: readonly string[], { data }: ImageNature): readonly string[] | undefined {
  const own = env.find((variable) => variable.startsWith('PGDATA='));
  return own === undefined ? data : [own.slice('PGDATA='.length)];
}

/** What a plugin or a file server keeps goes along with its task. */
function staysOnMachine({ driver, options }: Mount): boolean {
  const [, type = ''] = options.find(([key]) => key === 'type') ?? [];
  return (driver === '' || driver === 'local') && !/nfs|cifs|smb|gluster|ceph/i.test(type);
}

export function isIn(path: string, folder: string): boolean {
  const whole = folder.replace(/\/+$/, '');
  return path === whole || path.startsWith(`${whole}/`);
}
