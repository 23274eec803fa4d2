// Filters the view models down to the subjects: the services, nodes, volumes and so on that the diagram
// focuses on (see state/subject.ts).

import type { DiagramSubject, SubjectKind } from '../../../../../lab/observe/view-model/subject.ts';
import type {
  MachineViewModel,
  ServiceViewModel,
  SwarmView,
  TaskViewModel,
} from '../../../../../lab/observe/view-model/view-model.ts';
import { isTaskOf } from '../../../../../tools/lessons/subject-state.ts';
import { hasEnded } from '../task-card.tsx';

/** Up to this many machines, a scene draws them all, unless its main subject is a volume or the quorum. */
const fewMachines = 5;

/** A scene draws no more machines than this. */
const maxCards = 7;

function namesOf(subjects: readonly DiagramSubject[], ...kinds: SubjectKind[]): string[] {
  return subjects.flatMap(({ kind, name }) => (kinds.includes(kind) ? name : []));
}

/** The names of the services that the subjects refer to, directly or by a slot such as `web.1`. */
function serviceNamesIn(subjects: readonly DiagramSubject[]): string[] {
  const names = namesOf(subjects, 'service', 'image', 'update', 'task', 'logs');
  return names.map((name) => name.replace(/\.\d+$/, ''));
}

export function servicesAbout(
  subjects: readonly DiagramSubject[],
  all: readonly ServiceViewModel[],
): readonly ServiceViewModel[] {
  const [owners, stacks] = [serviceNamesIn(subjects), namesOf(subjects, 'stack')];
  return all.filter(({ name, stack = '' }) => owners.includes(name) || stacks.includes(stack));
}

/** Keeps only the tasks of `services` on each machine, or all tasks if `services` is empty. */
export function withTasksOf(
  services: readonly ServiceViewModel[],
  all: readonly MachineViewModel[],
): readonly MachineViewModel[] {
  if (services.length === 0) return all;
  const isOwn = ({ service }: TaskViewModel): boolean => services.some(({ id }) => id === service);
  return all.map((machine) => ({ ...machine, tasks: machine.tasks.filter(isOwn) }));
}

/**
 * The machines to draw, each with only the tasks and resources that the subjects refer to.
 * @param services the services that the subjects are about
 */
export function machinesAbout(
  subjects: readonly DiagramSubject[],
  services: readonly ServiceViewModel[],
  all: readonly MachineViewModel[],
): readonly MachineViewModel[] {
  const reduced = all.map((machine) => reducedMachine(machine, subjects, services));
  const mainKind = subjects[0]?.kind;
  if (all.length <= fewMachines && mainKind !== 'volume' && mainKind !== 'quorum') return reduced;
  const isAboutQuorum = subjects.some(({ kind }) => kind === 'quorum');
  const concerned = reduced.filter(
    ({ name, role, truth, tasks, volumes }) =>
      namesOf(subjects, 'node').includes(name) ||
      // Include machines without a role, because a manager that has left still counts for the quorum.
      (isAboutQuorum && role !== 'worker') ||
      truth !== 'on' ||
      tasks.length > 0 ||
      volumes !== undefined,
  );
  return concerned.length > 0 ? concerned : reduced;
}

/**
 * Keeps `maxCards` machines in their original order. It prefers machines that have a fault, are not active or
 * have a volume, and then the machines whose tasks changed last.
 */
export function mostConcerned(machines: readonly MachineViewModel[]): readonly MachineViewModel[] {
  const newest = ({ tasks }: MachineViewModel): number => Math.max(0, ...tasks.map(({ since }) => since));
  const priority = ({ truth, availability, volumes }: MachineViewModel): number =>
    Number(truth !== 'on' || availability !== 'active' || volumes !== undefined);
  const kept = machines
    .toSorted((a, b) => priority(b) - priority(a) || newest(b) - newest(a))
    .slice(0, maxCards);
  return machines.filter((machine) => kept.includes(machine));
}

/** A machine with all its current tasks, the ended tasks in `named`, and the resources that can matter to a step. */
export function presentedMachine(machine: MachineViewModel, named: ReadonlySet<string>): MachineViewModel {
  const { networks: _networks, images: _images, volumes: all = [], ...rest } = machine;
  const volumes = all.filter(({ isAnonymous, files }) => files !== undefined || !isAnonymous);
  const tasks = rest.tasks.filter((task) => !hasEnded(task) || task.wanted === 'run' || named.has(task.id));
  tasks.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  return { ...rest, tasks, ...(volumes.length > 0 && { volumes }) };
}

function reducedMachine(
  machine: MachineViewModel,
  subjects: readonly DiagramSubject[],
  services: readonly ServiceViewModel[],
): MachineViewModel {
  const { ports: _ports, networks: _networks, images, volumes = [], containers, ...rest } = machine;
  // Also take the names from the subjects: a removed service is not in `services`, but its tasks may run.
  const owners = [...serviceNamesIn(subjects), ...services.map(({ name }) => name)];
  const isNamed = namesOf(subjects, 'node').includes(machine.name);
  // Keep all tasks of a named machine: drawn empty beside a lost quorum, it would seem to have stopped its containers.
  const mainKind = subjects[0]?.kind;
  const hasAllTasks = owners.length === 0 && (mainKind === 'node' || (mainKind === 'quorum' && isNamed));
  const ownVolumes = volumes.filter(({ name }) => namesOf(subjects, 'volume').includes(name));
  return {
    ...rest,
    tasks: withoutHistory(
      machine.tasks.filter((task) => hasAllTasks || owners.some((owner) => isTaskOf(owner, task))),
    ),
    ...(ownVolumes.length > 0 && { volumes: ownVolumes }),
    ...(images && namesOf(subjects, 'image').length > 0 && { images }),
    ...(containers && isNamed && { containers }),
  };
}

/** Drops ended tasks. If none of the machine's tasks runs, it keeps the last ended task of each slot. */
function withoutHistory(tasks: readonly TaskViewModel[]): TaskViewModel[] {
  const isIdle = tasks.every(({ state }) => state !== 'running');
  const isLast = (task: TaskViewModel): boolean =>
    task === tasks.findLast((each) => each.name === task.name && hasEnded(each));
  return tasks.filter((task) => !hasEnded(task) || (isIdle && isLast(task)));
}

/** Keeps `count` columns of the Raft logs, starting one before entry `index`, or else the last columns. */
export function logAround(swarm: SwarmView, index: number | undefined, count: number): SwarmView {
  const { log, managers } = swarm;
  const column = log.findIndex((entry) => entry.index === index);
  const last = log.length - count;
  const from = Math.max(0, column < 0 ? last : Math.min(column - 1, last));
  return {
    ...swarm,
    log: log.slice(from, from + count),
    managers: managers.map((manager) => ({ ...manager, copies: manager.copies.slice(from, from + count) })),
  };
}
