// Compares steps with the world and its timeline. Each fact of a step is true at its time, was not true one
// microsecond earlier, and has happened since the step before. Causes come before their effects.

import type { Run } from '../../../src/apps/web/worker/run.ts';
import { runningContainersOn } from '../../../src/lab/observe/running.ts';
import { ViewModelBuilder } from '../../../src/lab/observe/view-model/build-view-model.ts';
import { cardName } from '../../../src/lab/observe/view-model/task-view.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import { termAt } from '../../../src/simulation/raft/index.ts';
import { reader } from '../../../src/simulation/store/store.ts';
import { faults } from '../../../src/tools/chapters/entries.ts';
import { isTaskEvent, type Step, type StepEvent } from '../../../src/tools/chapters/steps/step.ts';

const states = {
  placed: [TaskState.Assigned],
  started: [TaskState.Running],
  stopped: [TaskState.Shutdown],
  finished: [TaskState.Complete],
  failed: [TaskState.Failed, TaskState.Rejected],
};

/** A number that the event increases. Undefined for the kinds that the tests of chapters check. */
function measure(event: StepEvent, swarm: Swarm): number | undefined {
  const raft = 'machine' in event ? swarm.managerOf(event.machine ?? '')?.raft : undefined;
  switch (event.what) {
    case 'timeout':
      return Number(raft?.role === 'candidate' && raft.term === event.term);
    case 'higher-term':
      return Number(raft?.term === event.term && raft.role !== 'leader');
    case 'follows':
      return Number(raft?.term === event.term && raft.leader === swarm.managerOf(event.leader)?.raft.id);
    case 'checking':
    case 'unhealthy':
      return runningContainersOn(swarm.world, event.machine).filter(
        ({ task, container }) =>
          cardName(task) === event.task &&
          container.health.status === (event.what === 'checking' ? 'starting' : 'unhealthy'),
      ).length;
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
      const wanted: readonly TaskState[] = states[event.what];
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
          wanted.includes(task.status.state),
      ).length;
    }
    default:
      return undefined;
  }
}

/** What the sentence of an event claims about the picture of its step. */
function holdsIn(swarm: Swarm, event: StepEvent): boolean {
  const raftOf = (host: string) => swarm.managerOf(host)?.raft;
  const runs = (machine: string, name: string): boolean =>
    runningContainersOn(swarm.world, machine).some(({ task }) => cardName(task) === name);
  switch (event.what) {
    case 'voted':
      return (
        raftOf(event.machine)?.term === event.term &&
        raftOf(event.machine)?.vote === raftOf(event.candidate)?.id
      );
    case 'timeout':
      return event.unconnected.every((peer) => !swarm.world.isCut(event.machine, peer));
    case 'elected':
      return raftOf(event.machine)?.role === 'leader';
    case 'two-leaders':
      return [event.machine, event.rival].every((host) => raftOf(host)?.role === 'leader');
    case 'outage':
      return (
        new ViewModelBuilder().take(swarm).services.find(({ name }) => name === event.service)?.running ===
          0 || swarm.managers().length === 0
      );
    case 'started':
      return event.duplicateOn === undefined || runs(event.duplicateOn, event.task);
    case 'placed':
      return (
        (event.unnoticed === 'off') ===
        (event.rule !== 'global' && !swarm.world.isUp(event.machine) && !swarm.world.hasExited(event.machine))
      );
    default:
      return true;
  }
}

const isFault = (event: StepEvent) => faults.some((kind) => kind === event.what);
const isWin = (event: StepEvent) => event.what === 'leads' || event.what === 'elected';

/** For events of one chapter, less than a second apart. */
function isCause(cause: StepEvent, effect: StepEvent): boolean {
  if (isWin(cause)) {
    if (effect.what === 'two-leaders') return effect.term === cause.term;
    return effect.what === 'discarded' && effect.leader === cause.machine;
  }
  if (effect.what === 'request') return isFault(cause) && cause.at <= effect.at;
  switch (cause.what) {
    case 'timeout':
    case 'voted':
      return isWin(effect) && effect.term === cause.term;
    case 'power-lost':
      return effect.what === 'tasks-lost' && effect.machine === cause.machine;
    case 'created':
      return isTaskEvent(effect) && effect.service === cause.service;
    default:
      return false;
  }
}

/** Describes each way in which the steps of a run contradict it. */
export function falsehoodsIn(steps: readonly Step[], { past, swarm, timeline }: Run): readonly string[] {
  const swarmAt = (time: number): Swarm => swarm.at(past.at(swarm.world, time));
  const turns = timeline.marks.timelineEvents.filter(({ what }) =>
    ['leads', 'rolled-back', 'power-lost', 'task-failed'].includes(what),
  );
  const firstLeader = swarmAt(steps[0]?.at ?? 0).leader();
  const told = steps.flatMap(({ merged }) => merged);
  return steps.flatMap(({ at, merged }, i) => {
    const picture = swarmAt(at);
    return merged.flatMap((event) => {
      const after = measure(event, event.at === at ? picture : swarmAt(event.at));
      const problems = {
        'is not since the previous step': event.at < (steps[i - 1]?.at ?? 0) || event.at > at,
        'did not happen then': after !== undefined && after <= (measure(event, swarmAt(event.at - 1)) ?? 0),
        'contradicts the picture': !holdsIn(picture, event),
        'is merged across a turning point':
          event.what !== 'failed' &&
          isTaskEvent(event) &&
          turns.some((turn) => turn.at > event.at && turn.at < at),
        'has no win before it':
          event.what === 'steps-down' &&
          event.machine !== firstLeader &&
          !told.some((win) => isWin(win) && win.machine === event.machine && win.at <= event.at),
        'asks managers that it cannot ask':
          event.what === 'asks' &&
          // A restored swarm can repeat a term, so only the latest timeout counts.
          told
            .filter((each) => each.what === 'timeout')
            .filter(
              ({ machine, term, at }) => machine === event.machine && term === event.term && at <= event.at,
            )
            .slice(-1)
            .some(({ unconnected }) => unconnected.length > 0),
        'comes before its cause': told
          .slice(told.indexOf(event) + 1)
          .some((later) => later.at - event.at < second && isCause(later, event)),
      };
      return Object.entries(problems).flatMap(([problem, isFound]) =>
        isFound ? `step ${i + 1} ${problem}: ${JSON.stringify(event)}` : [],
      );
    });
  });
}
