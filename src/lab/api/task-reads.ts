// Notices a test whose own count of tasks differs from what really runs.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { desiredTaskCount } from '../observe/converged.ts';
import { isListedAsRunning } from '../observe/inspector.ts';
import { runsOn } from '../observe/running.ts';
import type { TaskView } from '../observe/views.ts';
import type { PropertyCaveat } from '../properties/result.ts';
import type { Session } from '../session/session.ts';
import { listedStates, servicesWithListedReplicas } from './listed-replicas.ts';

/**
 * On a lost machine a task keeps the state `running`, and only its desired state changes.
 * @returns the same tasks. Such a one is a caveat once its state is read, unless its desired state has ruled it out
 */
export function withWatchedStates(
  tasks: readonly TaskView[],
  service: string,
  { swarm, properties }: Session,
): readonly TaskView[] {
  const { unqualifiedReads } = properties.assertions.state;
  const count = (change: number) =>
    unqualifiedReads.set(service, (unqualifiedReads.get(service) ?? 0) + change);
  return tasks.map((task) => (isDeadButListed(task, swarm) ? watched(task, count) : task));
}

const listingCommands = ['service', 'stack', 'node', 'inspect'];

/**
 * For a docker command whose output a script reads. Only the latest listing of a service counts, as a loop
 * ends with it.
 */
export function noteCapturedListing(
  { swarm, inspector, properties }: Session,
  args: readonly string[],
): void {
  const command = args.slice(args.findIndex((word) => listingCommands.includes(word)));
  const listed = listedStates(command, swarm, inspector);
  const { unqualifiedReads } = properties.assertions.state;
  const note = (service: string, tasks: readonly TaskView[]) =>
    unqualifiedReads.set(service, Number(tasks.some((task) => isDeadButListed(task, swarm))));
  for (const service of servicesWithListedReplicas(command, swarm)) note(service, inspector.running(service));
  for (const [service, tasks] of listed.tasks)
    note(service, listed.isFiltered ? tasks.filter(isListedAsRunning) : tasks);
}

function isDeadButListed({ id, node, state }: TaskView, swarm: Swarm): boolean {
  const { world, machines } = swarm;
  if (state !== 'running' || machines.every(({ name }) => name !== node) || runsOn(world, node, id))
    return false;
  // An agent reports the end of a container within moments.
  return world.isPaused(node) || swarm.memoryOf(node)?.agent === undefined;
}

function watched(task: TaskView, count: (change: number) => void): TaskView {
  let isCounted = false;
  let isRuledOut = false;
  return {
    ...task,
    get state() {
      if (!isCounted && !isRuledOut) count(1);
      isCounted = !isRuledOut;
      return task.state;
    },
    get desired() {
      isRuledOut = task.desired !== 'running';
      if (isCounted && isRuledOut) count(-1);
      isCounted &&= !isRuledOut;
      return task.desired;
    },
  };
}

/** For a script that has called `lab.alive`. Only containers beyond the replicas can break an upper bound. */
export function noteHiddenContainers(session: Session, service: string, total: number): void {
  if (exceedsReplicas(session, service, total))
    session.properties.assertions.addCaveat(unhealthyCaveat(service));
}

export function exceedsReplicas({ swarm }: Session, service: string, containers: number): boolean {
  const state = swarm.state();
  const record = state?.findByName('service', service);
  return state !== undefined && record !== undefined && containers > desiredTaskCount(state, record);
}

export function unhealthyCaveat(service: string): PropertyCaveat {
  return {
    id: 'uncounted-containers',
    subject: service,
    text: `lab.alive left out containers of ${service} that ran, and were starting or unhealthy`,
    remedy: `for an upper bound, use the condition "${service}.running <= N"`,
  };
}
