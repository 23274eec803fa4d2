// Watches a run for the service events from which the steps of a presentation are made (step.ts): nodes that the
// scheduler's filters reject, changes of tasks, the start of each update, and outages.

import { groupsOf } from '../../../lab/base/groups.ts';
import { machineOutage } from '../../../lab/observe/cause/outages.ts';
import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { ContainerTracker, type RunningContainer, runsOn } from '../../../lab/observe/running.ts';
import { isUnschedulable } from '../../../lab/observe/view-model/shortage.ts';
import { cardName, shouldRun } from '../../../lab/observe/view-model/task-view.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { agentWaitOf } from '../../../simulation/cluster/waits.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { evaluateNodes, type NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import { afterPrefix, engineLabelPrefix, nodeLabelPrefix } from '../../../simulation/model/constraint.ts';
import { defaultUpdateConfig } from '../../../simulation/model/defaults.ts';
import { lookupLabel, noLabels } from '../../../simulation/model/labels.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import { watchTasks } from '../task-entries.ts';
import { exclusions } from './exclusions.ts';
import type { ServiceEvent, TaskEvent } from './step.ts';

const changes: Partial<Record<TaskState, TaskEvent['what']>> = {
  [TaskState.Assigned]: 'placed',
  [TaskState.Running]: 'started',
  [TaskState.Shutdown]: 'stopped',
  [TaskState.Complete]: 'finished',
  [TaskState.Failed]: 'failed',
  [TaskState.Rejected]: 'failed',
};

const imageOf = ({ container }: ServiceSpec['task']): string => shortImage(container.image);
const slotOf = ({ serviceId, slot, nodeId }: Task): string => `${serviceId} ${slot || nodeId}`;
const hostOf = (state: Reader, id: string): string => state.get('node', id)?.description?.hostname ?? id;
const isServing = (task: Task | undefined): boolean =>
  task?.status.state === TaskState.Running && task.desiredState === TaskState.Running;

type OnEvent = (event: ServiceEvent) => void;

function commonFacts({ world }: Swarm, state: Reader, { serviceId, serviceAnnotations }: Task) {
  const update = state.get('service', serviceId)?.updateStatus?.state;
  return { at: world.now, service: serviceAnnotations.name, update };
}

export function watchServices(swarm: Swarm, onEvent: OnEvent): void {
  watchChanges(swarm, onEvent);
  watchOutages(swarm, onEvent);
}

function watchChanges(swarm: Swarm, onEvent: OnEvent): void {
  const { world } = swarm;
  const running = swarm.state()?.list('task') ?? [];
  /** The task that has started last in each slot. */
  const latest = new Map(
    running.flatMap((task) => (task.status.state === TaskState.Running ? [[slotOf(task), task]] : [])),
  );
  /** How often each change has happened to a slot with an image. */
  const counts = new Map<string, number>();
  const changeOf = (what: TaskEvent['what'], task: Task, state: Reader): TaskEvent => {
    const other = latest.get(slotOf(task));
    const [image, former] = [imageOf(task.spec), other && imageOf(other.spec)];
    if (what === 'started') latest.set(slotOf(task), task);
    const key = `${slotOf(task)} ${what} ${image}`;
    const nth = (counts.get(key) ?? 0) + 1;
    counts.set(key, nth);
    const spec = state.get('service', task.serviceId)?.spec;
    const isDuplicate =
      what === 'started' &&
      other !== undefined &&
      state.get('node', other.nodeId)?.status.state === 'down' &&
      runsOn(world, hostOf(state, other.nodeId), other.id);
    return {
      what,
      nth,
      ...commonFacts(swarm, state, task),
      task: cardName(task),
      taskId: task.id,
      machine: hostOf(state, task.nodeId),
      image,
      replaced: former === image ? undefined : former,
      sharesSlot: other !== undefined && isServing(state.get('task', other.id)),
      error: what === 'failed' ? task.status.err : '',
      isRejected: task.status.state === TaskState.Rejected,
      isOutdated: spec !== undefined && imageOf(spec.task) !== image,
      rule: task.slot === 0 && spec?.mode.kind !== 'replicated-job' ? 'global' : 'fewest tasks',
      duplicateOn: isDuplicate ? hostOf(state, other.nodeId) : undefined,
    };
  };
  watchTasks(swarm, ({ change, machine }, task) => {
    const state = swarm.state();
    const isChecking = change === 'starts' && agentWaitOf(swarm, machine, task.id)?.kind === 'probe';
    const isUnhealthy = change === 'unhealthy' && hasFailedCheck(swarm, machine, task);
    if (state && (isChecking || isUnhealthy))
      onEvent(changeOf(isChecking ? 'checking' : 'unhealthy', task, state));
  });
  watchCommits(world, ({ manager, events }) => {
    const state = reader(manager.store);
    const scheduler = manager.leadership?.reactors?.scheduler;
    const verdictsFor = (task: Task) => (scheduler ? evaluateNodes(scheduler, task, state, world.now) : []);
    // The tasks of a service in one commit share the scheduler's reasons, which are costly with many nodes.
    const filtered = new Set<string>();
    const choices = new Map<string, Choice>();
    for (const event of events) {
      if (event.kind === 'service' && event.action === 'update') {
        const { spec, previousSpec = spec, updateStatus } = event.after;
        const update = updateStatus?.state;
        if (update !== 'updating' || event.before.updateStatus?.state === update) continue;
        const [image, formerImage] = [imageOf(spec.task), imageOf(previousSpec.task)];
        const config = spec.update ?? defaultUpdateConfig;
        onEvent({
          what: 'update-started',
          at: world.now,
          service: spec.name,
          update,
          image,
          formerImage,
          config,
        });
      }
      if (event.kind !== 'task' || event.action !== 'update' || event.after.spec.attachment) continue;
      const { before, after: task } = event;
      const { serviceId, status } = task;
      const isUnplaced = status.err !== before.status.err && isUnschedulable(state, task);
      if (before.status.state === status.state && !isUnplaced) continue;
      if (status.state === TaskState.Pending && task.nodeId === '' && !filtered.has(serviceId)) {
        filtered.add(serviceId);
        const [reasons, machineCount] = [exclusions(task, verdictsFor(task), state), swarm.machines.length];
        if (reasons.length > 0)
          onEvent({
            what: 'excluded',
            ...commonFacts(swarm, state, task),
            reasons,
            machineCount,
            isUnplaced,
          });
      }
      const what = changes[status.state];
      if (what === undefined || (what === 'stopped' && before.status.state !== TaskState.Running)) continue;
      // Skip the failure of a task that is already replaced, which a machine reports when it comes back.
      if (what === 'failed' && before.desiredState > TaskState.Running) continue;
      const change = changeOf(what, task, state);
      if (what === 'placed' && change.rule !== 'global') {
        const choice = choices.get(serviceId) ?? choiceOf(task, verdictsFor(task), state);
        choices.set(serviceId, choice);
        const unnoticed = world.hasHost(change.machine) ? machineOutage(swarm, change.machine) : undefined;
        onEvent({ ...change, ...choice, unnoticed });
      } else onEvent(change);
    }
  });
}

function hasFailedCheck(swarm: Swarm, machine: string, { id }: Task): boolean {
  return swarm.memoryOf(machine)?.agent?.containers.get(id)?.health.status === 'unhealthy';
}

/**
 * Reports when a service has no healthy container left. The report waits until the cause is visible: a failed health
 * check, a fault, or the end of the last task in the store.
 */
function watchOutages(swarm: Swarm, onEvent: OnEvent): void {
  const tracker = ContainerTracker.of(swarm);
  /** By the ID of each service that has been healthy since its last outage, the container that was healthy last. */
  const last = new Map<string, RunningContainer>();
  let state: Reader | undefined;
  let [version, awaitsRecord] = [-1, false];
  const check = (): void => {
    if (tracker.version === version && !awaitsRecord) return;
    [version, awaitsRecord] = [tracker.version, false];
    state = swarm.state() ?? state;
    if (state === undefined) return;
    for (const { id, spec } of state.list('service')) {
      const [healthy, known] = [tracker.list(spec.name).find(({ isHealthy }) => isHealthy), last.get(id)];
      if (healthy !== undefined) last.set(id, healthy);
      if (healthy !== undefined || known === undefined) continue;
      const { task, machine } = known;
      const hasCause =
        state.get('task', task.id)?.status.state !== TaskState.Running ||
        hasFailedCheck(swarm, machine, task) ||
        machineOutage(swarm, machine) !== undefined;
      awaitsRecord ||= !hasCause;
      if (!hasCause) continue;
      last.delete(id);
      const replicas = spec.mode.kind === 'replicated' ? spec.mode.replicas : undefined;
      if (replicas || spec.mode.kind === 'global')
        onEvent({ what: 'outage', ...commonFacts(swarm, state, task), replicas });
    }
  };
  check();
  swarm.watch({ handled: check });
}

type Choice = Pick<TaskEvent, 'rule' | 'spread'>;

/**
 * Finds the rule by which the scheduler chose the node of a task that it has just placed. That node is left out of the
 * check for other eligible nodes, because the task may have filled it.
 */
function choiceOf(task: Task, verdicts: readonly NodeVerdict[], state: Reader): Choice {
  const others = verdicts.filter(({ nodeId, failing }) => nodeId !== task.nodeId && failing.length === 0);
  const placed = state.tasksOfService(task.serviceId).filter((each) => each.nodeId !== '' && shouldRun(each));
  const isAlone = placed.every(
    (each) => each.nodeId === task.nodeId || each.status.state > TaskState.Assigned,
  );
  if (verdicts.length > 0 && others.length === 0 && isAlone) return { rule: 'only node' };
  const [label] = task.spec.placement.spread;
  if (label === undefined)
    return { rule: others.some(({ rank }) => rank.failures > 0) ? 'fewest failures' : 'fewest tasks' };
  const values = placed
    .map(({ nodeId }) => state.get('node', nodeId))
    // The tasks of a node that is down are about to be replaced.
    .flatMap((node) => (node?.status.state === 'down' ? [] : labelValue(node, label)))
    .sort(compareNatural);
  const shares = groupsOf(values, (value) => value).map(({ 0: value, length }) => ({ value, tasks: length }));
  return { rule: 'spread', spread: { label, shares } };
}

/** @param label such as `node.labels.zone` */
function labelValue(node: Node | undefined, label: string): string {
  const key = afterPrefix(label, nodeLabelPrefix);
  const labels = key === undefined ? node?.description?.engineLabels : node?.spec.labels;
  return lookupLabel(labels ?? noLabels, key ?? afterPrefix(label, engineLabelPrefix) ?? '') ?? '';
}
