// What systemd remembers about Docker's units (moby: contrib/init/systemd). It is read from the world, so copies and
// saved sessions have it too.

import { daemonJsonOf, parseDaemonJson } from '../../simulation/cluster/daemon/daemon-json.ts';
import type { StopRequest } from '../../simulation/cluster/daemon/shutdown.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { second } from '../../simulation/model/duration.ts';
import { ParseFailure } from '../../simulation/model/failure.ts';

/** `StartLimitBurst` and `StartLimitIntervalSec`. */
const startLimit = { burst: 3, interval: 60 * second };

/**
 * Whether systemd would refuse to start Docker `delay` microseconds from now. An interval begins with the first start
 * after the end of the previous one.
 */
export function exceedsStartLimit(world: SwarmWorld, host: string, delay = 0): boolean {
  const { starts = [] } = world.hostOf(host);
  if (starts.length < startLimit.burst) return false;
  const reset = world.journal.findLast(
    ({ input }) => input.kind === 'command' && input.host === host && input.body.kind === 'node.reset-unit',
  );
  let interval: number[] = [];
  for (const start of [...starts.filter((at) => at > (reset?.at ?? -1)), world.now + delay]) {
    const [first = start] = interval;
    interval = start - first > startLimit.interval ? [start] : [...interval, start];
  }
  return interval.length > startLimit.burst;
}

/** Why the stopped daemon of a machine cannot start with its daemon.json. Undefined if it runs, or can start. */
export function daemonJsonProblem(world: SwarmWorld, host: string): string | undefined {
  const settings = world.hasExited(host) ? parseDaemonJson(daemonJsonOf(world, host)) : undefined;
  return settings instanceof ParseFailure ? settings.message : undefined;
}

/** How the last stop has left the units of a machine whose daemon is not running. */
export function stoppedUnit(world: SwarmWorld, host: string): StopRequest['leaves'] {
  if (!world.hasExited(host) || world.willRestart(host)) return undefined;
  const lastStart = world.hostOf(host).starts?.at(-1) ?? -1;
  let leaves: StopRequest['leaves'];
  for (const { at, input } of world.journal) {
    if (input.kind !== 'command' || input.host !== host || at < lastStart) continue;
    if (input.body.kind === 'node.stop-daemon') leaves = input.body.leaves;
    else if (input.body.kind === 'node.reset-unit' && leaves === 'start limit') leaves = undefined;
  }
  return leaves;
}
