// Picks the side of the race `deploy-order`: `docker stack deploy` handles a stack's services in a varying order
// (R-D11). The docker client runs outside the world, and a replay repeats only its requests. So the client gets a
// separate random stream, which leaves the world's random numbers unchanged.

import type { Swarm } from '../cluster/swarm.ts';
import { races } from '../model/races.ts';
import type { MapOrder } from '../sim/map-order.ts';
import type { RaceMode } from '../sim/races.ts';
import { Streams } from '../sim/random.ts';
import { isLegacySeed } from '../sim/seed.ts';

/** The race in one deploy. */
export interface DeployRace {
  /** `never` deploys the services sorted by name, `always` in another order, and `random` lets the seed decide. */
  readonly mode: RaceMode;
  readonly random: MapOrder;
  /** Records that the services are not deployed in name order. */
  readonly onReorder: () => void;
  /**
   * Records that the order has decided the deploy's outcome.
   * @param isHarmful whether the outcome differs from that of a deploy in name order
   */
  readonly meet: (stack: string, isHarmful: boolean) => void;
}

export function deployRace({ world }: Swarm): DeployRace {
  const { name, odds } = races['deploy-order'];
  const mode = world.races.modeOf(name);
  // The number of earlier service calls selects the stream. Unlike the time, it stays the same if a fault delays the
  // deploy.
  const earlierChanges = world.journal.filter(
    ({ input }) =>
      input.kind === 'command' &&
      input.body.kind === 'node.call' &&
      input.body.call.method.startsWith('service.'),
  ).length;
  const stream = new Streams(world.currentSeed, () => {}).stream(`${name}/${earlierChanges}`);
  return {
    mode: mode === 'random' && isLegacySeed(world.currentSeed) ? 'never' : mode,
    random: (bound) => stream.draw(bound),
    onReorder: () => world.races.noteChance(name),
    meet: (subject, isHarmful) =>
      world.races.meet({ name, subject, odds, at: world.now, event: 0 }, isHarmful),
  };
}
