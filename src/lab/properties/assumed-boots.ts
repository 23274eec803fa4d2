// Finds the verdicts that depend on the default boot time, so that reports can say so. A real machine may boot in 10 s
// or in 5 minutes, and swarmlab assumes `bootTime` unless the user has set one.

import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import type { Outage } from '../observe/outages/recorder.ts';

export const assumedTime = `a boot time of ${formatDuration(bootTime)}`;

/** Whether one of the finished outages lasted through the end of a reboot with the default boot time. */
export function restsOnBootTime(world: SwarmWorld, outages: readonly Outage[]): boolean {
  return rebootsIn(world).some(
    ({ at, host }) =>
      isAssumed(world, host) &&
      outages.some(({ from, to }) => from <= at + bootTime && to !== undefined && to >= at + bootTime),
  );
}

interface Reboot {
  readonly at: number;
  readonly host: string;
}

/**
 * The reboots found so far in each world's journal of inputs. Cached, because every request makes the journal longer.
 */
const searches = new WeakMap<SwarmWorld, { readonly reboots: Reboot[]; searched: number }>();

function rebootsIn(world: SwarmWorld): readonly Reboot[] {
  const search = searches.get(world) ?? { reboots: [], searched: 0 };
  searches.set(world, search);
  for (const { at, input } of world.journal.slice(search.searched)) {
    if (input.kind !== 'command' || input.body.kind !== 'node.stop-daemon') continue;
    if (input.body.machine && input.body.restart) search.reboots.push({ at, host: input.host });
  }
  search.searched = world.journal.length;
  return search.reboots;
}

/** Returns a clause for the message of a violation, if a machine is rebooting with the default boot time. */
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
