// The places through which the line of each step of a request is drawn.

import {
  isOnLink,
  type PathStop,
  type TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';

export interface Route {
  /** The keys of its places. */
  readonly places: readonly string[];
  /** The hosts that it leaves and heads for, if it crosses the network between the machines. */
  readonly crossing?: readonly [from: string, to: string];
  /** It ends halfway between those hosts. */
  readonly isCutShort: boolean;
  /** From its last place it goes onto the network between the machines, and ends there. */
  readonly isStray: boolean;
}

/** The key of the network between the machines. */
export const wireKey = 'wire';

export function hostKey(host: string): string {
  return `host ${host}`;
}

/** The same for the same place in the map and in a request. */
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
  // A packet that its machine drops gets no further than that machine.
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
