// Machines boot in 10 s or in 5 minutes. A verdict says so if it rests on the time that swarmlab has assumed.

import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import type { Outage } from './result.ts';

const assumedTime = `a boot time of ${formatDuration(bootTime)}`;

/** What a property assumes if one of its outages has lasted through the end of a reboot. */
export function bootAssumption(world: SwarmWorld, outages: readonly Outage[]): string | undefined {
  const rests = world.journal.some(({ at, input }) => {
    if (input.kind !== 'command' || input.body.kind !== 'node.stop-daemon') return false;
    if (!input.body.machine || !input.body.restart || !isAssumed(world, input.host)) return false;
    return outages.some(({ from, to }) => from <= at + bootTime && to !== undefined && to >= at + bootTime);
  });
  return rests ? assumedTime : undefined;
}

/** A clause for a violation that comes while a machine boots. */
export function stillBooting(world: SwarmWorld): string | undefined {
  const host = world
    .hostNames()
    .find((name) => world.willRestart(name) && !world.hostOf(name).exited && isAssumed(world, name));
  return host && `${host} is still off, with ${assumedTime} assumed`;
}

function isAssumed(world: SwarmWorld, host: string): boolean {
  const config = world.configOf(host);
  return config.role === 'node' && config.bootTime === undefined;
}
