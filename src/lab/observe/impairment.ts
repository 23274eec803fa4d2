// Whether a fault makes the timing of some machines unreliable, although all of them run and no link is cut.

import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { millisecond } from '../../simulation/model/duration.ts';
import { normalRatePpm } from '../../simulation/sim/clock.ts';
import { isSteady } from '../../simulation/sim/network.ts';

/** A link or a disk that is slower than this can change which timeout or poll comes first. */
const harmlessDelay = 50 * millisecond;

export function isImpaired(world: SwarmWorld, hosts: readonly string[]): boolean {
  return hosts.some((host) => {
    const { clock, disk } = world.hostOf(host);
    if (clock.ratePpm !== normalRatePpm || disk.syncLatency > harmlessDelay) return true;
    return hosts.some((to) => {
      const link = world.linkOf(host, to);
      return !isSteady(link) || link.latency > harmlessDelay;
    });
  });
}
