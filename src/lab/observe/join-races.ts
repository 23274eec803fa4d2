// Lists the gossip races that can delay a node when it joins an overlay network (see
// simulation/agent/network/bulk-sync.ts). No docker command shows them.

import { delayOf } from '../../simulation/agent/network/bulk-sync.ts';
import type { JoinRace } from '../../simulation/agent/network/state.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { readClock } from '../../simulation/sim/clock.ts';

export interface NodeJoinRace extends JoinRace {
  readonly host: string;
  readonly networkId: string;
  /** The virtual time at which the node has finished joining the overlay. */
  readonly endsAt: number;
}

/** The latest race of each running engine on each overlay, unless it began before the virtual time `since`. */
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
