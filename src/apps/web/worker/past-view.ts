// A view of a past moment of a run, from which the run can be replayed.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { second } from '../../../simulation/model/duration.ts';
import { Flights } from './messages.ts';
import { replayTo } from './past.ts';
import { Requests } from './requests.ts';
import type { Run } from './run.ts';

/** Messages that are older than this are no longer in flight. */
const maxFlightTime = second / 2;

export interface PastView {
  readonly world: SwarmWorld;
  readonly swarm: Swarm;
  readonly flights: Flights;
  readonly requests: Requests;
}

/** The view includes the messages and requests that were in flight at that moment. */
export function viewAt({ past, swarm }: Run, at: number): PastView {
  const world = past.at(swarm.world, Math.max(0, at - maxFlightTime));
  const flights = new Flights();
  const requests = new Requests(world);
  world.watch(flights);
  world.watch(requests);
  replayTo(world, swarm.world, at);
  return { world, swarm: swarm.at(world), flights, requests };
}
