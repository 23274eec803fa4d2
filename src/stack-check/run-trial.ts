// Plays a try in a copy of a world, under a little load, until it is decided. Part of the rim: waits for the terminals.

import { type Fiber, sleepUntil } from '../engine/fiber.ts';
import { second } from '../model/duration.ts';
import type { Property } from '../session/conditions/condition.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { PropertyFailure } from '../session/properties/failure.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import { pace } from './clients.ts';
import type { Mark } from './containers.ts';
import { type Observed, Observer } from './observer.ts';
import type { Member } from './services.ts';
import type { Try } from './trials.ts';

/** A world that tries begin in. */
export interface Base {
  readonly session: Session;
  readonly members: readonly Member[];
  readonly marks: readonly Mark[];
  /** For so long nothing may change although something is to come, seconds. */
  readonly patience: number;
}

export interface Played {
  readonly observed: Observed;
  /** All that was typed since the world began. */
  readonly plan: Plan;
  /** The user's properties that did not hold. */
  readonly failures: readonly PropertyFailure[];
  /** Other tries may go on from here. */
  readonly session: Session;
}

/** An update that has not ended after so long is stuck. */
const longest = 300 * second;
/** What must hold for so long before it counts. */
export const calm = 2 * second;
/** How long a bad image is looked at once its update is over. */
const after = 15 * second;

/** Ends as soon as everything is at rest, or nothing moves any more. */
export async function play(
  { steps, touched, group }: Try,
  base: Base,
  properties: readonly Property[] = [],
): Promise<Played> {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  session.copy(base.session);
  const { world } = session.swarm;
  const terminals = new Terminals({ session, print: () => {} });
  const names = session.swarm.machines.map(({ name }) => name);
  const spared = names.filter((name) => !touched.includes(name));
  const observer = new Observer(session, base.members, base.marks, spared.length === 0 ? names : spared);
  session.fibers.start(watching(observer, session));
  for (const property of properties) session.properties.add(property);
  let isAtRest = false;
  for (const step of steps) {
    const began = world.now;
    for (const { on = names[0] ?? '', type, after: wait = 0 } of step) {
      await terminals.advance(began + wait * second, () => true);
      terminals.type(on, type);
    }
    const typed = world.now;
    let overAt: number | undefined;
    const isDecided = (): boolean => {
      if (world.now < typed + calm) return false;
      if (observer.rested >= calm || observer.still > base.patience * second) return true;
      if (group !== 'bad image' || !observer.areUpdatesOver) return false;
      overAt ??= world.now;
      return world.now - overAt > after;
    };
    await terminals.advance(typed + longest, () => !isDecided());
    isAtRest = observer.rested >= calm;
    observer.conclude();
  }
  const { plan } = session;
  const observed = observer.observed(isAtRest);
  session.properties.finish();
  return { observed, plan, failures: session.properties.failures, session };
}

export function* watching(observer: Observer, session: Session): Fiber<void> {
  for (;;) {
    observer.look();
    yield* sleepUntil(session.swarm.world.now + pace);
  }
}
