// Picks the set of machines whose loss does the most harm to the test's properties. The fault search tries
// only this set where it cannot try all sets: for further placements of the tasks, for the extra seeds of a
// near miss (../near-misses.ts), and in a swarm that has too many sets.
//
// The choice is greedy. For each need (such as the tasks of a service), it starts from the fewest machines
// that break the need, and adds the most harmful further machine while the options allow one. The most
// harmful of the resulting sets wins. For example, if two machines may fail, and both replicas run on
// worker1, the result is worker1 and the leader.

import { byDescending } from '../../../lab/base/order.ts';
import { type Arrangement, type Need, tasksOn } from '../arrangement.ts';
import { hitsLeader, type Loss, lossesOf, unitsOf } from './losses.ts';

/** Machines that always fail together: a single machine, or all machines with one value of the label `by`. */
type Unit = readonly string[];

/** @param size the most machines to lose, or the most values of the label `by` */
export function worstLoss(arrangement: Arrangement, size: number): Loss | undefined {
  const { needs, rooms, leaders } = arrangement;
  const byHarm = byHarmIn(arrangement);
  const relevant = new Set([...needs.flatMap(({ hosts }) => hosts), ...leaders]);
  const all = unitsOf(arrangement);
  const units = all.filter((unit) => unit.some((name) => relevant.has(name)));
  const worstOf = (set: readonly Unit[]): Loss | undefined =>
    set.length === 0 || set.length > size ? undefined : lossesOf(arrangement, set.flat()).toSorted(byHarm)[0];
  const extended = (set: readonly Unit[]): Loss | undefined => {
    const [next] = units
      .filter((unit) => !set.includes(unit))
      .flatMap((unit) => {
        const loss = worstOf([...set, unit]);
        return loss === undefined ? [] : { unit, loss };
      })
      .sort((one, other) => byHarm(one.loss, other.loss));
    return next === undefined ? worstOf(set) : extended([...set, next.unit]);
  };
  // A room is the fewest machines whose loss leaves a service no room for its required tasks.
  const starts = [
    ...rooms.map((room) => all.filter((unit) => unit.some((name) => room.includes(name)))),
    ...needs.map((need) => fewestThatBreak(need, units)),
    [],
  ];
  return starts.flatMap((set) => extended(set) ?? []).sort(byHarm)[0];
}

function fewestThatBreak(need: Need, units: readonly Unit[]): readonly Unit[] {
  const set: Unit[] = [];
  for (const unit of units.toSorted(byDescending((each) => tasksOn(need, each))))
    if (tasksOn(need, set.flat()) <= need.spare) set.push(unit);
  return set;
}

/**
 * Orders losses with the most harmful first. The criteria, in order: a service is left without room, and so
 * stays down; some need is broken; the leader is lost, so recovery waits for an election; the number of
 * broken needs; the share of needed tasks that is lost.
 */
export function byHarmIn({ needs, rooms }: Arrangement): (one: Loss, other: Loss) => number {
  const broken = ({ machines }: Loss): number =>
    needs.filter((need) => tasksOn(need, machines) > need.spare).length;
  return byDescending<Loss>(
    ({ machines }) => rooms.some((room) => room.every((name) => machines.includes(name))),
    (loss) => broken(loss) > 0,
    hitsLeader,
    broken,
    ({ machines }) =>
      needs.reduce((sum, need) => sum + tasksOn(need, machines) / (need.hosts.length || 1), 0),
  );
}
