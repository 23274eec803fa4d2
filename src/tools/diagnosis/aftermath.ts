// Collects what a run with a candidate fix leaves behind, such as moved data. From that, lab/explain/future/harm.ts
// decides whether the fix does harm.

import type { Aftermath } from '../../lab/explain/future/harm.ts';
import { lossTrialIn, settle } from '../../lab/explain/future/machine-loss.ts';
import { standingOf } from '../../lab/explain/future/standing.ts';
import { causeOf } from '../../lab/observe/cause/cause-of.ts';
import { DataObserver, keyOf } from '../../lab/observe/data/observer.ts';
import { isUpdating } from '../../lab/observe/quiescence.ts';
import { expectCondition } from '../../lab/operations/conditions.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { second } from '../../simulation/model/duration.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { beforeCheckAt, trialIn, unattended } from './early-check.ts';
import { repairAll } from './follower.ts';

interface Observation {
  /** The services whose update has found no room for a new task, although no machine was missing. */
  readonly stalled: Set<string>;
  /** Repeats the failed check in a copy of the world from the time of that check, after the copy has settled. */
  holdsLater?: () => boolean;
}

const updateInterval = 5 * second;

const observations = new WeakMap<Session, Observation>();

/** @param check the place of the check that has failed without a change */
export function observe(session: Session, check: string | undefined): void {
  const observation: Observation = { stalled: new Set() };
  observations.set(session, observation);
  watchUpdates(session.swarm, observation.stalled);
  session.onWorldReplaced(() => watchUpdates(session.swarm, observation.stalled));
  if (check === undefined) return;
  beforeCheckAt(check, session, 'last', (words, isNegated) => {
    observation.holdsLater = trialIn(session, function* (copy) {
      settle(copy.swarm);
      yield* expectCondition(copy, words, { isNegated }, unattended);
      // A copy does not end the injected faults by itself. Check again after a repair, which can stop a leftover task.
      if (!session.faults.hasSource) return;
      repairAll(copy.swarm, session.faults.schedule);
      settle(copy.swarm);
      yield* expectCondition(copy, words, { isNegated }, unattended);
    });
    return undefined;
  });
}

/** Collects the services whose update stalls during the run, because a later rollback would hide the stall. */
function watchUpdates(swarm: Swarm, stalled: Set<string>): void {
  let readAt = 0;
  swarm.watch({
    handled: () => {
      if (swarm.world.now < readAt + updateInterval) return;
      readAt = swarm.world.now;
      for (const { spec } of swarm.state()?.list('service').filter(isUpdating) ?? []) {
        const cause = causeOf(swarm, { service: spec.name, about: 'update' });
        const obstacle = cause?.kind === 'shortfall' ? cause.obstacle : undefined;
        if (obstacle?.kind === 'no node' && obstacle.isBesideOldTask && obstacle.outages.length === 0)
          stalled.add(spec.name);
      }
    },
  });
}

/** The part of the aftermath that costs no further simulation. */
export function dataOf({ run: { session } }: CheckedRun): Aftermath {
  return { data: DataObserver.of(session.swarm.world).uses.filter(({ isEssential }) => isEssential) };
}

export function aftermathOf(checked: CheckedRun): Aftermath {
  const { session } = checked.run;
  let settled: ReturnType<typeof settledCopy> | undefined;
  const later = () => (settled ??= settledCopy(session));
  const waits = [...session.checks.open].filter(({ kind }) => kind === 'wait');
  return {
    // A run can end just before a new task starts beside another one.
    data: dataOf(checked).data.map((use) => {
      const { writers, ownWriters } = later().data.find((each) => keyOf(each) === keyOf(use)) ?? use;
      return {
        ...use,
        writers: Math.max(use.writers, writers),
        ownWriters: Math.max(use.ownWriters, ownWriters),
      };
    }),
    services: () => later().services,
    lossTrial: () => later().lossTrial,
    failures: [
      ...checked.failed.map(({ location, line }) => location ?? line),
      // A script may have handled the timeout.
      ...waits.map(({ place }) => `${place?.file}: wait in line ${place?.line}`),
      ...(observations.get(session)?.stalled ?? []),
    ],
    passesOnlyBriefly: observations.get(session)?.holdsLater?.() === false,
  };
}

function settledCopy(session: Session) {
  const swarm = session.swarm.at(session.swarm.world.fork());
  const watcher = new DataObserver(swarm.world);
  repairAll(swarm, session.faults.schedule);
  settle(swarm);
  const services = swarm.state()?.list('service') ?? [];
  return {
    data: watcher.uses,
    services: services.flatMap(({ id }) => standingOf(undefined, swarm.world, id) ?? []),
    lossTrial: lossTrialIn(swarm),
  };
}
