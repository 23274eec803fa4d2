// Infers which services of a stack use each other. Swarm ignores `depends_on`, but the programs still have
// these dependencies.

import { hostsIn } from '../../../lab/base/host-names.ts';
import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { stringsOf } from '../../../simulation/agent/config.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import { addressInHosts } from '../../../simulation/model/networking/hosts-file.ts';
import type { Network } from '../../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import type { ServiceNames } from './names.ts';

export interface Dependency {
  /** The name of the other service in the stack file. */
  readonly service: string;
  /** The path of the stack file key that names it, such as `['environment', 'DATABASE_URL']`. */
  readonly cause: readonly string[];
  /** The host name by which the other service is called. */
  readonly host: string;
  readonly sharesNetwork: boolean;
  /** Set if `host` resolves to a service of another stack, in addition to the intended one or instead of it. */
  readonly ambiguity?: Ambiguity;
}

/** The services that a name resolves to, on the first network on which it does. */
export interface Ambiguity {
  readonly network: string;
  readonly services: readonly string[];
}

interface NamedSpec extends ServiceNames {
  readonly spec: ServiceSpec;
}

/**
 * Indexes services by their host names.
 * @param networks without them, no name counts as ambiguous
 * @returns a function that finds the dependencies of a service, given its `depends_on`
 */
export function dependencyFinder(
  services: readonly NamedSpec[],
  networks: readonly Network[] = [],
): (service: NamedSpec, dependsOn: readonly string[]) => readonly Dependency[] {
  const byHost = new Map<string, NamedSpec[]>();
  for (const service of services) {
    for (const host of hostNamesOf(service)) byHost.set(host, [...(byHost.get(host) ?? []), service]);
  }
  return ({ spec }, dependsOn) => {
    const dependencies = new Map<string, Dependency>();
    for (const { host, cause } of referencesOf(spec, dependsOn)) {
      const withThatName = byHost.get(host.replace(/^tasks\./, '')) ?? [];
      const inSameStack = withThatName.filter((other) => stackOf(other.spec) === stackOf(spec));
      const reachable = [...inSameStack, ...withThatName].find((other) => shareNetwork(spec, other.spec));
      // A short name such as `db` says nothing about a service of another stack that is out of reach.
      const other =
        reachable ?? inSameStack[0] ?? withThatName.find(({ fullName }) => host.endsWith(fullName));
      if (other === undefined || other.spec === spec || dependencies.has(other.name)) continue;
      const ambiguity =
        reachable && ambiguityOf(host.replace(/^tasks\./, ''), spec, reachable, withThatName, networks);
      dependencies.set(other.name, {
        service: other.name,
        host,
        cause,
        sharesNetwork: reachable !== undefined,
        ...(ambiguity && { ambiguity }),
      });
    }
    return [...dependencies.values()];
  };
}

/** The names that resolve to a service. */
export function hostNamesOf({ key, spec }: NamedSpec): ReadonlySet<string> {
  return new Set([key, spec.name, ...spec.task.networks.flatMap(({ aliases }) => aliases)]);
}

/** The host names in a service's variables, command and `depends_on` that it looks up in Docker's DNS. */
export function referencesOf(
  spec: ServiceSpec,
  dependsOn: readonly string[] = [],
): readonly Pick<Dependency, 'host' | 'cause'>[] {
  const { env, command, args, settings } = spec.task.container;
  const references = [
    ...env.flatMap((variable) => {
      const [key = '', value = ''] = variable.split(/=(.*)/s);
      return hostsIn(value, key).map((host) => ({ host, cause: ['environment', key] }));
    }),
    ...[...command, ...args].flatMap((word) => hostsIn(word).map((host) => ({ host, cause: ['command'] }))),
    ...dependsOn.map((host) => ({ host, cause: ['depends_on', host] })),
  ];
  // `extra_hosts` takes precedence over the name of a service.
  const extraHosts = stringsOf(settings?.Hosts);
  return references.filter(({ host }) => addressInHosts(extraHosts, host) === undefined);
}

/**
 * Each service has its key as an alias on all its networks. DNS searches a container's networks by name,
 * internal ones last, and returns all matches on the first network that has any (R-N11, R-N12).
 * @param named the services that have this name on any network
 */
function ambiguityOf(
  host: string,
  client: ServiceSpec,
  meant: NamedSpec,
  named: readonly NamedSpec[],
  networks: readonly Network[],
): Ambiguity | undefined {
  // Only a service's key can be ambiguous: several stacks may share an explicit alias on purpose, to spread requests.
  if (!named.some(({ key }) => key === host)) return undefined;
  const order = ({ spec }: Network): string => `${Number(spec.internal)}${spec.name}`;
  const clientNetworks = networks.filter(({ id }) =>
    client.task.networks.some(({ target }) => target === id),
  );
  for (const {
    id,
    spec: { name },
  } of clientNetworks.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))) {
    const answering = named.filter(({ spec }) =>
      spec.task.networks.some(({ target, aliases }) => target === id && aliases.includes(host)),
    );
    if (answering.some(({ spec }) => stackOf(spec) !== stackOf(meant.spec)))
      return { network: name, services: answering.map((each) => each.name) };
    if (answering.length > 0) break;
  }
  return undefined;
}
