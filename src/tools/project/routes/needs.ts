// Infers what each service needs in order to answer a request, or takes it from `needs:` in `swarmlab.yml`.
// A need is a dependency on one or more services: on `any` of them, on a `majority`, or an `optional` one. A
// store is a service that keeps data for others, such as a database or a queue.

import { groupsOf } from '../../../lab/base/groups.ts';
import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { isStore } from '../../../lab/observe/data/storage.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { profileOf, rowOf } from '../../../simulation/model/images/image-profile.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { NeedSetting } from '../load/route-settings.ts';
import type { Dependency } from '../services/dependencies.ts';
import { clusterOf, isLongRunning, isPinned, type StackService } from '../services/services.ts';
import { serviceInSettings } from './setting-names.ts';

export interface ServiceNeed extends NeedSetting {
  /** The variable or key that it was inferred from. Absent if the settings give it. */
  readonly inferredFrom?: string;
  /** The dependency is only suspected: an `env_file`, secret or config that was not read may name it. */
  readonly isGuess?: true;
}

/**
 * Returns the needs of each service, by its name. An inferred need that would close a cycle is dropped.
 * @param fromFiles returns the needs that the configuration files of a proxy show
 */
export function needsOf(
  all: readonly StackService[],
  fromFiles: (service: StackService) => readonly ServiceNeed[],
  fromSettings: ReadonlyMap<string, readonly NeedSetting[]> = new Map(),
): ReadonlyMap<string, readonly ServiceNeed[]> {
  const nameOf = (name: string): string => serviceInSettings('needs', name, all).name;
  const needs = new Map<string, readonly ServiceNeed[]>(
    [...fromSettings].map(([name, statedNeeds]) => [
      nameOf(name),
      statedNeeds.map((need) => ({ ...need, services: need.services.map(nameOf) })),
    ]),
  );
  const byName = new Map(all.map((service) => [service.name, service]));
  // Start with the services that get outside requests, so that in a cycle they keep their needs.
  const getsRequests = ({ probe }: StackService): number =>
    Number(probe !== undefined && probe.kind !== 'dependency');
  for (const service of all.toSorted((one, other) => getsRequests(other) - getsRequests(one))) {
    if (needs.has(service.name)) continue;
    const isAcyclic = ({ services }: ServiceNeed): boolean =>
      !withRequired(services, (name) => needs.get(name)).includes(service.name);
    const fileNeeds = fromFiles(service);
    // If the configuration files of a proxy give all its routes, `depends_on` adds nothing.
    const inferred =
      service.proxyFiles?.routes?.length && !service.proxyFiles.unread
        ? []
        : inferredNeeds(service, all, byName);
    const isNew = ({ services }: ServiceNeed): boolean =>
      fileNeeds.every((each) => each.services.join() !== services.join());
    needs.set(service.name, [...fileNeeds, ...inferred.filter(isNew)].filter(isAcyclic));
  }
  return needs;
}

/** These services, and all that they need. Optional needs do not count. */
export function withRequired(
  services: readonly string[],
  needsOfService: (name: string) => readonly NeedSetting[] | undefined,
): readonly string[] {
  const found = new Set(services);
  for (const name of found)
    for (const need of needsOfService(name) ?? [])
      for (const each of need.kind === 'optional' ? [] : need.services) found.add(each);
  return [...found];
}

/** Infers no need from or to a proxy that routes by labels, which has `routes` in the image table. */
function inferredNeeds(
  service: StackService,
  all: readonly StackService[],
  byName: ReadonlyMap<string, StackService>,
): readonly ServiceNeed[] {
  if (!isLongRunning(service) || service.usesHostNetwork || rowOf(service.profile).routes) return [];
  const dependencies = [...service.dependencies, ...unnamedStores(service, all)];
  const named = dependencies.flatMap(({ service: name, cause, sharesNetwork }) => {
    const other = byName.get(name);
    if (other === undefined || !sharesNetwork || !isLongRunning(other) || rowOf(other.profile).routes)
      return [];
    // A replica or a member of a cluster answers without its peers.
    if (isStore(service.profile) && other.profile.kind === service.profile.kind) return [];
    const members = other.role === 'quorum member' ? clusterOf(other, all) : [];
    return {
      other,
      cause,
      members: members.map((each) => each.name),
      isOptional: isOptional(service, other, cause),
    };
  });
  // Each group becomes one need: the members of a cluster, or the servers of one image that share a `cause`,
  // which is the key that names them, such as `['environment', 'DB_HOSTS']`.
  const groups = groupsOf(named, ({ other, cause, members }) =>
    members.length > 0 ? members : [cause, untagged(other.image)],
  );
  return groups.map((group): ServiceNeed => {
    const [{ cause, members, isOptional }] = group;
    return {
      kind: isOptional ? 'optional' : members.length > 0 ? 'majority' : 'any',
      services: members.length > 0 ? members : group.map(({ other }) => other.name),
      inferredFrom: (cause[0] === 'environment' ? cause[1] : cause[0]) ?? '',
      ...(cause[0] === unreadSettingsOf(service) && { isGuess: true }),
    };
  });
}

/** The first of `env_file`, `secrets` and `configs` that the service has. Their content is not read. */
function unreadSettingsOf({ hasEnvFile, spec }: StackService): string | undefined {
  const { secrets, configs } = spec.task.container;
  return hasEnvFile
    ? 'env_file'
    : secrets.length > 0
      ? 'secrets'
      : configs.length > 0
        ? 'configs'
        : undefined;
}

/**
 * Guesses the stores that a service may name in an unread `env_file`, secret or config. A candidate shares a
 * network with the service, and no application names it. It must also be pinned or, for an `env_file`, be a
 * database of the same stack.
 */
function unnamedStores(
  service: StackService,
  all: readonly StackService[],
): readonly Omit<Dependency, 'host'>[] {
  // An empty `profile.data` marks an image that is known to be stateless. An unknown image has undefined.
  const isApplication = (each: StackService): boolean =>
    isLongRunning(each) &&
    each.role !== 'proxy' &&
    !isStore(each.profile) &&
    each.profile.data?.length !== 0 &&
    !hasToolName(each);
  const source = unreadSettingsOf(service);
  if (source === undefined || !isApplication(service)) return [];
  const isLikely = (other: StackService): boolean =>
    (isStore(other.profile) && isPinned(other)) ||
    (service.hasEnvFile && other.profile.isDatabase && stackOf(other.spec) === stackOf(service.spec));
  const named = all
    .filter(isApplication)
    .flatMap(({ dependencies }) => dependencies.map((each) => each.service));
  return all
    .filter(
      (other) => isLikely(other) && !named.includes(other.name) && shareNetwork(other.spec, service.spec),
    )
    .map(({ name }) => ({ service: name, cause: [source], sharesNetwork: true }));
}

function hasToolName({ key, image }: StackService): boolean {
  return toolName.test(`${key} ${untagged(image).replace(/.*\//, '')}`);
}

/** Matches images and services that only monitor, trace, back up, administer, notify, scan or send mail. */
const toolName =
  /backup|admin|monitor|metrics|exporter|jaeger|zipkin|otel|tempo\b|sentry|statsd|logstash|smtp|mail|postfix|tracing|opentelemetry|pushgateway|apprise|ntfy|notif|clamav/;
/** Variables that name such a service, whatever its image. */
const toolVariable =
  /(?:^|_)(?:SMTP|E?MAIL|MAILER|OTEL|OTLP|JAEGER|ZIPKIN|TRACING|SENTRY|STATSD|METRICS|WEBHOOK)(?:_|$)/i;

function isOptional(
  service: StackService,
  other: StackService,
  [key, variable = '']: Dependency['cause'],
): boolean {
  const isTool = hasToolName(other) || (key === 'environment' && toolVariable.test(variable));
  if (rowOf(other.profile).isOptional) return true;
  if (isStore(other.profile)) return false;
  if (isTool) return true;
  // `depends_on` may be just a start order. It is required only for a store, or for a web server's backend.
  const { kind } = profileOf(service.profile.stated.base ?? service.image);
  const isFront = service.role === 'proxy' || kind === 'nginx' || kind === 'httpd';
  return key === 'depends_on' && !isFront;
}

/** Formats a need for `lab program --needs`, such as `any of db1 db2`. A majority counts replicas. */
export function needArgument({ kind, services }: NeedSetting, all: readonly StackService[]): string {
  const members = all.filter(({ name }) => services.includes(name));
  const names = members.map(({ fullName }) => fullName).join(' ');
  if (kind === 'optional') return `optional ${names}`;
  if (kind === 'any') return members.length === 1 ? names : `any of ${names}`;
  return `${majority(members.reduce((sum, { replicas }) => sum + replicas, 0))} of ${names}`;
}

/**
 * Such as `a majority of etcd1, etcd2 and etcd3`.
 * @internal
 */
export function needText({ kind, services }: NeedSetting): Message {
  const names = list(services);
  if (kind === 'any') return services.length === 1 ? names : msg('anyOf', names);
  return msg(kind === 'optional' ? 'optionally' : 'majorityOf', names);
}
