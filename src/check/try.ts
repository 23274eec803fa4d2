// Runs a plan with its promises and all invariants watched. Part of the rim: waits for the terminals.

import { BrokenInvariant } from '../invariants/invariant.ts';
import { duration } from '../lab/check.ts';
import { ScenarioFailure } from '../lab/failure.ts';
import type { Lab } from '../lab/lab.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { play } from '../lab/plan/run.ts';
import { Terminals } from '../lab/plan/terminals.ts';
import type { BrokenPromise } from '../lab/promises/promises.ts';
import { Session } from '../lab/session.ts';
import { FaultCounter, noFaults } from './fault-counts.ts';
import { Marks } from './marks.ts';
import type { OwnPromise, Result } from './result.ts';

export interface TryOptions {
  /** Checks after every event what must always hold; default true. */
  readonly invariants?: boolean;
  readonly promises?: readonly OwnPromise<Lab>[];
  /** A run that takes more events is stopped, and breaks a promise of its own. */
  readonly mostEvents?: number;
  /** Gets the session once the run is over, and what was broken in it. */
  readonly over?: (session: Session, broken: BrokenPromise | undefined) => void;
}

/** Runs a plan until it ends or something is broken. Whatever goes wrong is in the result. */
export async function tryPlan(plan: Plan, options: TryOptions = {}): Promise<Result> {
  const { invariants = true, promises = [], mostEvents, over } = options;
  const { seed, cluster, fresh = false } = plan;
  let session: Session;
  try {
    session = new Session({ seed, cluster, fresh }, { invariants });
  } catch (error) {
    if (error instanceof ScenarioFailure) throw error;
    // The swarm has not even formed.
    return { plan, broken: brokenBy(error, 0), time: 0, events: 0, digest: '', faults: noFaults, marks: [] };
  }
  const marks = new Marks(session.swarm);
  session.onWorld(() => marks.enter(session.swarm));
  const faults = new FaultCounter(session.swarm);
  session.onWorld(() => faults.enter(session.swarm));
  if (mostEvents !== undefined) stopAfter(session, mostEvents);
  for (const promise of promises) promiseTo(session, promise);
  const terminals = new Terminals({ session, print: () => {} });
  let broken: BrokenPromise | undefined;
  try {
    await play(plan, session, terminals);
  } catch (error) {
    broken = brokenBy(error, session.swarm.world.now);
  }
  broken ??= session.promises.broken ?? expectationOf(session);
  over?.(session, broken);
  const { now: time, handled: events, digest } = session.swarm.world;
  const { rarest } = marks;
  return {
    plan,
    broken,
    time,
    events,
    digest,
    faults: faults.counts,
    marks: [...marks.reached],
    ...(rarest !== undefined && { rarest }),
  };
}

function stopAfter(session: Session, events: number): void {
  const handled = (): void => {
    if (session.swarm.world.handled > events) throw new TooLong();
  };
  session.swarm.watch({ handled });
  session.onWorld(() => session.swarm.watch({ handled }));
}

class TooLong extends Error {}

function promiseTo({ lab, promises }: Session, { name, when, within, holds, found }: OwnPromise<Lab>): void {
  const promised = {
    line: name,
    when,
    what: name,
    within: within === undefined ? undefined : duration(`within of "${name}"`, within),
  };
  // There may be nothing to look at yet, as a service that comes later.
  const isSo = (): boolean => {
    try {
      return holds(lab);
    } catch (error) {
      if (error instanceof ScenarioFailure) return false;
      throw error;
    }
  };
  promises.add(promised, { holds: isSo, found: () => found?.(lab) ?? 'it is not so', subject: 'last' });
}

/** What was broken when a run could not go on. */
function brokenBy(error: unknown, at: number): BrokenPromise {
  if (error instanceof BrokenInvariant)
    return { promise: error.invariant, at, found: error.facts, subject: 'last' };
  if (error instanceof TooLong)
    return { promise: 'the run ends', at, found: 'it was stopped', subject: 'last' };
  const [found = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  const promise = error instanceof ScenarioFailure ? 'every line can be typed' : 'the simulation goes on';
  return { promise, at, found, subject: 'last' };
}

/** What `lab expect` has found otherwise. */
function expectationOf({ broken: [found], swarm }: Session): BrokenPromise | undefined {
  return found === undefined
    ? undefined
    : { promise: 'lab expect', at: swarm.world.now, found, subject: 'last' };
}
