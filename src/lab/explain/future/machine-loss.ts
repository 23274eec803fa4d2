// Crashes a machine that holds a service's data, in a copy of the world, to see whether a task then moves to a machine
// without that data. harm.ts uses the result to decide whether a proposed fix puts data at risk.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { DataObserver, type DataUse, keyOf } from '../../observe/data/observer.ts';
import { Quiescence } from '../../observe/quiescence.ts';
import { runAhead } from './look-ahead.ts';
import { longestTrial } from './standing.ts';

/**
 * Crashes the machine `lost`, and returns a machine without the data (`to`) that then gets a task of the service, or
 * undefined if there is none. `starts` says whether the task has started there. If `hasLeader` is false, no leader was
 * left to move the task, so it had moved before the crash.
 */
export type LossTrial = (
  use: DataUse,
  lost: string,
) => { readonly to: string; readonly starts: boolean; readonly hasLeader: boolean } | undefined;

/**
 * Creates a `LossTrial` for a swarm. Returns undefined if it has no leader, because no task would be placed.
 * @param repaired a settled swarm without faults
 */
export function lossTrialIn(repaired: Swarm): LossTrial | undefined {
  if (repaired.leader() === undefined) return undefined;
  const copies = new Map<string, { readonly swarm: Swarm; readonly data: DataObserver }>();
  const copyWithout = (host: string) => {
    const swarm = repaired.at(repaired.world.fork());
    const data = new DataObserver(swarm.world);
    swarm.fault({ kind: 'crash', host });
    settle(swarm);
    copies.set(host, { swarm, data });
    return { swarm, data };
  };
  return (use, lost) => {
    const { swarm, data } = copies.get(lost) ?? copyWithout(lost);
    const isEmpty = (machine = ''): boolean => machine !== '' && !use.machines.has(machine);
    const started = data.history.accesses.find((each) => keyOf(each) === keyOf(use) && isEmpty(each.machine));
    const state = swarm.state();
    const placed = (state?.tasksOfService(state.findByName('service', use.service)?.id ?? '') ?? [])
      .map(({ nodeId }) => state?.get('node', nodeId)?.description?.hostname)
      .find(isEmpty);
    const to = started?.machine ?? placed;
    const hasLeader = swarm.leader() !== undefined;
    return to === undefined ? undefined : { to, starts: started !== undefined, hasLeader };
  };
}

export function settle(swarm: Swarm): void {
  const quiescence = new Quiescence(swarm);
  runAhead(swarm.world, () => quiescence.isReached(), longestTrial / 2);
}
