// The table of Docker's races. Each is named after its harmful side. The recordings are in
// test/conformance/real-swarm. The odds are rough, because they depend on the load of the real machines.

import type { Race } from '../sim/races.ts';
import { syncCollisionOdds } from './measured.ts';

/** The races in the update of a service. Their subject is the service, and their harm can outlast the update. */
export const updateRaces = ['extra-slot', 'short-rollback', 'leftover-tasks'] as const;
/** The subject of `slow-joins` is a machine, and its harm ends with the join. */
export const raceNames = [...updateRaces, 'slow-joins'] as const;

export type UpdateRace = (typeof updateRaces)[number];
export type RaceName = (typeof raceNames)[number];

export interface RaceRecord extends Race {
  readonly name: RaceName;
  /** What happens on the harmful side, as a clause. */
  readonly harm: (subject?: string) => string;
  /** The ID of the caveat of a pass that has not tried the harmful side. */
  readonly caveat: string;
  /** The rule in docs/rules, which names the place in Docker's source. */
  readonly rule: string;
}

/** The default seed shows the usual course of an update. */
export const harmlessSeed = '1';

export const races: { readonly [Name in RaceName]: RaceRecord & { readonly name: Name } } = {
  // SwarmKit: update/updater.go:263. Recording: trials/slots-hit-by-a-bad-update.
  'extra-slot': {
    name: 'extra-slot',
    harm: (service = 'a service') => `a failing update of ${service} replaces one more task before it stops`,
    odds: { num: 1, den: 6 },
    harmlessSeed,
    caveat: 'extra-slot',
    rule: 'R-O129',
  },
  // SwarmKit: replicated/tasks.go:49 against update/updater.go:595. Recording: trials/restart-or-rollback.
  'short-rollback': {
    name: 'short-rollback',
    harm: (service = 'a service') => `a rollback leaves ${service} a task short until the restart delay ends`,
    odds: { num: 1, den: 3 },
    harmlessSeed,
    caveat: 'rollback-race',
    rule: 'R-O129',
  },
  // SwarmKit: update/updater.go:55. Recording: trials/extra-task-after-update.
  'leftover-tasks': {
    name: 'leftover-tasks',
    harm: (service = 'a service') =>
      `a completed update of ${service} leaves extra or outdated tasks running`,
    odds: { num: 1, den: 8 },
    harmlessSeed,
    caveat: 'leftover-tasks',
    rule: 'R-O96',
  },
  // moby: libnetwork/networkdb/cluster.go, `bulkSyncNode`. Recordings: overlays/. An engine that has just
  // restarted has worse odds (agent/network/bulk-sync.ts).
  'slow-joins': {
    name: 'slow-joins',
    harm: (machine = 'a node') => `${machine} waits 30s to join an overlay network`,
    odds: syncCollisionOdds,
    caveat: 'slow-joins',
    rule: 'R-N27',
  },
};

export function isRaceName(name: unknown): name is RaceName {
  return raceNames.some((each) => each === name);
}

export function isUpdateRace(name: unknown): name is UpdateRace {
  return updateRaces.some((each) => each === name);
}

/** The odds as a whole percentage. */
export function percentOf({ odds }: Pick<Race, 'odds'>): number {
  return Math.round((100 * odds.num) / odds.den);
}
