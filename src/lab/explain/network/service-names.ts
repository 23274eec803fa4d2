// The services that answer to a name on a network. A stack gives each service its short name as an alias, so two
// stacks on one network may share a name (R-N12).

import { namespaceLabel } from '../../../simulation/docker/compose/convert/namespace.ts';
import { lookupLabel } from '../../../simulation/model/labels.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { Sender } from '../../../simulation/sim/event.ts';
import { compareStrings } from '../../base/wording.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { list } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';

export interface ServiceName {
  readonly name: string;
  readonly networkId: string;
  readonly network: string;
  /** Sorted by name. */
  readonly services: readonly Service[];
}

export function stackOf({ spec }: Service): string | undefined {
  return lookupLabel(spec.labels, namespaceLabel);
}

/** The names and aliases of services, on each of their networks. Default: those that exist at the end of the run. */
export function serviceNames(
  record: RunRecord,
  services: readonly Service[] = record.state()?.list('service') ?? [],
): readonly ServiceName[] {
  const names = new Map<string, ServiceName>();
  for (const service of services.toSorted((a, b) => compareStrings(a.spec.name, b.spec.name))) {
    for (const { target: networkId, aliases } of service.spec.task.networks) {
      const network = record.nameOf('network', networkId);
      for (const name of new Set([service.spec.name, ...aliases].map((each) => each.toLowerCase()))) {
        const key = `${networkId}/${name}`;
        names.set(key, {
          name,
          networkId,
          network,
          services: [...(names.get(key)?.services ?? []), service],
        });
      }
    }
  }
  return [...names.values()];
}

export function isShared({ services }: ServiceName): boolean {
  return services.length > 1;
}

/** A shared name on a network of the service, which is its own or that of another service of its stack. */
export function sharedNameAround(record: RunRecord, service: Service): ServiceName | undefined {
  const stack = stackOf(service);
  const isRelated = (other: Service) =>
    other.id === service.id || (stack !== undefined && stackOf(other) === stack);
  return serviceNames(record)
    .filter(isShared)
    .filter(({ networkId }) => service.spec.task.networks.some(({ target }) => target === networkId))
    .find(({ services }) => services.some(isRelated));
}

/** The name that a container resolved to an address in event `seq`; undefined if it was not that of a service. */
export function resolvedName(
  record: RunRecord,
  name: string,
  address: string,
  seq: number,
): ServiceName | undefined {
  const ids = new Set(record.changesOf('service').map(({ event }) => event.id));
  const services = [...ids].flatMap((id) => record.serviceBefore(id, seq) ?? []);
  const networkIds = networksWithAddress(record, services, address);
  const wanted = name.toLowerCase().replace(/^tasks\./, '');
  return serviceNames(record, services).find(
    (each) => each.name === wanted && networkIds.includes(each.networkId),
  );
}

function networksWithAddress(
  record: RunRecord,
  services: readonly Service[],
  address: string,
): readonly string[] {
  const isWanted = (cidr: string) => cidr.startsWith(`${address}/`);
  const ofServices = services
    .flatMap(({ endpoint }) => endpoint?.virtualIps ?? [])
    .filter(({ addr }) => isWanted(addr));
  const ofTasks = record
    .changesOf('task')
    .flatMap(({ event }) => (event.action === 'remove' ? [] : event.after.networks))
    .filter(({ addresses }) => addresses.some(isWanted));
  return [...ofServices, ...ofTasks].map(({ networkId }) => networkId);
}

export function lookupLink(moment: Pick<Event, 'at' | 'seq'>, found: ServiceName): ChainLink {
  return linkAt(moment, 'DNS', msg('nameResolves', found.name, found.network, ownersOf(found)));
}

export function sharingClause(shared: ServiceName): Message {
  return msg('nameShared', ownersOf(shared), shared.name, shared.network);
}

function ownersOf({ services }: ServiceName): Message {
  return list(
    services.map(({ spec }) => spec.name),
    3,
  );
}

export function explainSharedName(record: RunRecord, shared: ServiceName): Draft {
  const creations = record
    .changesOf('service')
    .filter(({ event }) => event.action === 'create' && shared.services.some(({ id }) => id === event.id));
  return {
    subject: shared.name,
    line: msg('sentence', sharingClause(shared)),
    chain: chainOf([
      ...creations.flatMap((change) => causesOf(record, change)),
      lookupLink(record.last, shared),
    ]),
    rule: sourceRule('R-N12', msg('ruleSharedName')),
  };
}

/** The last `docker stack deploy` of the service's stack. */
export function lastDeployOf({ world }: RunRecord, service: Service): Sender | undefined {
  const stack = stackOf(service);
  const isDeploy = (words: readonly string[]) =>
    stack !== undefined &&
    words.includes(stack) &&
    words.includes('stack') &&
    words.some((word) => word === 'deploy' || word === 'up');
  return world.journal.findLast(({ sender }) => isDeploy(sender?.words ?? []))?.sender;
}
