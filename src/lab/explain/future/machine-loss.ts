// Simulates the loss of a machine with data in a copy of the world, for the judge of a change (harm.ts).

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { DataObserver, type DataUse, keyOf } from '../../observe/data/observer.ts';
import { Quiescence } from '../../observe/quiescence.ts';
import { runAhead } from './look-ahead.ts';
import { longestTrial } from './standing.ts';

/**
 * Where Swarm places a task of a service after the loss of a machine, if that is a machine without its data.
 * Undefined if it places none there. Without a leader after the loss, the task had moved before it.
 */
export type LossTrial = (
  use: DataUse,
  lost: string,
) => { readonly to: string; readonly starts: boolean; readonly hasLeader: boolean } | undefined;

/** Returns undefined without a leader, as nothing would be placed. @param repaired a settled world without faults */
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
