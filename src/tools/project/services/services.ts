// Describes each deployed service of a project (`StackService`): its role, such as `stateless` or `job`, its
// storage, and how test requests reach it. Also has the predicates on such services.

import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { desiredTaskCount } from '../../../lab/observe/converged.ts';
import { type Storage, storageOf } from '../../../lab/observe/data/storage.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { stringAt, stringsAt } from '../../../simulation/docker/compose/read.ts';
import { holdsEmbeddedDatabase } from '../../../simulation/model/images/embedded-database.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { columnOf } from '../../../simulation/model/images/image-profile.ts';
import { mayEnd } from '../../../simulation/model/images/jobs.ts';
import {
  nameInStack,
  type ServiceProfile,
  serviceProfile,
  stackOf,
  withoutServer,
} from '../../../simulation/model/images/service-profile.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { PortConfig, ServiceSpec } from '../../../simulation/model/spec.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { msg } from '../catalogue/message.ts';
import type { Settings } from '../load/settings.ts';
import type { OpenStack } from '../load/stack-file.ts';
import { definitionsOf, writtenSource } from '../load/written.ts';
import type { ProxyFiles } from '../proxy-files/types.ts';
import type { Routing } from '../routes/routes.ts';
import { type Dependency, dependencyFinder } from './dependencies.ts';
import { settingsOfImage } from './images.ts';
import { imageVariableOf, type NamedService, type ServiceNames, serviceNamesIn } from './names.ts';
import { type Refusal, refusalOf } from './refusals.ts';
import { clusterIdentity, type InferredRole, inferRole, type Role, roleBy } from './roles.ts';

export interface StackService extends InferredRole, ServiceNames {
  readonly id: string;
  readonly spec: ServiceSpec;
  /** The image as the stack file names it. */
  readonly image: string;
  /** What is known or assumed about its program, such as its startup time and its data directories. */
  readonly profile: ServiceProfile;
  /** The desired number of tasks. */
  readonly replicas: number;
  /** The first published port, preferably TCP. */
  readonly port: PortConfig | undefined;
  /** How requests reach the service. Undefined if it gets none, and then only its ready replicas are counted. */
  readonly probe: Probe | undefined;
  /** Set if the service stands for a proxy that is deployed elsewhere. It is neither judged nor blamed. */
  readonly isAssumed?: true;
  /** Set if the image is built on one machine, and nothing shows that other machines get it. */
  readonly hasLocalImage?: true;
  /** The unset variable, such as `${IMAGE}`, that is the name of the image, if there is one. */
  readonly imageVariable?: string | undefined;
  /** The service's networks, by their names in the swarm. */
  readonly networks: readonly string[];
  readonly usesHostNetwork: boolean;
  /** Whether the name of one of its networks contains the placeholder for an unset variable. */
  readonly hasGuessedNetwork: boolean;
  /** Its `container_name`, which Swarm ignores. Empty if it has none. */
  readonly containerName: string;
  /** Whether the service has an `env_file`, whose variables are not read. */
  readonly hasEnvFile: boolean;
  /** For a proxy: what its configuration files say about routing. Absent if the loader looked for none. */
  readonly proxyFiles?: ProxyFiles | undefined;
  /** Why its image exits at its start. */
  readonly refusal: Refusal | undefined;
  /** Whether the user wants a finding for any downtime in its updates. */
  readonly needsZeroDowntime: boolean;
  /** Its named volumes and bind mounts. */
  readonly storage: readonly Storage[];
  /** The services that this service names in its variables, its command or `depends_on`. */
  readonly dependencies: readonly Dependency[];
  /** Its routes and needs. `routedServices` adds them later, as they depend on all the other services. */
  readonly routing?: Routing;
  /** The machine of each running task. */
  readonly hosts: readonly string[];
  /** The machines that its constraints allow. */
  readonly allowedHosts: readonly string[];
}

export type Probe =
  /** Requests come from outside the swarm. */
  | { readonly kind: 'published port'; readonly port: PortConfig }
  /** Requests go to the service's name, from a container on its network. `port` is absent if the file has none. */
  | { readonly kind: 'proxy' | 'dependency'; readonly port?: number };

/** @param stacks without any, all services of the swarm are returned, under their full names */
export function servicesOf(
  swarm: Swarm,
  settings: Settings,
  stacks: readonly OpenStack[],
): readonly StackService[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const running = ContainerTracker.of(swarm);
  const described = deployedServices(state, stacks).map(({ name, key, stack, service }) => {
    const { id, spec, endpoint } = service;
    const { container } = spec.task;
    const image = new Map(spec.labels).get('com.docker.stack.image') ?? container.image.replace(/@.*$/, '');
    const definition = stack?.config.services.get(key) ?? new Map();
    const hasEnvFile = stringsAt(definition, 'env_file').length > 0;
    const stated = settingsOfImage(image, settings.images);
    const inferred = serviceProfile(spec, { image, stated, hasEnvFile });
    const profile = withStatedRole(inferred, settings.roles.get(name), spec);
    const ports = endpoint?.ports.filter(({ publishedPort }) => publishedPort > 0) ?? [];
    const storage = container.mounts.flatMap((mount) => {
      const written = stack && writtenSource(stack.contents, key, mount.target);
      const volume = stack?.config.volumes.get(written ?? '');
      const origin = {
        name: written ?? mount.source,
        folder: stack?.folder,
        isExternal: volume !== undefined && isExternal(volume),
      };
      return storageOf(mount, origin, profile, settings.storage) ?? [];
    });
    const networks = spec.task.networks.flatMap(
      ({ target }) => state.get('network', target)?.spec.name ?? [],
    );
    const standIns = stack?.unset.flatMap(({ standIn }) => standIn || []) ?? [];
    const definitions = stack && definitionsOf(stack.contents, key);
    const proxyFiles = stack ? new Map(stack.proxyFiles).get(key) : new Map(settings.proxyFiles).get(name);
    return {
      name,
      key,
      fullName: spec.name,
      id,
      spec,
      image,
      profile,
      replicas: desiredTaskCount(state, service),
      port: ports.find(({ protocol }) => protocol === 'tcp') ?? ports[0],
      ...(stack?.isAssumed && { isAssumed: stack.isAssumed }),
      ...(stack?.localImages?.includes(untagged(image)) && { hasLocalImage: true as const }),
      imageVariable: imageVariableOf(image, stacks),
      networks,
      usesHostNetwork: networks.includes('host'),
      hasGuessedNetwork: standIns.some((text) => networks.some((network) => network.includes(text))),
      containerName: stringAt(definition, 'container_name'),
      hasEnvFile,
      proxyFiles,
      refusal:
        definitions && refusalOf({ image, profile, container, storage, hasEnvFile, definitions, proxyFiles }),
      needsZeroDowntime: settings.zeroDowntime === true || (settings.zeroDowntime?.includes(name) ?? false),
      storage,
      hosts: running.list(spec.name).map(({ machine }) => machine),
      allowedHosts: allowedMachinesOf(swarm, spec.name),
      dependsOn: stringsAt(definition, 'depends_on'),
    };
  });
  const dependenciesOf = dependencyFinder(described, state.list('network'));
  const linked = described.map(({ dependsOn, ...service }) => ({
    ...service,
    dependencies: dependenciesOf(service, dependsOn),
  }));
  const needed = new Set(linked.flatMap(({ dependencies }) => dependencies.map(({ service }) => service)));
  return linked.map((service) => {
    const { name, spec, profile, storage, port } = service;
    const members = clusterOf(service, linked).reduce((sum, { replicas }) => sum + replicas, 0);
    const writesTo = storage.find(({ holdsData }) => holdsData)?.target;
    const role = settings.roles.get(name);
    return {
      ...service,
      ...(role === undefined
        ? inferRole({ spec, profile, writesTo, members })
        : roleBy(role, msg('roleInSettings'))),
      probe:
        port === undefined ? internalProbe(state, spec, needed.has(name)) : { kind: 'published port', port },
    };
  });
}

/** The role in `swarmlab.yml` overrides what the spec shows. */
function withStatedRole(profile: ServiceProfile, role: Role | undefined, spec: ServiceSpec): ServiceProfile {
  if (role === 'job') return { ...profile, ends: mayEnd(isJob(spec.mode), spec.task) };
  return role === 'stateless' ? { ...withoutServer(profile), data: [], lacksNodeName: false } : profile;
}

function deployedServices(
  state: Reader,
  stacks: readonly OpenStack[],
): readonly (NamedService & { readonly service: Service })[] {
  const byName = new Map(state.list('service').map((service) => [service.spec.name, service]));
  const named =
    stacks.length > 0
      ? serviceNamesIn(stacks)
      : Array.from(byName, ([name, { spec }]) => ({ name, key: nameInStack(spec), fullName: name }));
  return named.flatMap((names) => {
    const service = byName.get(names.fullName);
    return service === undefined ? [] : { ...names, service };
  });
}

type Member = Pick<StackService, 'name' | 'profile' | 'spec' | 'dependencies'>;

/** The services that can form a cluster with this one, including itself. */
export function clusterOf<S extends Member>(service: S, all: readonly S[]): readonly S[] {
  if (!service.profile.isClustered) return [service];
  const identity = clusterIdentity(service.profile, service.spec);
  const alike = all.filter(({ profile, spec }) => {
    const { type, name } = clusterIdentity(profile, spec);
    return profile.isClustered && type === identity.type && name === identity.name;
  });
  const members = new Set(alike.filter(({ name }) => name === service.name));
  for (const member of members) for (const other of alike) if (arePeers(member, other)) members.add(other);
  return alike.filter((each) => members.has(each));
}

/** Servers of different stacks are peers only if one names the other: many stacks reuse a cluster name. */
function arePeers(one: Member, other: Member): boolean {
  const calls = ({ dependencies }: Member, { name }: Member): boolean =>
    dependencies.some(({ service, sharesNetwork }) => service === name && sharesNetwork);
  return stackOf(one.spec) === stackOf(other.spec) || calls(one, other) || calls(other, one);
}

const proxyRoutes = columnOf('routes');

/** The labels and variables of a service, one per line. */
export function labelLines({ labels, task }: ServiceSpec): string {
  return [
    ...[...labels, ...task.container.labels].map(([key, value]) => `${key}=${value}`),
    ...task.container.env,
  ].join('\n');
}

/** How requests reach a service without a published port. @param isNeeded whether another service names it */
function internalProbe(state: Reader, spec: ServiceSpec, isNeeded: boolean): Probe | undefined {
  if (!spec.task.networks.some(({ target }) => state.get('network', target)?.spec.driver === 'overlay'))
    return undefined;
  const settings = labelLines(spec);
  const route = proxyRoutes.find(({ by, unless }) => by.test(settings) && !unless?.test(settings));
  if (route === undefined) return isNeeded ? { kind: 'dependency' } : undefined;
  const [, port] = route.port?.exec(settings) ?? [];
  return { kind: 'proxy', ...(port !== undefined && { port: Number(port) }) };
}

/** Whether the service is meant to keep running. Only such services are observed during failures. */
export function isLongRunning({ role, replicas }: StackService): boolean {
  return role !== 'job' && replicas > 0;
}

/** Whether the stack file gives the service a health check. */
export function definesHealthCheck({ spec }: StackService): boolean {
  const [first] = spec.task.container.healthCheck?.test ?? [];
  return first !== undefined && first !== 'NONE';
}

/** Whether its containers have a health check, from the stack file or from the image. */
export function hasHealthCheck(service: StackService): boolean {
  const isDisabled = service.spec.task.container.healthCheck?.test[0] === 'NONE';
  return definesHealthCheck(service) || (service.profile.hasHealthCheck === true && !isDisabled);
}

/** Whether a constraint chooses its machines by name or by label. */
export function isPinned({ spec }: StackService): boolean {
  return spec.task.placement.constraints.some((each) =>
    /^\s*(?:node\.(?:labels\.|hostname|id)|engine\.labels\.).*==/.test(each),
  );
}

export function hasHostPort({ spec, usesHostNetwork }: StackService): boolean {
  return usesHostNetwork || (spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host') ?? false);
}

/** Whether clients reach all replicas under one name or port. A database is assumed to have clients. */
export function hasOneAddress(service: StackService): boolean {
  const { probe, profile, role } = service;
  return (probe !== undefined || (profile.isDatabase && role === 'single writer')) && !hasHostPort(service);
}

export function startsFirst({ spec }: StackService): boolean {
  return spec.update?.order === 'start-first';
}

/** Whether a second container on the same files can corrupt them. */
export function needsExclusiveAccess({ role, profile }: StackService): boolean {
  return (
    role === 'single writer' || role === 'quorum member' || (role === 'proxy' && profile.writer === 'single')
  );
}

/** The mounts that only one container at a time may use. */
export function exclusiveStorage(service: StackService): readonly Storage[] {
  const { profile, storage } = service;
  const isExclusive = ({ holdsData, target }: Storage): boolean =>
    holdsData && (profile.embeddedDatabase === undefined || holdsEmbeddedDatabase(profile, target));
  return needsExclusiveAccess(service) ? storage.filter(isExclusive) : [];
}

/** Whether two of its containers can run at the same time without a risk to its data. */
export function toleratesOverlap(service: StackService): boolean {
  return (
    (service.role === 'stateless' || service.role === 'proxy') &&
    !needsExclusiveAccess(service) &&
    !service.storage.some(({ holdsData }) => holdsData)
  );
}

/** Whether a new container can start beside the old one. */
export function canOverlap(service: StackService): boolean {
  return toleratesOverlap(service) && !hasHostPort(service);
}

/** The volumes that hold a service's data and stay on one machine. A global service's tasks never leave theirs. */
export function localData({ spec, storage }: StackService): readonly Storage[] {
  if (spec.mode.kind !== 'replicated') return [];
  return storage.filter(({ type, scope, holdsData }) => type === 'volume' && scope === 'local' && holdsData);
}

/** The user's own services, without an assumed proxy. */
export function ownServices(all: readonly StackService[]): readonly StackService[] {
  return all.filter(({ isAssumed }) => !isAssumed);
}
