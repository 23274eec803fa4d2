// Compares a step with the world: its fact is true at its time, and was not true one microsecond earlier.

import type { Run } from '../../../src/apps/web/worker/run.ts';
import { cardName } from '../../../src/lab/observe/view-model/task-view.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { termAt } from '../../../src/simulation/raft/index.ts';
import { reader } from '../../../src/simulation/store/store.ts';
import type { Step, StepEvent } from '../../../src/tools/chapters/steps/step.ts';

const states = {
  placed: [TaskState.Assigned],
  started: [TaskState.Running],
  stopped: [TaskState.Shutdown],
  finished: [TaskState.Complete],
  failed: [TaskState.Failed, TaskState.Rejected],
};

/** A number that the event increases. Undefined for the kinds that the tests of chapters check. */
function measure(event: StepEvent, swarm: Swarm): number | undefined {
  const raft = 'machine' in event ? swarm.managerOf(event.machine)?.raft : undefined;
  switch (event.what) {
    case 'timeout':
      return Number(raft?.role === 'candidate' && raft.term === event.term);
    case 'follows':
      return Number(raft?.term === event.term && raft.leader === swarm.managerOf(event.leader)?.raft.id);
    case 'appended':
    case 'copied':
      return Number(raft !== undefined && termAt(raft.log, event.index) === event.term);
    case 'committed':
      return Number(raft !== undefined && raft.log.committed >= event.index);
    case 'placed':
    case 'started':
    case 'stopped':
    case 'finished':
    case 'failed': {
      const tasks = swarm.managers().flatMap(([, { store }]) => {
        const state = reader(store);
        return state
          .list('task')
          .filter((task) => state.get('node', task.nodeId)?.description?.hostname === event.machine);
      });
      return tasks.filter(
        (task) =>
          cardName(task) === event.task &&
          task.spec.container.image.includes(event.image) &&
          states[event.what].some((state) => state === task.status.state),
      ).length;
    }
    default:
      return undefined;
  }
}

export function falsehoodIn({ at, event }: Step, { past, swarm }: Run): string | undefined {
  const problem = JSON.stringify(event);
  if (at !== event.at) return problem;
  if (event.what !== 'voted' && measure(event, swarm) === undefined) return undefined;
  const world = past.at(swarm.world, at);
  const after = swarm.at(world);
  if (event.what === 'voted') {
    const [voter, candidate] = [event.machine, event.candidate].map((host) => after.managerOf(host)?.raft);
    return voter?.term === event.term && voter.vote === candidate?.id ? undefined : problem;
  }
  const before = swarm.at(past.at(swarm.world, at - 1));
  return (measure(event, after) ?? 0) > (measure(event, before) ?? 0) ? undefined : problem;
}
