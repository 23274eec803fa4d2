// Waits until the services of a swarm have settled, or until it is clear that some never will.

import type { Session } from '../../../lab/session/session.ts';
import type { Terminals } from '../../../lab/shell/terminals.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { Observer } from '../../stack-check/trials/observer.ts';
import { settleTime, type TrialResult } from '../../stack-check/trials/run-trial.ts';
import { deployTrial } from '../../stack-check/trials/trials.ts';
import { isLongRunning, type StackService } from '../services/services.ts';
import { isIngressFull, taskError } from './task-error.ts';

export interface SettledSwarm {
  readonly session: Session;
  readonly services: readonly StackService[];
  /** What was observed until every service was healthy, or until the check gave up. */
  readonly deployment: TrialResult;
  /** The services that do not come up, by name, each with its last task error or an empty string. */
  readonly failed: ReadonlyMap<string, string>;
  /**
   * The services that publish ports through a full ingress network. None of their tasks can be replaced, so
   * trials would only repeat that one finding for each of them.
   */
  readonly starved: ReadonlySet<string>;
}

/** A service that is not up after this time counts as never coming up. */
export const startupTimeout = 900 * second;
/** A service with this many ended tasks is in a restart loop. */
const restartLoopTasks = 4;

/** @param services returns the current services, whose placement changes until they have settled */
export async function settle(
  session: Session,
  terminals: Terminals,
  services: () => readonly StackService[],
): Promise<SettledSwarm> {
  const { swarm } = session;
  const tasksOf = ({ id }: StackService): readonly Task[] => swarm.state()?.tasksOfService(id) ?? [];
  const isLooping = (service: StackService): boolean =>
    tasksOf(service).filter(({ status }) => status.state > TaskState.Running).length >= restartLoopTasks;
  const machines = swarm.machines.map(({ name }) => name);
  const observer = new Observer(swarm, services().filter(isLongRunning), machines);
  let isOver = false;
  const task = session.fibers.start(
    observer.run(() => {
      const { unhealthy, settledFor } = observer;
      const isHopeless = unhealthy.length > 0 && unhealthy.every(isLooping);
      isOver = !terminals.isBusy && (settledFor >= settleTime || observer.hasStalled || isHopeless);
    }),
  );
  await terminals.advance(swarm.world.now + startupTimeout, () => !isOver);
  task.cancel();
  const { observed } = observer;
  const all = services();
  const hasFailed = (service: StackService): boolean =>
    isLongRunning(service)
      ? observed.services.get(service.name)?.backAfter === undefined
      : tasksOf(service).length > 0 && tasksOf(service).every(cannotStart);
  const errorOf = (service: StackService): string =>
    tasksOf(service)
      .map((each) => taskError(swarm, each))
      .findLast((error) => error !== '') ?? '';
  const failed = new Map(all.filter(hasFailed).map((service) => [service.name, errorOf(service)]));
  const starved = [...failed.values()].some(isIngressFull)
    ? all.filter(({ port }) => port?.publishMode === 'ingress')
    : [];
  return {
    session,
    services: all,
    deployment: { trial: deployTrial, observed, plan: session.plan, failures: [], wereTrue: [] },
    failed,
    starved: new Set(starved.map(({ name }) => name)),
  };
}

function cannotStart({ status: { state, err } }: Task): boolean {
  return state === TaskState.Rejected || (state <= TaskState.Pending && err !== '');
}
