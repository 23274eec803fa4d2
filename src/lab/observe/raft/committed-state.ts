// The state that Raft has committed. The stores of the running managers can lag behind it: after a crash of the leader,
// the others apply its last entries only when they have elected a new one. A query must not go back in time meanwhile.

import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { lastIndex, termAt } from '../../../simulation/raft/index.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { apply, createStore, reader, restore, snapshot } from '../../../simulation/store/store.ts';
import { actionsOf } from '../events/change-feed.ts';
import { committedThrough } from './commitment.ts';
import { storedManager } from './readable-managers.ts';

/** By the last log entry that each state includes. */
const states = new WeakMap<object, Reader>();

/** Undefined if no machine has a manager, in memory or on its disk. */
export function committedState(swarm: SwarmState): Reader | undefined {
  const running = swarm.managers().map(([, manager]) => manager);
  const term = swarm.leadership()?.term;
  if (term !== undefined && running.every(({ raft: { log } }) => termAt(log, lastIndex(log)) <= term))
    return swarm.state();

  // The disk of a manager that has left the swarm does not count.
  const members = running.flatMap((each) => [...each.members.values()].map(({ host }) => host));
  const stopped = [...new Set(running.length > 0 ? members : swarm.world.hostNames())].filter(
    (host) => swarm.managerOf(host) === undefined && !isInOtherSwarm(swarm.world, host),
  );
  const managers = [...running, ...stopped.flatMap((host) => storedManager(swarm.world, host) ?? [])];
  const [best] = managers
    .map((manager) => ({ manager, index: committedThrough(manager, managers) }))
    .sort((a, b) => b.index - a.index || b.manager.store.version - a.manager.store.version);
  if (best === undefined) return undefined;
  return running.some(({ store }) => store.version >= best.index)
    ? swarm.state()
    : stateAt(best.manager, best.index);
}

function stateAt({ store, raft: { log } }: ManagerState, index: number): Reader {
  const unapplied = log.entries.slice(store.version - log.baseIndex, index - log.baseIndex);
  const last = unapplied.at(-1);
  // The store is behind the start of the log while a snapshot is being saved.
  if (last === undefined || store.version < log.baseIndex) return reader(store);
  const known = states.get(last);
  if (known !== undefined) return known;
  const copy = createStore();
  restore(copy, snapshot(store));
  for (const entry of unapplied) apply(copy, actionsOf(entry), { version: entry.index });
  states.set(last, reader(copy));
  return reader(copy);
}
