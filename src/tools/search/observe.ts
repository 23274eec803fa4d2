// Runs the user's script or scenario without faults, and records what the fault search needs to plan its runs
// (plan.ts): which manager leads, where the tasks run, and when things happen.

import type { FaultSource } from '../../lab/session/faults/injector.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { sleepUntil } from '../../simulation/engine/fiber.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { type Arrangement, arrangementOf } from './arrangement.ts';
import { recordTimeline, type Timeline } from './cases/timeline.ts';
import type { FaultOptions } from './fault-options.ts';
import { luckyRaces } from './harmful-sides.ts';
import { Observed, playStep, settle } from './steps.ts';

export interface FaultFreeRun {
  readonly arrangement: Arrangement;
  readonly timeline: Timeline;
  /** The properties that a fault can break. */
  readonly properties: readonly string[];
  /** How many events it took until the swarm was quiet. */
  readonly events: number;
  /** Whether the workload has called `lab faults begin`. */
  readonly hasWindow: boolean;
  /** Whether a service has had its spec changed. */
  readonly hasUpdate: boolean;
  /** Whether the run took the harmless side of a race. */
  readonly isLucky: boolean;
}

/**
 * @param variesLeader whether the planned runs may change the leader. If undefined, this run finds out: it hands the
 * leadership to another manager, if there is one, and checks that the properties still hold
 * @returns undefined if the run fails before the swarm is quiet
 */
export async function observeRun(
  subject: TestDefinition,
  seed: string,
  options: FaultOptions,
  variesLeader?: boolean,
): Promise<FaultFreeRun | undefined> {
  let observed: FaultFreeRun | undefined;
  const faults: FaultSource = function* (injector, session) {
    const timelineOf = recordTimeline(session);
    yield* sleepUntil(Number.POSITIVE_INFINITY, () => injector.isWorkloadOver);
    const length = injector.elapsed;
    yield* settle(session);
    if (session.properties.hasFailed) return;
    const arrangement = arrangementOf(session, options);
    const properties = session.properties.results.flatMap(({ operator, text }) =>
      operator === 'sometimes' ? [] : text,
    );
    observed = {
      arrangement,
      timeline: timelineOf(length),
      properties,
      events: session.swarm.world.handled,
      hasWindow: injector.isDuringWorkload,
      hasUpdate: session.swarm.world.journal.some(
        ({ input }) => input.kind !== 'fault' && isServiceUpdate(input.body),
      ),
      isLucky: luckyRaces(session.metRaces).length > 0,
    };
    const [, other] = arrangement.leaders;
    if (variesLeader !== undefined || other === undefined) throw new Observed();
    yield* playStep(session, `lead ${other}`);
  };
  const { broken } = await checkDefinition(subject, { seed, faults });
  if (observed === undefined || (variesLeader ?? broken === undefined)) return observed;
  // A change of leader alone breaks a property. It is not a fault, so all planned runs keep the first leader.
  const { leaders } = observed.arrangement;
  return { ...observed, arrangement: { ...observed.arrangement, leaders: leaders.slice(0, 1) } };
}

function isServiceUpdate(body: SwarmTypes['body']): boolean {
  return body.kind === 'node.call' && body.call.method === 'service.update';
}
