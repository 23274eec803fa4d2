// English messages for the phases of an outage.

import type { PhaseKind } from '../../../observe/outages/phases.ts';

function clauses(task: string, awaited: string): Readonly<Record<PhaseKind, string>> {
  return {
    election: 'the managers elect a leader',
    'no quorum': 'the managers have no quorum',
    heartbeats: `the managers wait for ${awaited}'s heartbeats`,
    machine: `${awaited || 'a machine'} is not connected to the managers`,
    'silent manager': `${awaited} has stopped reporting its tasks`,
    scheduling: `Swarm assigns and reports ${task || 'tasks'}`,
    'no node': `${task || 'the service'} waits for a suitable node`,
    'no address': `${task} waits for an address`,
    replicas: 'the service asks for too few tasks',
    'not restarted': `${task} is not restarted`,
    'restart delay': `${task} waits for its restart delay`,
    'old task': `${task} waits for its old task to stop`,
    pull: `${task} waits for the pull of ${awaited}`,
    'container start': `the container of ${task} starts`,
    'program start': `the program of ${task} starts`,
    dependency: `${task} waits for ${awaited}`,
    'failed health checks': `${task} runs, but does not pass its health check yet`,
    'health check': `${task} waits for its next health check`,
    paused: `the container of ${task} is paused`,
    hang: `the program of ${task} hangs`,
    'short run': 'the condition holds, but only briefly',
    'crash loop': `${task} fails and is restarted, again and again`,
    registry: `${task} waits for the registry`,
    'load balancer': `${awaited} has yet to notice a lost machine`,
    routing: 'a task serves, but requests do not succeed reliably',
    'update delay': 'the update pauses between tasks',
    'update monitor': 'the update monitors its new tasks',
    'update stopped': 'the update is paused or rolled back',
    other: 'other steps',
  };
}

export const phases = {
  /** @param flag the setting with its value; empty if there is none */
  phase: (kind: PhaseKind, task: string, awaited: string, flag: string) =>
    `${clauses(task, awaited)[kind]}${flag && ` (${flag})`}`,
  otherSlot: (wait: string) => `in another slot, ${wait}`,
  otherPhases: () => 'other steps',
  outageLine: (length: string, isOver: boolean) =>
    isOver ? `Last outage, ${length}:` : `No task has served for ${length}:`,
};
