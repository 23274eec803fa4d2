// A look at a moment of a run's past, which can go on as the run did.

import type { Swarm } from '../../cluster/swarm.ts';
import type { SwarmWorld } from '../../cluster/types.ts';
import { second } from '../../model/duration.ts';
import { Flights } from './messages.ts';
import { goOn } from './past.ts';
import { Requests } from './requests.ts';
import type { Run } from './run.ts';

/** What was sent earlier is no longer under way. */
const longestFlight = second / 2;

export interface Look {
  readonly world: SwarmWorld;
  readonly swarm: Swarm;
  readonly flights: Flights;
  readonly requests: Requests;
}

/** Shows a moment, and nothing that comes after it. */
export function lookAt({ past, swarm }: Run, at: number): Look {
  const world = past.at(swarm.world, Math.max(0, at - longestFlight));
  const flights = new Flights();
  const requests = new Requests(world);
  world.watch(flights);
  world.watch(requests);
  goOn(world, swarm.world, at);
  return { world, swarm: swarm.at(world), flights, requests };
}
