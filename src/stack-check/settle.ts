// Waits until the services of a swarm have settled, or until it is clear that some never will.

import { parseDuration, second } from '../model/duration.ts';
import { TaskState } from '../model/state.ts';
import type { Session } from '../session/session.ts';
import type { Terminals } from '../shell/terminals.ts';
import { writeMarkers } from './containers.ts';
import { Observer } from './observer.ts';
import { observing, settleTime, type TrialBase } from './run-trial.ts';
import type { StackService } from './services.ts';

/** A service that does not come up, with its last task error, or an empty string if there is none. */
export interface FailedService {
  readonly service: StackService;
  readonly why: string;
}

export interface SettledSwarm extends TrialBase {
  /** Seconds until every service ran and responded, or until the check gave up. */
  readonly after: number;
  readonly failedServices: readonly FailedService[];
}

/** A service that is not up after this time counts as never coming up. */
export const startupTimeout = 900 * second;
/** A service with this many ended tasks is in a restart loop. */
const restartLoopTasks = 4;
/** The time that managers need to notice a lost machine, plus a margin, in seconds. */
const detectionTime = 30;

/** @param services returns the current services, whose placement changes until they have settled */
export async function settle(
  session: Session,
  terminals: Terminals,
  services: () => readonly StackService[],
): Promise<SettledSwarm> {
  const { swarm } = session;
  const { world } = swarm;
  const began = world.now;
  const initial = services();
  const machines = swarm.machines.map(({ name }) => name);
  const observer = new Observer(session, initial, [], machines);
  const task = session.fibers.start(observing(observer, session));
  const stallTimeout = stallTimeoutFor(initial);
  const isHopeless = (): boolean => {
    const waiting = initial.filter(({ fullName }) => !session.lab.converged(fullName));
    return waiting.length > 0 && waiting.every(({ id }) => hasFailed(session, id));
  };
  const isDecided = (): boolean =>
    observer.settledFor >= settleTime || observer.unchangedFor > stallTimeout * second || isHopeless();
  await terminals.advance(began + startupTimeout, () => !isDecided());
  task.cancel();
  const after = (world.now - began) / second;
  const all = services();
  const up = all.filter(({ fullName }) => session.lab.converged(fullName));
  const failedServices = all.filter((service) => !up.includes(service));
  const markers = writeMarkers(swarm, up);
  // The markers reach the disks a few milliseconds later.
  await terminals.advance(world.now + second, () => true);
  return {
    session,
    services: up,
    markers,
    stallTimeout,
    after,
    failedServices: failedServices.map((service) => ({ service, why: lastTaskError(session, service.id) })),
  };
}

/** Whether the service is in a restart loop. */
function hasFailed({ swarm }: Session, id: string): boolean {
  const tasks = swarm.state()?.tasksOfService(id) ?? [];
  return tasks.filter(({ status }) => status.state > TaskState.Running).length >= restartLoopTasks;
}

function lastTaskError({ swarm }: Session, id: string): string {
  const tasks = swarm.state()?.tasksOfService(id) ?? [];
  return tasks.findLast(({ status }) => status.err !== '')?.status.err ?? '';
}

/** The longest time without a change after which these services can still make progress, in seconds. */
function stallTimeoutFor(services: readonly StackService[]): number {
  const waits = services.flatMap(({ spec: { task, update }, profile }) => {
    const { healthCheck: check } = task.container;
    return [
      (update?.delay ?? 0) + (update?.monitor ?? 0),
      task.restart?.delay ?? 0,
      check === undefined
        ? 0
        : check.startPeriod + (check.interval + check.timeout) * Math.max(3, check.retries),
      parseDuration(profile.respondsAfter),
    ];
  });
  return detectionTime + Math.max(0, ...waits) / second;
}
