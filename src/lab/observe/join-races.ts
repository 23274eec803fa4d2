// The races that nodes have run in joining overlays, which no docker command shows.

import { delayOf } from '../../simulation/agent/network/bulk-sync.ts';
import type { JoinRace } from '../../simulation/agent/network/state.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { readClock } from '../../simulation/sim/clock.ts';

export interface NodeJoinRace extends JoinRace {
  readonly host: string;
  readonly networkId: string;
  /** When its join ends, in virtual time. */
  readonly endsAt: number;
}

/** The latest race of each running engine on each overlay, if it began at a virtual time or later. */
export function joinRacesSince(swarm: Swarm, since: number): readonly NodeJoinRace[] {
  const { world } = swarm;
  return swarm.machines.flatMap(({ name: host }) => {
    const from = readClock(world.hostOf(host).clock, world.now) - (world.now - since);
    const races = [...(swarm.memoryOf(host)?.daemon.network.joinRaces ?? [])];
    return races.flatMap(([networkId, race]) =>
      race.at >= from ? { ...race, host, networkId, endsAt: since + race.at - from + delayOf(race) } : [],
    );
  });
}
