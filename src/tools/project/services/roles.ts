// Infers the role of a service from its profile, its mounts and the other services. The role decides which
// findings apply to the service, and which fixes are safe.

import { settingsOf } from '../../../simulation/model/images/data-directory.ts';
import { type ImageProfile, rowOf } from '../../../simulation/model/images/image-profile.ts';
import { optionValue } from '../../../simulation/model/images/known-images.ts';
import type { ServiceProfile } from '../../../simulation/model/images/service-profile.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';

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

export interface Cluster {
  /** Such as `etcd cluster`. */
  readonly type: string;
  /** The name that tells clusters of one type apart. Undefined if the stack file does not give it. */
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

export interface RoleEvidence {
  readonly spec: ServiceSpec;
  readonly profile: ServiceProfile;
  /** The target of a mount to which the service writes data, if any. */
  readonly writesTo: string | undefined;
  /** The number of replicas in the stack that could form a cluster with the service, including its own. */
  readonly members: number;
}

export function inferRole({ spec, profile, writesTo, members }: RoleEvidence): InferredRole {
  const { kind, writer, isClustered, isProxy, jobSign } = profile;
  if (jobSign !== undefined)
    return roleBy('job', jobSign === 'jobMode' ? msg('jobMode', spec.mode.kind) : msg(jobSign));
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
