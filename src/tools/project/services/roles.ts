// Infers the role of a service from its image, command, environment and mounts. The role decides which
// findings apply to the service, and which fixes are safe.

import { isIn } from '../../../lab/observe/data/storage.ts';
import { second } from '../../../simulation/model/duration.ts';
import { optionValue } from '../../../simulation/model/images/known-images.ts';
import type { ContainerSpec, ServiceSpec } from '../../../simulation/model/spec.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';
import { settingsOf, withDataDirectory } from './data-directory.ts';
import { withEmbeddedDatabase } from './embedded-database.ts';
import { columnOf, type ImageProfile, rowOf } from './images.ts';
import { runsClientTool, runsOnce, startsServer } from './programs.ts';

export const roles = [
  /** Replicas are interchangeable. */
  'stateless',
  /** One process at a time may use its data, and a second replica is not a copy of the first. */
  'single writer',
  /** A member of a cluster that replicates its data and needs a majority. */
  'quorum member',
  /** Runs to completion. */
  'job',
  /** Forwards requests to other services. */
  'proxy',
  /** Writes to a mount, and may or may not tolerate a second replica. */
  'unknown',
] as const;

export type Role = (typeof roles)[number];

export interface InferredRole {
  readonly role: Role;
  /** The evidence, such as `postgres image`. */
  readonly roleReason: string;
  /** @internal */
  readonly roleMessage: Message;
}

/** @internal */
export function roleBy(role: Role, roleMessage: Message): InferredRole {
  return { role, roleReason: inEnglish(roleMessage), roleMessage };
}

/** The profile of an image, corrected for what this service does with it. */
export function serviceProfile(
  image: ImageProfile,
  name: string,
  spec: ServiceSpec,
  hasEnvFile: boolean,
): ImageProfile {
  const { container } = spec.task;
  if (runsOnce(container) || runsClientTool(image, container) || isHelper(image, name, spec))
    return { ...withoutServer(image), data: undefined, isProxy: false };
  const isOwnServer = image.kind === undefined && image.data === undefined && mountsDatabase(container);
  const profile: ImageProfile = isOwnServer
    ? { ...image, writer: image.stated.writer ?? 'single' }
    : withEmbeddedDatabase(image, container);
  const settings = settingsOf(container);
  const row = rowOf(profile);
  // Its mounts may still hold files that matter, as those of an unknown image do.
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

export function withoutServer(profile: ImageProfile): ImageProfile {
  return {
    ...profile,
    writer: 'any',
    embeddedDatabase: undefined,
    isDatabase: false,
    needsVolume: false,
    isClustered: false,
  };
}

export interface Cluster {
  /** Such as `etcd cluster`. */
  readonly type: string;
  /** Tells clusters of one type apart. Undefined if the stack file does not give it. */
  readonly name: string | undefined;
}

/** The cluster that a clustered service belongs to. */
export function clusterIdentity(profile: ImageProfile, { task: { container } }: ServiceSpec): Cluster {
  const settings = settingsOf(container);
  const { clusterOptions, clusterType: [options, type] = [] } = rowOf(profile);
  return {
    type: (options?.test(settings) && type) || `${profile.kind} cluster`,
    name: clusterOptions && optionValue(settings, clusterOptions),
  };
}

const databaseDirectories = columnOf('recognizedBy');

/** Whether it mounts the data directory of a well-known database. */
function mountsDatabase({ mounts }: ContainerSpec): boolean {
  return mounts.some(
    ({ target, readOnly }) => !readOnly && databaseDirectories.some((path) => path.test(target)),
  );
}

/** Service names that say that the work is done once. */
const oneOffName =
  /(?:^|[-_.])(?:init\w*|setup|seed(?:er)?|migrat\w+|bootstrap|create-?buckets?)$|^(?:init|setup|migrate)[-_.]/i;

/**
 * Whether the image of a server is only used to set up or back up another one: its name says so, and it has
 * neither a port nor a place for its own data.
 */
function isHelper(
  { kind, writer, data }: ImageProfile,
  name: string,
  { task, endpoint }: ServiceSpec,
): boolean {
  const { mounts } = task.container;
  if (kind === undefined || writer === 'any' || (endpoint?.ports.length ?? 0) > 0) return false;
  const hasData = mounts.some(({ type, target }) =>
    data === undefined ? type === 'volume' : data.some((path) => isIn(path, target) || isIn(target, path)),
  );
  if (hasData) return false;
  if (data !== undefined && /(?:^|[-_.])(?:backups?|dump|restore)$/i.test(name)) return true;
  // The seed or bootstrap node of a cluster is a server.
  return oneOffName.test(name) && !/seed|bootstrap/i.test(name) && !startsServer(task.container);
}

export interface RoleEvidence {
  readonly name: string;
  readonly spec: ServiceSpec;
  /** As `serviceProfile` returns it. */
  readonly profile: ImageProfile;
  /** The target of a mount that it writes data to, if any. */
  readonly writesTo: string | undefined;
  /** The number of replicas in the stack that could form a cluster with it, including its own. */
  readonly members: number;
}

/** A restart delay this long is a way to run a command periodically. */
const scheduleDelay = 600 * second;
const jobLabels = columnOf('jobLabel');

export function inferRole({ name, spec, profile, writesTo, members }: RoleEvidence): InferredRole {
  const { kind, writer, isClustered, isProxy } = profile;
  const isServer = writer !== 'any' || isProxy || (spec.endpoint?.ports.length ?? 0) > 0;
  if (spec.mode.kind.endsWith('-job')) return roleBy('job', msg('jobMode', spec.mode.kind));
  if (spec.labels.some(([key]) => jobLabels.includes(key))) return roleBy('job', msg('hasSchedule'));
  if (!isServer && spec.task.restart?.condition === 'none') return roleBy('job', msg('neverRestarted'));
  if (spec.task.restart?.condition === 'on-failure' && runsOnce(spec.task.container))
    return roleBy('job', msg('commandEnds'));
  if (!isServer && spec.task.restart?.condition === 'on-failure' && oneOffName.test(name))
    return roleBy('job', msg('namedLikeJob'));
  if (!isServer && (spec.task.restart?.delay ?? 0) >= scheduleDelay)
    return roleBy('job', msg('scheduledByDelay'));
  if (isProxy) return roleBy('proxy', msg('imageOf', String(kind)));
  if (isClustered && members > 1)
    return roleBy('quorum member', msg('clusterOf', clusterIdentity(profile, spec).type, members));
  if (writer !== 'any')
    return roleBy(
      'single writer',
      kind === undefined || (profile.embeddedDatabase !== undefined && writesTo !== undefined)
        ? msg('keepsDataIn', writesTo ?? '')
        : msg('imageOf', kind),
    );
  if (writesTo !== undefined) return roleBy('unknown', msg('writesTo', writesTo));
  return roleBy('stateless', msg('noDataMount'));
}
