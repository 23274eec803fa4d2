// Runs a trial in a copy of a world, under light load.

import { type Fiber, sleepUntil } from '../engine/fiber.ts';
import { second } from '../model/duration.ts';
import type { Property } from '../session/conditions/condition.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { PropertyFailure } from '../session/properties/failure.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import { requestInterval } from './clients.ts';
import type { DataMarker } from './containers.ts';
import { type Observation, Observer } from './observer.ts';
import type { StackService } from './services.ts';
import type { Trial } from './trials.ts';

/** The state that trials start from. */
export interface TrialBase {
  readonly session: Session;
  readonly services: readonly StackService[];
  readonly markers: readonly DataMarker[];
  /** A swarm without a change for this many seconds counts as stalled. */
  readonly stallTimeout: number;
}

export interface TrialRun {
  readonly observed: Observation;
  /** All commands since the world was created. */
  readonly plan: Plan;
  /** The user's properties that did not hold. */
  readonly failures: readonly PropertyFailure[];
  /** Further trials can continue from this session. */
  readonly session: Session;
}

/** The longest time for one step. An update that takes longer counts as stuck. */
const stepTimeout = 300 * second;
/** How long the swarm must stay settled before a step ends. */
export const settleTime = 2 * second;
/** How long a bad image is observed after its update has ended. */
const badImageTime = 15 * second;

/** Each step ends when the swarm has settled or stalled, or after `stepTimeout`. */
export async function runTrial(
  { steps, touched, group }: Trial,
  base: TrialBase,
  properties: readonly Property[] = [],
): Promise<TrialRun> {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  session.copy(base.session);
  const { world } = session.swarm;
  const terminals = new Terminals({ session, print: () => {} });
  const names = session.swarm.machines.map(({ name }) => name);
  const spared = names.filter((name) => !touched.includes(name));
  const observer = new Observer(session, base.services, base.markers, spared.length === 0 ? names : spared);
  session.fibers.start(observing(observer, session));
  for (const property of properties) session.properties.add(property);
  let isSettled = false;
  for (const step of steps) {
    const began = world.now;
    for (const { on = names[0] ?? '', type, after: wait = 0 } of step) {
      await terminals.advance(began + wait * second, () => true);
      terminals.type(on, type);
    }
    const typed = world.now;
    let overAt: number | undefined;
    const isDecided = (): boolean => {
      if (world.now < typed + settleTime) return false;
      if (observer.settledFor >= settleTime || observer.unchangedFor > base.stallTimeout * second)
        return true;
      if (group !== 'bad image' || !observer.areUpdatesOver) return false;
      overAt ??= world.now;
      return world.now - overAt > badImageTime;
    };
    await terminals.advance(typed + stepTimeout, () => !isDecided());
    isSettled = observer.settledFor >= settleTime;
    observer.endStep();
  }
  const { plan } = session;
  const observed = observer.observed(isSettled);
  session.properties.finish();
  return { observed, plan, failures: session.properties.failures, session };
}

export function* observing(observer: Observer, session: Session): Fiber<void> {
  for (;;) {
    observer.sample();
    yield* sleepUntil(session.swarm.world.now + requestInterval);
  }
}
