// The table of Docker's races. Each is named after its harmful side. A record holds everything that differs
// between races, so other code reads its fields, and never compares names. The recordings are in
// test/conformance/real-swarm. The odds are rough, because they depend on the load of the real machines.

import type { Race } from '../sim/races.ts';
import { defaultSeed } from '../sim/seed.ts';
import { syncCollisionOdds } from './measured.ts';

export const raceNames = [
  'extra-slot',
  'short-rollback',
  'leftover-tasks',
  'slow-joins',
  'early-agent',
  'early-scheduler',
  'silent-manager',
  'early-updater',
  'leaked-dispatcher',
  'deploy-order',
  'removed-slot',
] as const;
export type RaceName = (typeof raceNames)[number];

/** The default seed shows the usual course of events. */
export const harmlessSeed = defaultSeed;

/** A setting of a service that can keep it out of a race. lab/fixes/remedies.ts has the edit for each. */
type RaceRemedy = 'update delay' | 'start-first' | 'stop-first' | 'no restart delay';

/** What a search knows about the system under test before it plans the loss of a machine. */
export interface SystemFacts {
  readonly hasOverlay: boolean;
}

interface RaceFacts extends Race {
  readonly name: RaceName;
  /** The kind of object that the race affects. A service's race is part of an update, and counts for each service. */
  readonly subjectKind: 'service' | 'machine' | 'stack';
  /** What happens on the harmful side, as a clause. */
  readonly harm: (subject?: string) => string;
  /** Whether the harm passes quickly. Reports name such a race as a possible cause only if a schedule forced it. */
  readonly isHarmBrief: boolean;
  /** The rule in docs/rules, which names the place in Docker's source. */
  readonly rule: string;
  /** The ID of the caveat for a passed test that has not tried the harmful side. */
  readonly caveat: string;
  /**
   * From when a search forces the harmful side when it repeats a run. A race that delays a recovery is forced from the
   * last fault, because an earlier delay would overlap the next fault and take down more machines than is allowed.
   */
  readonly forcedFrom: 'start' | 'last fault';
  /**
   * Whether a planned loss of a machine forces the harmful side at once, which saves the repeat. Only for a harm
   * that hides no other outcome. The stack check then forces it in its slowest loss, and repeats no trial for it.
   */
  readonly isForcedInLosses?: (system: SystemFacts) => boolean;
  /** Whether the harmful side contradicts what Docker's manual promises. */
  readonly isBug: boolean;
  /** How an operator avoids the harm, as a command. */
  readonly avoidance: string;
  /** What must have happened before the odds apply, if that is rare by itself. */
  readonly precondition?: string;
  /** The most promising remedy comes first. */
  readonly avoidedBy: readonly RaceRemedy[];
  /**
   * Set if the past of a swarm decides the side, instead of chance: the swarms that take the harmful side, as a
   * noun phrase. A simulated swarm is new, so the odds are zero.
   */
  readonly history?: string;
  /** Whether a schedule writes `race NAME always at TIME` as `NAME at TIME`, the name that stored shards use. */
  readonly hasShortForm?: true;
}

/**
 * Plans and counterexamples list the saved races that their seed decides, so older files take the harmless side
 * of a new one. Files with the default seed list none, so that seed must be harmless too. A race is not saved if
 * stored files depend on the side that their seed draws, or if its odds are zero.
 */
type Saving =
  | { readonly isSaved: true; readonly harmlessSeed: typeof harmlessSeed }
  | { readonly isSaved: false };

export type RaceRecord = RaceFacts & Saving;

const table = {
  // SwarmKit: update/updater.go:263. Recording: trials/slots-hit-by-a-bad-update.
  'extra-slot': {
    name: 'extra-slot',
    subjectKind: 'service',
    harm: (service = 'a service') => `a failing update of ${service} replaces one more task before it stops`,
    isHarmBrief: false,
    odds: { num: 1, den: 6 },
    rule: 'R-O129',
    caveat: 'extra-slot',
    forcedFrom: 'start',
    isBug: false,
    avoidance: 'give the update a delay',
    // The updater sees the failure while the worker waits.
    avoidedBy: ['update delay'],
    isSaved: true,
    harmlessSeed,
  },
  // SwarmKit: replicated/tasks.go:49 against update/updater.go:595. Recording: trials/restart-or-rollback.
  'short-rollback': {
    name: 'short-rollback',
    subjectKind: 'service',
    harm: (service = 'a service') => `a rollback leaves ${service} a task short until the restart delay ends`,
    isHarmBrief: false,
    odds: { num: 1, den: 3 },
    rule: 'R-O129',
    caveat: 'rollback-race',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'update start-first with a health check, or restart without a delay',
    avoidedBy: ['start-first', 'no restart delay'],
    isSaved: true,
    harmlessSeed,
  },
  // SwarmKit: update/updater.go:55. Recording: trials/extra-task-after-update.
  'leftover-tasks': {
    name: 'leftover-tasks',
    subjectKind: 'service',
    harm: (service = 'a service') =>
      `a completed update of ${service} leaves extra or outdated tasks running`,
    isHarmBrief: false,
    odds: { num: 1, den: 8 },
    rule: 'R-O96',
    caveat: 'leftover-tasks',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'update stop-first',
    avoidedBy: ['stop-first'],
    isSaved: true,
    harmlessSeed,
  },
  // moby: libnetwork/networkdb/cluster.go, `bulkSyncNode`. Recordings: overlays/. An engine that has just
  // restarted has worse odds (agent/network/bulk-sync.ts).
  'slow-joins': {
    name: 'slow-joins',
    subjectKind: 'machine',
    harm: (machine = 'a node') => `${machine} waits 30s to join an overlay network`,
    isHarmBrief: true,
    odds: syncCollisionOdds,
    rule: 'R-N27',
    caveat: 'slow-joins',
    forcedFrom: 'last fault',
    isForcedInLosses: ({ hasOverlay }) => hasOverlay,
    isBug: true,
    avoidance: 'allow 30s more for a recovery',
    avoidedBy: [],
    hasShortForm: true,
    isSaved: false,
  },
  // SwarmKit: node/node.go, `runAgent` against `superviseManager`. Recordings: scripts/wrong-advertised-address, 1 of 2.
  'early-agent': {
    name: 'early-agent',
    subjectKind: 'machine',
    harm: (machine = 'a node') =>
      `${machine} is listed as ready for a while after its join as a manager has failed`,
    isHarmBrief: true,
    odds: { num: 1, den: 2 },
    rule: 'R-R120',
    caveat: 'early-agent',
    forcedFrom: 'start',
    isBug: false,
    avoidance: 'advertise an address that the managers can reach',
    avoidedBy: [],
    isSaved: false,
  },
  // SwarmKit: manager/manager.go, `becomeLeader`. Recording: returns/only-manager-restarts, 2 of 10.
  'early-scheduler': {
    name: 'early-scheduler',
    subjectKind: 'machine',
    harm: (machine = 'a manager') =>
      `${machine}, as a new leader, assigns pending tasks to nodes that may be lost`,
    isHarmBrief: true,
    odds: { num: 1, den: 5 },
    rule: 'R-S47',
    caveat: 'early-scheduler',
    forcedFrom: 'last fault',
    isBug: false,
    avoidance: 'allow 40s more for a recovery',
    avoidedBy: [],
    isSaved: false,
  },
  // SwarmKit: connectionbroker/broker.go, `Select` and `Close`. Recordings: exit-during-election, 0 of 6, and
  // exit-during-second-election, 12 of 12.
  'silent-manager': {
    name: 'silent-manager',
    subjectKind: 'machine',
    harm: (machine = 'a manager') => `${machine} stops reporting its tasks after the loss of the leader`,
    isHarmBrief: true,
    odds: { num: 0, den: 1 },
    history: 'a swarm that has had an election',
    rule: 'R-R243',
    caveat: 'silent-manager',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'run no tasks on managers',
    avoidedBy: [],
    isSaved: false,
  },
  // SwarmKit: global/global.go, `reconcileOneNode` against update/updater.go, `worker`. Recordings: the tasks of
  // disturbed-updates/updates-history-303 and 304, 2 of 6.
  'early-updater': {
    name: 'early-updater',
    subjectKind: 'service',
    harm: (service = 'a global service') =>
      `after an election, the update of ${service} waits for a node that may be lost`,
    isHarmBrief: false,
    odds: { num: 1, den: 3 },
    rule: 'R-O136',
    caveat: 'early-updater',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'update while all nodes are there',
    avoidedBy: [],
    isSaved: true,
    harmlessSeed,
  },
  // SwarmKit: manager/manager.go, `becomeLeader` against `becomeFollower`. Recording: quorum/trials.tsv, 12 of 21.
  'leaked-dispatcher': {
    name: 'leaked-dispatcher',
    subjectKind: 'machine',
    harm: (machine = 'a manager') =>
      `${machine} leads with a leaked dispatcher, which marks healthy nodes down or overlooks lost ones`,
    isHarmBrief: false,
    odds: { num: 4, den: 7 },
    rule: 'R-R246',
    caveat: 'leaked-dispatcher',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'start one lost manager, wait for a leader, and then start the others',
    precondition: 'a new leader is deposed within milliseconds',
    avoidedBy: [],
    isSaved: true,
    harmlessSeed,
  },
  // docker/cli: stack/swarm/deploy_composefile.go, `deployServices`. Recording: known/stack-order, 25 of 80. The odds
  // are those of two services, because the seed draws a whole order (docker/compose/service-order.ts).
  'deploy-order': {
    name: 'deploy-order',
    subjectKind: 'stack',
    harm: (stack = 'a stack') => `a deploy of ${stack} takes its services in another order than by name`,
    isHarmBrief: true,
    odds: { num: 1, den: 3 },
    rule: 'R-D11',
    caveat: 'deploy-order',
    forcedFrom: 'start',
    isBug: false,
    avoidance: 'remove a port in one deploy, and add it in the next',
    avoidedBy: [],
    isSaved: true,
    harmlessSeed,
  },
  // SwarmKit: replicated/services.go, `reconcile` against update/updater.go, `worker`. Recording: history 2067, 3 of 3.
  // Its goroutines ran on one thread, so the odds are a guess.
  'removed-slot': {
    name: 'removed-slot',
    subjectKind: 'service',
    harm: (service = 'a service') => `a scale-down of ${service} also removes a slot that is being updated`,
    isHarmBrief: true,
    odds: { num: 1, den: 2 },
    rule: 'R-O139',
    caveat: 'removed-slot',
    forcedFrom: 'start',
    isBug: true,
    avoidance: 'scale and update in two commands',
    avoidedBy: ['stop-first'],
    isSaved: true,
    harmlessSeed,
  },
} as const satisfies { readonly [Name in RaceName]: RaceRecord & { readonly name: Name } };

export const races: Readonly<Record<RaceName, RaceRecord>> = table;

type RaceWith<Facts> = Extract<(typeof table)[RaceName], Facts>['name'];
export type SavedRace = RaceWith<{ isSaved: true }>;
export type ServiceRace = RaceWith<{ subjectKind: 'service' }>;

export function isRaceName(name: unknown): name is RaceName {
  return raceNames.some((each) => each === name);
}

export const savedRaces = raceNames.filter((name): name is SavedRace => races[name].isSaved);
export const serviceRaces = raceNames.filter(
  (name): name is ServiceRace => races[name].subjectKind === 'service',
);

export function isSavedRace(name: unknown): name is SavedRace {
  return savedRaces.some((each) => each === name);
}

/** The odds as a whole percentage. */
export function percentOf({ odds }: Pick<Race, 'odds'>): number {
  return Math.round((100 * odds.num) / odds.den);
}
