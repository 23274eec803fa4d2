// What the containers of a service do, as far as its spec and the table of images show: whether they run a server, where
// its data is, and whether they are a job that ends. The agent, the observers and projects all ask `serviceProfile`.

import type { Task } from '../objects.ts';
import type { ContainerSpec, Labels, ServiceSpec, TaskSpec } from '../spec.ts';
import { runsClientTool, runsOnce, startsServer } from './commands.ts';
import { isNearData, settingsOf, withDataDirectory } from './data-directory.ts';
import { withEmbeddedDatabase } from './embedded-database.ts';
import { untagged } from './image.ts';
import { columnOf, type ImageProfile, type ImageSettings, profileOf, rowOf } from './image-profile.ts';
import { type JobProfile, jobProfile, oneOffName } from './jobs.ts';
import { knownImages } from './known-images.ts';

export interface ServiceProfile extends ImageProfile, JobProfile {
  /** Its server keeps its data under its hostname, which changes with each container. */
  readonly lacksNodeName: boolean;
}

/** What the other files of a project say about a service. */
export interface ProjectFacts {
  /** The image as the stack file names it. */
  readonly image: string;
  /** The settings from the service's Dockerfile and from `swarmlab.yml`. */
  readonly stated: ImageSettings | undefined;
  /** Whether the service has an `env_file`, whose variables are not read. */
  readonly hasEnvFile: boolean;
}

/** The parts of a service's spec that each of its tasks has too. */
export interface ServiceFacts {
  /** The service's name without the prefix of its stack. */
  readonly name: string;
  readonly labels: Labels;
  readonly task: TaskSpec;
  readonly hasJobMode: boolean;
  readonly hasPorts: boolean;
}

export type TaskOfService = Pick<Task, 'spec' | 'serviceAnnotations' | 'jobIteration' | 'endpoint'>;

export function serviceProfile(subject: ServiceSpec | TaskOfService, project?: ProjectFacts): ServiceProfile {
  const service = factsOf(subject);
  if (project !== undefined) return inferProfile(service, project);
  const { task, ...others } = service;
  const key = JSON.stringify(others);
  const cached = profiles.get(task);
  if (cached?.key === key) return cached.profile;
  const profile = inferProfile(service, {
    image: task.container.image,
    stated: undefined,
    hasEnvFile: false,
  });
  profiles.set(task, { key, profile });
  return profile;
}

/** Caches profiles by task spec, because the table has many patterns and the tasks of a service share their spec. */
const profiles = new WeakMap<TaskSpec, { readonly key: string; readonly profile: ServiceProfile }>();

function factsOf(subject: ServiceSpec | TaskOfService): ServiceFacts {
  const hasPorts = (subject.endpoint?.ports.length ?? 0) > 0;
  const [annotations, task, hasJobMode] =
    'task' in subject
      ? [subject, subject.task, subject.mode.kind.endsWith('-job')]
      : [subject.serviceAnnotations, subject.spec, subject.jobIteration !== undefined];
  return { name: nameInStack(annotations), labels: annotations.labels, task, hasJobMode, hasPorts };
}

export function stackOf({ labels }: Pick<ServiceSpec, 'labels'>): string | undefined {
  return new Map(labels).get('com.docker.stack.namespace');
}

/** The name that a service has in its stack file, if it has one. */
export function nameInStack(service: Pick<ServiceSpec, 'name' | 'labels'>): string {
  const prefix = `${stackOf(service)}_`;
  return service.name.startsWith(prefix) ? service.name.slice(prefix.length) : service.name;
}

function inferProfile(service: ServiceFacts, { image, stated, hasEnvFile }: ProjectFacts): ServiceProfile {
  const { container } = service.task;
  const original = profileWithProxy(image, stated, container);
  const runsTool = runsOnce(container) || runsClientTool(original, container) || isHelper(original, service);
  const profile = runsTool
    ? { ...withoutServer(original), data: undefined, isProxy: false }
    : withOptions(original, container, hasEnvFile);
  const isNamed = rowOf(profile).namedByHostUnless?.test(settingsOf(container)) ?? true;
  return {
    ...profile,
    ...jobProfile(service, profile, runsTool),
    lacksNodeName: profile.isClustered && !isNamed && /^$|\.Task\.(?:ID|Name)\b/.test(container.hostname),
  };
}

/**
 * The profile of an image, or of a proxy if the container's options or mounts identify one. The image's name is not
 * enough, because people usually build plugins and settings files into an image of their own.
 */
function profileWithProxy(
  image: string,
  stated: ImageSettings | undefined,
  container: ContainerSpec,
): ImageProfile {
  const profile = profileOf(image, stated);
  if (profile.kind !== undefined && !(profile.isProxy && profile.isRebuilt)) return profile;
  const hasSocket = container.mounts.some(({ source }) => source.endsWith('/docker.sock'));
  const names = hasSocket ? [image, stated?.base ?? ''].map(untagged) : [];
  const [kind] =
    [...knownImages].find(
      ([, { customBuild }]) =>
        customBuild?.options.test(settingsOf(container)) ||
        names.some((name) => customBuild?.name.test(name)),
    ) ?? [];
  return kind === undefined ? profile : profileOf(image, stated, kind);
}

/** The profile of an image, corrected for the options and mounts of its server. */
function withOptions(image: ImageProfile, container: ContainerSpec, hasEnvFile: boolean): ImageProfile {
  const isOwnServer = image.kind === undefined && image.data === undefined && mountsDatabase(container);
  const profile: ImageProfile = isOwnServer
    ? { ...image, writer: image.stated.writer ?? 'single' }
    : withEmbeddedDatabase(image, container);
  const settings = settingsOf(container);
  const row = rowOf(profile);
  // A stateless server's mounts may still hold files that matter, so its data directories become unknown.
  if (row.statelessWith?.test(settings)) return { ...withoutServer(profile), data: profile.stated.data };
  const located = withDataDirectory(profile, container, hasEnvFile || profile.stated.base !== undefined);
  if (located.data !== profile.data && located.data?.length === 0) return withoutServer(located);
  const persists =
    (profile.build?.persistsWith ?? row.persistsWith)?.test(settings) && located.data?.length !== 0;
  return {
    ...located,
    ...(row.clusteredWith?.test(settings) && { writer: 'own', isClustered: true }),
    ...(row.aloneWith?.test(settings) && { isClustered: false }),
    ...(persists && { needsVolume: true }),
    ...((row.storedElsewhereWith?.test(settings) || isReadReplica(profile, container)) && {
      needsVolume: false,
    }),
  };
}

/** Whether the server only follows another one. */
export function isReadReplica(profile: ImageProfile, container: ContainerSpec): boolean {
  return rowOf(profile).followerWith?.test(settingsOf(container)) === true;
}

export function withoutServer<Profile extends ImageProfile>(profile: Profile): Profile {
  return {
    ...profile,
    writer: 'any',
    embeddedDatabase: undefined,
    isDatabase: false,
    needsVolume: false,
    isClustered: false,
  };
}

const databaseDirectories = columnOf('recognizedBy');

/** Whether a container mounts the data directory of a well-known database. */
function mountsDatabase({ mounts }: ContainerSpec): boolean {
  return mounts.some(
    ({ target, readOnly }) => !readOnly && databaseDirectories.some((path) => path.test(target)),
  );
}

/**
 * Whether the image of a server is only used to set up or back up another one: its name says so, and it has
 * neither a port nor a place for its own data.
 */
function isHelper({ kind, writer, data }: ImageProfile, { name, task, hasPorts }: ServiceFacts): boolean {
  const { mounts } = task.container;
  if (kind === undefined || writer === 'any' || hasPorts) return false;
  const hasData = mounts.some(({ type, target }) =>
    data === undefined ? type === 'volume' : isNearData(target, data),
  );
  if (hasData) return false;
  if (data !== undefined && /(?:^|[-_.])(?:backups?|dump|restore)$/i.test(name)) return true;
  // The seed or bootstrap node of a cluster is a server.
  return oneOffName.test(name) && !/seed|bootstrap/i.test(name) && !startsServer(task.container);
}
