// Simulates a test before it is exported as a bash script for a real swarm. The result is the prediction that the
// script states, and the state of the swarm at each fault, from which the script chooses its real targets.

import { ContainerTracker } from '../../lab/observe/running.ts';
import { type FaultSource, fromSchedule } from '../../lab/session/faults/injector.ts';
import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Layout, layoutOf } from '../../lab/setup/layout.ts';
import { sleepUntil } from '../../simulation/engine/fiber.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { type CheckedRun, checkTest } from '../run/check-test.ts';
import type { ScheduledTest } from './outages.ts';
import { followUpdates, type UpdateProgress } from './updates.ts';

/** The swarm just before a fault. */
export interface Placement extends Layout {
  /** By machine: the service of each container that runs there. */
  readonly services: ReadonlyMap<string, readonly string[]>;
  readonly updates: readonly UpdateProgress[];
}

export interface Prediction {
  readonly checked: CheckedRun;
  /** The arguments of each `lab` command that the workload ran. */
  readonly labCalls: readonly (readonly string[])[];
  /** By the start time of each fault. A fault has no entry if the run ended before it. */
  readonly placements: ReadonlyMap<number, Placement>;
  /** The leader at the first fault, whether scheduled or caused by the workload. Without a fault, the first leader. */
  readonly firstLeader: string | undefined;
  /** When a container last started or ended, in microseconds. */
  readonly lastChange: number;
}

/** How often the progress of updates is sampled. */
const updateInterval = 100 * millisecond;

/** Runs the test. Like the exported script, it continues after a violation. @throws as `checkTest` */
export async function predict({ test, schedule, skipsRepair }: ScheduledTest): Promise<Prediction> {
  const labCalls: (readonly string[])[] = [];
  const placements = new Map<number, Placement>();
  let lastChange = 0;
  let leaders: Leaders = {};
  const checked = await checkTest(
    { ...test, faults: schedule && watchedSource(schedule, placements) },
    {
      skipsRepair,
      onSession: (session) => {
        const watch = (): void => {
          leaders = watchLeaders(session);
          watchContainers(session, (time) => {
            lastChange = time;
          });
        };
        watch();
        session.onWorldReplaced(watch);
      },
      keepsGoing: true,
      skipsLab: (args) => {
        labCalls.push(args);
        return false;
      },
    },
  );
  const firstStart = Math.min(...(schedule?.faults ?? []).map(({ start }) => start));
  const scheduledAt = (checked.run.session.faults.beganAt ?? 0) + firstStart;
  const { first, atFault } = leaders;
  const isOwnFirst = atFault !== undefined && atFault.at < scheduledAt;
  const firstLeader = (isOwnFirst ? atFault : placements.get(firstStart))?.leader ?? first;
  return { checked, labCalls, placements, firstLeader, lastChange };
}

interface Leaders {
  first?: string | undefined;
  /** Just before the first event that takes a machine or its engine away. */
  atFault?: { readonly at: number; readonly leader: string | undefined };
}

const lossKinds: readonly string[] = ['crash', 'pause', 'cut', 'partition', 'node.stop-daemon'];

/** @returns an object that the run fills in */
function watchLeaders({ swarm }: Session): Leaders {
  const leaders: Leaders = { first: swarm.leader() };
  swarm.watch({
    event: ({ at, body }) => {
      if (lossKinds.includes(body.kind)) leaders.atFault ??= { at, leader: swarm.leader() };
    },
  });
  return leaders;
}

function watchContainers({ swarm }: Session, onChange: (time: number) => void): void {
  let last = { time: 0, tasks: '' };
  const handled = (): void => {
    const { now } = swarm.world;
    if (now < last.time + second) return;
    const tasks = swarm.machines
      .flatMap(({ name }) =>
        ContainerTracker.of(swarm)
          .on(name)
          .map(({ task }) => task.id),
      )
      .join();
    if (tasks !== last.tasks) onChange(now);
    last = { time: now, tasks };
  };
  swarm.watch({ handled });
}

function watchedSource(schedule: FaultSchedule, placements: Map<number, Placement>): FaultSource {
  return function* (injector, session) {
    const { swarm } = session;
    const { now } = swarm.world;
    const sampleUpdates = followUpdates(swarm);
    let updates = sampleUpdates();
    placements.clear();
    placements.set(0, placementIn(session, updates));
    const starts = schedule.faults.map(({ start }) => start).filter((start) => start > 0);
    session.fibers.start(
      (function* () {
        for (const start of starts.sort((a, b) => a - b)) {
          while (swarm.world.now < now + start - 1) {
            yield* sleepUntil(Math.min(swarm.world.now + updateInterval, now + start - 1));
            updates = sampleUpdates();
          }
          placements.set(start, placementIn(session, updates));
        }
      })(),
    );
    yield* fromSchedule(schedule)(injector, session);
  };
}

/** The swarm just before the fault that begins at `start`, or at the end of the run if that came first. */
export function placementAt({ checked, placements }: Prediction, start: number): Placement {
  return placements.get(start) ?? placementIn(checked.run.session, []);
}

function placementIn({ swarm }: Session, updates: readonly UpdateProgress[]): Placement {
  const tracker = ContainerTracker.of(swarm);
  const servicesOn = (name: string) => tracker.on(name).map(({ task }) => task.serviceAnnotations.name);
  return {
    ...layoutOf(swarm),
    updates,
    services: new Map(swarm.machines.map(({ name }) => [name, servicesOn(name)])),
  };
}
