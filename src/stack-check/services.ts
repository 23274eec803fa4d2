// The deployed services of a stack, with their image profiles.

import type { Swarm } from '../cluster/swarm.ts';
import { hasPath } from '../cluster/volumes.ts';
import type { Mount, PortConfig, ServiceSpec } from '../model/spec.ts';
import { desiredTaskCount } from '../observe/converged.ts';
import { runningOn } from './containers.ts';
import { dependenciesIn } from './dependencies.ts';
import type { ImageProfile } from './images.ts';
import type { OpenStack } from './stack-file.ts';

export interface StackService {
  /** The name in the stack file. */
  readonly name: string;
  /** The name in the swarm, such as `shop_web`. */
  readonly fullName: string;
  readonly id: string;
  readonly spec: ServiceSpec;
  /** As written in the stack file. */
  readonly image: string;
  readonly profile: ImageProfile;
  /** The desired number of tasks. */
  readonly replicas: number;
  /** The first published TCP port. */
  readonly port: PortConfig | undefined;
  /** The volumes that hold persistent data and are local to a machine. */
  readonly data: readonly Mount[];
  /** Bind-mount sources that do not exist on every machine. */
  readonly directories: readonly string[];
  /** The databases and queues of the stack that it depends on. */
  readonly needs: readonly string[];
  /** The machine of each running task. */
  readonly hosts: readonly string[];
}

/** @param stack if absent, all services of the swarm are returned, under their full names */
export function servicesOf(
  swarm: Swarm,
  profileOf: (image: string) => ImageProfile,
  stack?: OpenStack,
): readonly StackService[] {
  const needs = stack && dependenciesIn(stack.config, profileOf);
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
    const profile = profileOf(image);
    const port = endpoint?.ports.find(
      ({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0,
    );
    const replicas = desiredTaskCount(state, service);
    const binds = spec.task.container.mounts.filter(({ type }) => type === 'bind');
    return [
      {
        name: key,
        fullName: name,
        id,
        spec,
        image,
        profile,
        replicas,
        port,
        data: dataOf(spec, profile),
        directories: binds.map(({ source }) => source).filter(isOwnDirectory),
        needs: needs?.get(key) ?? [],
        hosts: running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine),
      },
    ];
  });
}

/** Whether the user has to create the directory, because a new machine does not have it. */
export function isOwnDirectory(path: string): boolean {
  return !hasPath({ volumes: new Map() }, path);
}

/** Volumes with such names are assumed to be disposable. */
const scratch = /cache|te?mp|scratch|build|socket|static|logs?$/i;

function dataOf({ mode, task: { container } }: ServiceSpec, profile: ImageProfile): readonly Mount[] {
  // A global service has a volume on each machine, and its tasks never move.
  if (mode.kind === 'global' || mode.kind === 'global-job') return [];
  const paths = dataPaths(container.env, profile);
  return container.mounts.filter(
    (mount) =>
      mount.type === 'volume' &&
      !mount.readOnly &&
      staysOnMachine(mount) &&
      !scratch.test(mount.source) &&
      (paths === undefined || paths.some((path) => isIn(path, mount.target))),
  );
}

/** The data directories of a program; undefined if unknown. */
export function dataPaths(env: readonly string[], { data }: ImageProfile): readonly string[] | undefined {
  const own = env.find((variable) => variable.startsWith('PGDATA='));
  return own === undefined ? data : [own.slice('PGDATA='.length)];
}

/** A volume on a plugin or a file server follows its task. */
function staysOnMachine({ driver, options }: Mount): boolean {
  const [, type = ''] = options.find(([key]) => key === 'type') ?? [];
  return (driver === '' || driver === 'local') && !/nfs|cifs|smb|gluster|ceph/i.test(type);
}

export function isIn(path: string, folder: string): boolean {
  const whole = folder.replace(/\/+$/, '');
  return path === whole || path.startsWith(`${whole}/`);
}
