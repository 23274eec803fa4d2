// Notices when a test reads a count of tasks that differs from what really runs, and records a "caveat": a warning that
// is reported with the test's result. For example, a task on a lost machine is dead, but keeps the state `running`;
// only its desired state changes.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { desiredTaskCount } from '../observe/converged.ts';
import { isListedAsRunning } from '../observe/inspector.ts';
import { runsOn } from '../observe/running.ts';
import type { TaskView } from '../observe/views.ts';
import type { PropertyCaveat } from '../properties/result.ts';
import type { Session } from '../session/session.ts';
import { listedStates, servicesWithListedReplicas } from './listed-replicas.ts';

/**
 * Returns the tasks, with getters on those that are dead but listed as running. Reading the `state` of such a task
 * counts towards a caveat, unless the test also reads its desired state, and that is no longer `running`.
 */
export function withWatchedStates(
  tasks: readonly TaskView[],
  service: string,
  { swarm, properties }: Session,
): readonly TaskView[] {
  const { unqualifiedReads } = properties.assertions.state;
  const count = (change: number) =>
    unqualifiedReads.set(service, (unqualifiedReads.get(service) ?? 0) + change);
  return tasks.map((task) => (isDeadButListed(task, swarm) ? withCountingGetters(task, count) : task));
}

const listingCommands = ['service', 'stack', 'node', 'inspect'];

/**
 * Records whether a docker command whose output a script reads has listed a dead task as running. A listing replaces
 * earlier reads of the same service, because a polling loop acts only on its last result.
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

function withCountingGetters(task: TaskView, count: (change: number) => void): TaskView {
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

/**
 * Adds a caveat about the unhealthy containers that `lab.alive` has left out, if the service has more containers
 * (`total`) than replicas. Only such a surplus can violate an upper bound that the script checks.
 */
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
