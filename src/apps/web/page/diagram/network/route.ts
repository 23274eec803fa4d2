// Computes the route of the line that the network map draws for one step of a request. A route is a list of places:
// machines, containers and load balancers.

import {
  isOnLink,
  type PathStop,
  type TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';

export interface Route {
  /** The keys of its places. */
  readonly places: readonly string[];
  /** The source and destination hosts, if the route crosses the network between the machines. */
  readonly crossing?: readonly [from: string, to: string];
  /** Whether the line ends halfway between those hosts, because the packet is lost on the link. */
  readonly isCutShort: boolean;
  /** Whether no machine has the packet's address. The line then ends on the network between the machines. */
  readonly isStray: boolean;
}

/** The key of the network between the machines. */
export const wireKey = 'wire';

export function hostKey(host: string): string {
  return `host ${host}`;
}

/** The key of a place, which is the same whether the place comes from the map or from a request. */
export function placeKey(stop: PathStop): string {
  if (stop.kind === 'host') return hostKey(stop.host);
  return [stop.kind, stop.host, stop.kind === 'container' ? stop.id : '', stop.network?.id ?? ''].join(' ');
}

export function routeOf(steps: readonly TraceStep[], index: number): Route | undefined {
  const [step, next] = [steps[index], steps[index + 1]];
  if (step === undefined) return undefined;
  const { from, to } = step;
  const failure =
    step.kind === 'failure' ? step.failure : next?.kind === 'failure' ? next.failure : undefined;
  const isCrossing = from.host !== to.host;
  const isCutShort = isCrossing && failure !== undefined && isOnLink(failure);
  // If the destination machine drops the packet, the line ends at that machine, and not at the container.
  const isDropped = isCrossing && next?.kind === 'failure' && placeKey(next.from) !== placeKey(to);
  const between = isCrossing ? [hostKey(from.host), hostKey(to.host)] : [];
  return {
    places: [...new Set([placeKey(from), ...between, ...(isDropped ? [] : [placeKey(to)])])],
    ...(isCrossing && { crossing: [from.host, to.host] as const }),
    isCutShort,
    isStray: step.kind === 'failure' && step.failure.why === 'no machine',
  };
}

/** The places that a step passes or is about. */
export function stopsOf(step: TraceStep): readonly PathStop[] {
  return step.kind === 'choice' ? [step.from, step.task] : [step.from, step.to];
}
