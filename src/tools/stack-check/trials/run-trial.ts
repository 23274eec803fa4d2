// Runs a trial in a copy of a world, under light load.

import { quietPeriod } from '../../../lab/observe/quiescence.ts';
import type { Property } from '../../../lab/properties/conditions/condition.ts';
import type { PropertyFailure } from '../../../lab/properties/failure.ts';
import { leadLine } from '../../../lab/session/faults/schedule.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { Session } from '../../../lab/session/session.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { StackService } from '../../project/services/services.ts';
import { startupTime, updateTime } from '../../project/services/timing.ts';
import { type Observation, Observer } from './observer.ts';
import type { Trial } from './trials.ts';

/** The state that trials start from. */
export interface TrialBase {
  readonly session: Session;
  /** The services to observe. */
  readonly services: readonly StackService[];
}

export interface TrialResult {
  readonly trial: Trial;
  readonly observed: Observation;
  /** All commands since the world was created. */
  readonly plan: Plan;
  /** The user's properties that did not hold. */
  readonly failures: readonly PropertyFailure[];
  /** The user's properties whose condition was ever true. */
  readonly wereTrue: readonly string[];
}

/** The longest time for one step, in addition to the startup time of the slowest image. */
const stepTimeout = 300 * second;
/** The check does not wait for an update that is configured to take longer than this. */
const maxUpdateTime = 1800 * second;
/** How long the swarm must stay settled before a step ends. */
export const settleTime = 2 * second;
/** How long a bad image is observed after its update has ended. */
const badImageTime = 15 * second;

/**
 * Each step ends when the swarm has settled or stalled, or after a timeout.
 * @returns the result, and the session from which further trials can continue
 */
export async function runTrial(
  trial: Trial,
  base: TrialBase,
  properties: readonly Property[] = [],
): Promise<{ readonly result: TrialResult; readonly session: Session }> {
  const { steps, touched, group, leader } = trial;
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  session.copy(base.session);
  const { world } = session.swarm;
  const terminals = new Terminals({ session, print: () => {} });
  const names = session.swarm.machines.map(({ name }) => name);
  if (leader !== undefined) {
    terminals.type(leader, leadLine(leader));
    await terminals.advance(world.now + quietPeriod, () => true);
  }
  const spared = names.filter((name) => !touched.includes(name));
  const observer = new Observer(session.swarm, base.services, spared.length === 0 ? names : spared);
  const updateTimes = /image|update/.test(group) ? base.services.map(updateTime) : [];
  const timeout =
    stepTimeout +
    Math.max(0, ...base.services.map(startupTime), ...updateTimes.filter((time) => time <= maxUpdateTime));
  /** When the commands of the current step had been typed; undefined before that. */
  let typedAt: number | undefined;
  let updatesOverAt: number | undefined;
  let isStepOver = false;
  const onSample = (): void => {
    if (typedAt === undefined || world.now < typedAt + settleTime || terminals.isBusy) return;
    if (group === 'bad image' && observer.areUpdatesOver) updatesOverAt ??= world.now;
    isStepOver =
      observer.settledFor >= settleTime ||
      observer.hasStalled ||
      (updatesOverAt !== undefined && world.now - updatesOverAt > badImageTime);
  };
  session.fibers.start(observer.run(onSample));
  for (const property of properties) session.properties.add(property);
  for (const step of steps) {
    const began = world.now;
    [typedAt, isStepOver] = [undefined, false];
    for (const { on = names[0] ?? '', type, after: wait = 0 } of step) {
      await terminals.advance(began + wait * second, () => true);
      terminals.type(on, type);
    }
    typedAt = world.now;
    await terminals.advance(typedAt + timeout, () => !isStepOver);
    observer.endStep();
  }
  const { plan } = session;
  const { observed } = observer;
  session.properties.finish({ sharesSometimes: true });
  const { failures, results } = session.properties;
  const wereTrue = results.flatMap(({ text, wasTrue }) => (wasTrue ? text : []));
  return { result: { trial, observed, plan, failures, wereTrue }, session };
}
