// Describes the hop at which a request failed. A hop is one step on its route, such as from a proxy to a backend.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { hostsOfNeed } from '../../simulation/model/images/needs.ts';
import type { Hop } from '../../simulation/model/networking/traffic.ts';
import { servicePrograms, startedContainers } from './programs.ts';
import type { Entrance } from './request-routes.ts';

/** A clause, such as `shop_web gets no answer from data_db`. */
export function hopText({ from, service, problem }: Hop): string {
  switch (problem) {
    case 'no answer':
      return from === undefined
        ? `${service} fails the request`
        : `${from} gets no good answer from ${service}`;
    case 'too few members':
      return `${from} reaches too few of ${service} and its peers`;
    case 'stale address':
      return `${from} still has the address of a lost task of ${service}`;
    case 'other network':
      return `${from} is not on the network that it chose for ${service}`;
    case 'no route':
      return `${service} found no backend for the request in its last poll`;
    case 'no manager':
      return `${service} cannot read the services from a manager`;
  }
}

/**
 * Returns the service to blame for a failed request. If a proxy had no route, the blame goes to a service behind the
 * proxy, preferably one without a started container, because a proxy drops the route of such a service.
 */
export function brokenService(
  hop: Hop | undefined,
  entrance: Entrance | undefined,
  swarm: Swarm,
): string | undefined {
  if (hop === undefined) return entrance?.entry;
  if (hop.problem === 'no route') {
    const needed = entrance === undefined ? [] : [entrance.service, ...(entrance.helpers ?? [])];
    return needed.find((name) => startedContainers(swarm, name).length === 0) ?? needed[0];
  }
  if (hop.problem !== 'too few members') return hop.service;
  const need = servicePrograms(swarm.world)
    .get(hop.from ?? '')
    ?.needs?.services.find(({ name }) => name === hop.service);
  const lost = need && hostsOfNeed(need).find(({ name }) => startedContainers(swarm, name).length === 0);
  return lost?.name ?? hop.service;
}
