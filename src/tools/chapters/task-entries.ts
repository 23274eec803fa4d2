// Reports when the containers of tasks really start and stop, and when the managers learn that a task has failed.

import { watchCommits } from '../../lab/observe/events/change-feed.ts';
import { ContainerTracker, type RunningContainer } from '../../lab/observe/running.ts';
import { cardName } from '../../lab/observe/view-model/task-view.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { reader } from '../../simulation/store/store.ts';
import type { TaskEntry } from './entries.ts';

const ends: Partial<Record<TaskState, TaskEntry['change']>> = {
  [TaskState.Complete]: 'finishes',
  [TaskState.Failed]: 'fails',
  [TaskState.Rejected]: 'rejected',
};

export function watchTasks(swarm: Swarm, onEntry: (entry: TaskEntry, task: Task) => void): void {
  const { world } = swarm;
  const tracker = ContainerTracker.of(swarm);
  const known = new Map(swarm.machines.map(({ name }) => [name, tracker.on(name)]));
  /** The IDs of the tasks that ended with their machine. It reports them when it returns, which is old news. */
  const lost = new Set<string>();
  const report = (
    change: TaskEntry['change'],
    { task, machine }: Pick<RunningContainer, 'task' | 'machine'>,
    error = '',
  ): void => onEntry({ what: 'task', at: world.now, change, task: cardName(task), machine, error }, task);

  const compare = (machine: string): void => {
    const [before = [], after] = [known.get(machine), tracker.on(machine)];
    if (world.isPaused(machine)) return;
    known.set(machine, after);
    const gone = new Map(before.map((each) => [each.task.id, each]));
    for (const each of after) {
      const old = gone.get(each.task.id);
      gone.delete(each.task.id);
      if (old === undefined) report('starts', each);
      else if (old.isHealthy !== each.isHealthy && each.container.health.status !== 'none')
        report(each.isHealthy ? 'healthy' : 'unhealthy', each);
    }
    for (const each of gone.values()) {
      if (world.isUp(machine)) report('stops', each);
      else lost.add(each.task.id);
    }
  };

  let { version } = tracker;
  swarm.watch({
    handled: ({ kind, to }) => {
      if (kind !== 'fault' && tracker.version === version) return;
      version = tracker.version;
      for (const machine of kind === 'fault' ? swarm.machines.map(({ name }) => name) : [to])
        compare(machine);
    },
  });
  watchCommits(world, ({ manager, events }) => {
    for (const event of events) {
      if (event.kind !== 'task' || event.action !== 'update' || lost.has(event.id)) continue;
      const { before, after: task } = event;
      const change = ends[task.status.state];
      if (change === undefined || before.status.state === task.status.state || task.spec.attachment) continue;
      const machine = reader(manager.store).get('node', task.nodeId)?.description?.hostname ?? task.nodeId;
      report(change, { task, machine }, task.status.err);
    }
  });
}
