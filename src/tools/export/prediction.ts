// Runs the test that is to be exported, and notes what the script needs to know about it.

import { ContainerTracker } from '../../lab/observe/running.ts';
import { type FaultSource, fromSchedule } from '../../lab/session/faults/injector.ts';
import { type Layout, layoutOf } from '../../lab/session/faults/layout.ts';
import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { sleepUntil } from '../../simulation/engine/fiber.ts';
import { type CheckedRun, type CheckOptions, checkTest } from '../run/check-test.ts';
import type { Test } from '../run/test.ts';

/** The swarm just before a fault. */
export interface Placement extends Layout {
  /** By machine: the service of each container that runs there. */
  readonly services: ReadonlyMap<string, readonly string[]>;
}

export interface Prediction {
  readonly checked: CheckedRun;
  /** The arguments of each `lab` command that the workload ran. */
  readonly labCalls: readonly (readonly string[])[];
  /** By the start of a fault. Absent if the run ended before. */
  readonly placements: ReadonlyMap<number, Placement>;
}

/** Every property gets its verdict, as it does in the script. @throws as `checkTest` */
export async function predict(
  test: Omit<Test, 'faults'>,
  schedule: FaultSchedule | undefined,
  options: Pick<CheckOptions, 'skipsRepair'>,
): Promise<Prediction> {
  const labCalls: (readonly string[])[] = [];
  const placements = new Map<number, Placement>();
  const checked = await checkTest(
    { ...test, faults: schedule && watchedSource(schedule, placements) },
    {
      ...options,
      keepsGoing: true,
      skipsLab: (args) => {
        labCalls.push(args);
        return false;
      },
    },
  );
  return { checked, labCalls, placements };
}

function watchedSource(schedule: FaultSchedule, placements: Map<number, Placement>): FaultSource {
  return function* (injector, session) {
    const { now } = session.swarm.world;
    placements.clear();
    placements.set(0, placementIn(session));
    const starts = schedule.faults.map(({ start }) => start).filter((start) => start > 0);
    session.fibers.start(
      (function* () {
        for (const start of starts.sort((a, b) => a - b)) {
          yield* sleepUntil(now + start - 1);
          placements.set(start, placementIn(session));
        }
      })(),
    );
    yield* fromSchedule(schedule)(injector, session);
  };
}

/** At the end of the run, if that came before the fault. */
export function placementAt({ checked, placements }: Prediction, start: number): Placement {
  return placements.get(start) ?? placementIn(checked.run.session);
}

function placementIn({ swarm }: Session): Placement {
  const tracker = ContainerTracker.of(swarm);
  const servicesOn = (name: string) => tracker.on(name).map(({ task }) => task.serviceAnnotations.name);
  return {
    ...layoutOf(swarm),
    services: new Map(swarm.machines.map(({ name }) => [name, servicesOn(name)])),
  };
}
