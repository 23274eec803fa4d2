// Reports the verdicts of the scheduler's filters, the changes of tasks, and the start of each update.

import { groupsOf } from '../../../lab/base/groups.ts';
import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { cardName } from '../../../lab/observe/view-model/task-view.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { evaluateNodes, type NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import type { Exclusion, ServiceEvent, TaskEvent } from './step.ts';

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

export function watchServices(swarm: Swarm, onEvent: (event: ServiceEvent) => void): void {
  const { world } = swarm;
  const running = swarm.state()?.list('task') ?? [];
  /** The task that has started last in each slot. */
  const latest = new Map(
    running.flatMap((task) => (task.status.state === TaskState.Running ? [[slotOf(task), task]] : [])),
  );
  /** How often each change has happened to a slot with an image. */
  const counts = new Map<string, number>();
  /** The services for which the scheduler ranked an eligible node last, when it was last asked. */
  const avoiding = new Set<string>();
  watchCommits(world, ({ manager, events }) => {
    const state = reader(manager.store);
    const filtered = new Set<string>();
    for (const event of events) {
      if (event.kind === 'service' && event.action === 'update') {
        const { spec, previousSpec = spec, updateStatus } = event.after;
        const update = updateStatus?.state;
        if (update !== 'updating' || event.before.updateStatus?.state === update) continue;
        const [image, formerImage] = [imageOf(spec.task), imageOf(previousSpec.task)];
        onEvent({ what: 'update-started', at: world.now, service: spec.name, update, image, formerImage });
      }
      if (event.kind !== 'task' || event.action !== 'update' || event.after.spec.attachment) continue;
      const { before, after: task } = event;
      if (before.status.state === task.status.state) continue;
      const { placement } = task.spec;
      const service = task.serviceAnnotations.name;
      const common = {
        at: world.now,
        service,
        update: state.get('service', task.serviceId)?.updateStatus?.state,
      };
      if (task.status.state === TaskState.Pending && task.nodeId === '' && !filtered.has(service)) {
        filtered.add(service);
        const scheduler = manager.leadership?.reactors?.scheduler;
        const verdicts = scheduler === undefined ? [] : evaluateNodes(scheduler, task, state, world.now);
        if (verdicts.some(({ failing, rank }) => failing.length === 0 && rank.failures > 0))
          avoiding.add(service);
        else avoiding.delete(service);
        const reasons = exclusions(verdicts, state);
        if (reasons.length > 0)
          onEvent({ what: 'excluded', ...common, reasons, constraints: placement.constraints });
      }
      const what = changes[task.status.state];
      if (what === undefined || (what === 'stopped' && before.status.state !== TaskState.Running)) continue;
      // A machine that returns reports the tasks that it has lost, which is old news once they are replaced.
      if (what === 'failed' && before.desiredState > TaskState.Running) continue;
      const other = latest.get(slotOf(task));
      const [image, former] = [imageOf(task.spec), other && imageOf(other.spec)];
      if (what === 'started') latest.set(slotOf(task), task);
      const key = `${slotOf(task)} ${task.status.state} ${image}`;
      const nth = (counts.get(key) ?? 0) + 1;
      counts.set(key, nth);
      onEvent({
        what,
        nth,
        ...common,
        task: cardName(task),
        machine: hostOf(state, task.nodeId),
        image,
        replaced: former === image ? undefined : former,
        sharesSlot: other !== undefined && isServing(state.get('task', other.id)),
        error: task.status.err,
        isRejected: task.status.state === TaskState.Rejected,
        rule: ruleOf(task, avoiding.has(service)),
      });
    }
  });
}

function ruleOf({ slot, spec }: Task, avoidsFailures: boolean): TaskEvent['rule'] {
  if (slot === 0) return 'global';
  if (spec.placement.spread.length > 0) return 'spread';
  return avoidsFailures ? 'fewest failures' : 'fewest tasks';
}

function unavailability(node: Node | undefined): Exclusion['reason'] | undefined {
  if (node?.status.state === 'down') return 'down';
  return node?.spec.availability === 'active' ? undefined : node?.spec.availability;
}

function exclusions(verdicts: readonly NodeVerdict[], state: Reader): readonly Exclusion[] {
  const rejected = verdicts
    .flatMap(({ nodeId, failing: [filter] }) => {
      const reason = unavailability(state.get('node', nodeId)) ?? filter;
      return reason === undefined ? [] : { reason, machine: hostOf(state, nodeId) };
    })
    .sort((a, b) => compareNatural(a.machine, b.machine));
  return groupsOf(rejected, ({ reason }) => reason).map((group) => ({
    reason: group[0].reason,
    machines: group.map(({ machine }) => machine),
  }));
}
