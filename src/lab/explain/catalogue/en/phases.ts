// English messages for the phases of an outage.

import type { Phase, PhaseKind } from '../../../observe/outages/phases.ts';
import type { RequestCounts } from '../../../observe/outages/recorder.ts';

function clauses({ task = '', awaited = '', state, isClean }: Phase): Readonly<Record<PhaseKind, string>> {
  return {
    election: 'the managers elect a leader',
    'no quorum': 'the managers have no quorum',
    heartbeats: `the managers wait for ${awaited}'s heartbeats`,
    machine: `${awaited || 'a machine'} is off or not connected to the managers`,
    'silent manager': `${awaited} has stopped reporting its tasks`,
    scheduling: `Swarm assigns and reports ${task || 'tasks'}`,
    'no node': `${task} waits for a suitable node`,
    'too few nodes': 'too few nodes may run the global service',
    'no address': `${task} waits for an address`,
    replicas: 'the service asks for too few tasks',
    'not restarted': `${task} is not restarted`,
    'restart delay': `${task} waits for its restart delay`,
    'old task': awaited ? `the old ${awaited} is still stopping` : `${task} waits for its old task to stop`,
    pull: `${task} waits for the pull of ${awaited}`,
    'overlay join': `${task} waits until its machine has joined the overlay ${awaited}`,
    'container start': `the container of ${task} starts`,
    'program start': `the program of ${task} starts`,
    dependency: `${task} waits for ${awaited}`,
    'failed health checks': `${task} runs, but does not pass its health check yet`,
    'health check': `${task} waits for its next health check`,
    paused: `the container of ${task} is paused`,
    hang: `the program of ${task} hangs`,
    'short run': 'a new task runs, but only briefly',
    'crash loop': `${task} ${isClean ? 'exits' : 'fails'} and is restarted, again and again`,
    registry: `${task} waits for the registry`,
    'load balancer': `${awaited} has yet to notice a lost machine`,
    routing: 'a task serves, but requests do not succeed reliably',
    'update delay': 'the update pauses between tasks',
    'update monitor': 'the update monitors its new tasks',
    'update stopped':
      state === 'rollback_completed'
        ? 'the update was rolled back'
        : `the ${state === 'paused' ? 'update' : 'rollback'} is paused`,
    other: 'other steps',
  };
}

export const phases = {
  /** @param flag the setting with its value; empty if there is none */
  phase: (phase: Phase, flag: string) =>
    `${clauses(phase)[phase.kind]}${flag && ` (${flag}${phase.isOldValue ? ', which the old task keeps' : ''})`}`,
  otherSlot: (wait: string) => `in another slot, ${wait}`,
  otherPhases: () => 'other steps',
  requestOutageLine: (length: string, { failed, sent }: RequestCounts) =>
    `Outage of these requests: ${length}, in which ${failed} of ${sent} failed.`,
  outageLine: (length: string, isOver: boolean) =>
    isOver ? `Last outage, ${length}:` : `Ongoing outage, ${length}:`,
};
