// English texts of the Story panel.

import type { ContainerChange } from '../../../../../lab/observe/plain-containers.ts';
import { discardText, refusalText, votesText } from '../../../../../lab/observe/raft/text.ts';
import type { TimelineEvent } from '../../../protocol.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { list, many, restoredText } from './format.ts';
import { propertySentence } from './properties.ts';

const updateEnds = {
  completed: ['completed the update', ''] as const,
  paused: ['paused the update', ': too many new tasks failed'] as const,
  rollback_paused: ['paused the rollback', ': too many tasks failed'] as const,
  rollback_completed: ['completed the rollback', ''] as const,
};

function containerSentence(event: ContainerChange): Sentence {
  const container = b(event.container);
  switch (event.change) {
    case 'started':
      return say`The container ${container} starts on ${event.machine}. It belongs to no service, so the swarm does not manage it.`;
    case 'exited':
      return say`The container ${container} on ${event.machine} exits with code ${event.exitCode}.`;
    case 'removed':
      return say`The container ${container} on ${event.machine} is removed.`;
  }
}

export const storyTexts = {
  welcome: 'These are simulated Docker hosts. Type docker commands, or press one of these.',
  next: 'What you can do now',
  happened: 'What happened',
  earlier: (n: number) => `${n} earlier`,
  election: (machine: string) => `The election timeout of ${machine} has expired.`,
  startsElection: (machine: string) => say`${b(machine)} starts an election.`,
  becomesLeader: (machine: string) => say`${b(machine)} becomes the leader.`,
  electionMore:
    'A manager that gets no heartbeat for 10 to 19 seconds asks the others for votes. The one with more than half of all votes leads.',
  restoreQuorum: 'How to restore the quorum',
  restoreQuorumMore:
    'Bring managers back. If they are lost for good, force a new cluster on one that is left.',

  timelineEvent: (timelineEvent: TimelineEvent): Sentence => {
    switch (timelineEvent.what) {
      case 'line':
        return say`${timelineEvent.machine} $ ${b(timelineEvent.line)}`;
      case 'created':
        return timelineEvent.wanted === 0
          ? say`You created ${b(timelineEvent.service)}, with one task on each node.`
          : say`You created ${b(timelineEvent.service)} with ${many(timelineEvent.wanted, 'replica')}.`;
      case 'removed':
        return say`You removed ${b(timelineEvent.service)}.`;
      case 'scaled':
        return say`You scaled ${b(timelineEvent.service)} from ${timelineEvent.from} to ${timelineEvent.to}.`;
      case 'updated':
        return say`You updated ${b(timelineEvent.service)} to ${timelineEvent.image}.`;
      case 'whole':
        return say`${b(timelineEvent.service)} runs, ${timelineEvent.running} of ${timelineEvent.wanted}.`;
      case 'rolled-back':
        return timelineEvent.by === 'user'
          ? say`You rolled ${b(timelineEvent.service)} back to ${restoredText(timelineEvent.restored)}.`
          : say`The updater rolls ${b(timelineEvent.service)} back to ${restoredText(timelineEvent.restored)}: too many new tasks failed, and the failure action is rollback.`;
      case 'update-ended': {
        const [what, why] = updateEnds[timelineEvent.how];
        return say`The updater ${what} of ${b(timelineEvent.service)}${why}.`;
      }
      case 'timed-out':
        return say`You made the election timeout of ${b(timelineEvent.machine)} expire.`;
      case 'refused': {
        const { machine, candidate, term, refusal } = timelineEvent;
        return say`${b(machine)} ${refusalText(machine, candidate, term, refusal)}.`;
      }
      case 'split':
        return say`Term ${timelineEvent.term} ends in a ${b('split vote')}: ${votesText(timelineEvent)}.`;
      case 'discarded':
        return say`${b(timelineEvent.machine)} ${discardText(timelineEvent, timelineEvent.leader)}.`;
      case 'task-failed':
        return say`${b(timelineEvent.task)} failed on ${timelineEvent.machine}: ${timelineEvent.error}.`;
      case 'power-lost':
        return say`${b(timelineEvent.machine)} loses power.`;
      case 'power-back':
        return say`${b(timelineEvent.machine)} has power again.`;
      case 'daemon-stopped':
        return say`Docker stops on ${b(timelineEvent.machine)}.`;
      case 'daemon-started':
        return say`Docker starts again on ${b(timelineEvent.machine)}.`;
      case 'container':
        return containerSentence(timelineEvent);
      case 'unknown-image':
        return say`The simulated registry has an image for every name, so also for ${b(timelineEvent.image)}. To make it missing: lab image ${timelineEvent.image} --missing`;
      case 'cut-off':
        return say`${b(timelineEvent.machine)} is cut off from the others.`;
      case 'healed':
        return say`The network is restored.`;
      case 'fault':
        return say`${timelineEvent.text}.`;
      case 'believed':
        return say`The managers mark ${b(timelineEvent.machine)} as ${timelineEvent.belief}.`;
      case 'asks':
        return say`${b(timelineEvent.machine)} asks for votes in term ${timelineEvent.term}.`;
      case 'leads':
        return say`${b(timelineEvent.machine)} leads in term ${timelineEvent.term}.`;
      case 'property':
        return propertySentence(timelineEvent);
      case 'steps-down':
        return say`${b(timelineEvent.machine)} steps down: it reaches no majority.`;
      case 'no-leader':
        return say`There is no leader.`;
      case 'stack':
        return say`You ${timelineEvent.change === 'created' ? 'deployed' : 'removed'} ${many(timelineEvent.services, 'service')} of the stack ${b(timelineEvent.stack)}.`;
      case 'reconfigured':
        return say`The spec of ${b(timelineEvent.service)} changes.`;
      case 'pending':
        return say`Tasks of ${b(timelineEvent.service)} are pending: no node fits.`;
      case 'tasks-lost':
        return say`${b(list(timelineEvent.tasks))} ${timelineEvent.tasks.length === 1 ? 'is' : 'are'} lost with ${timelineEvent.machine}.`;
      case 'moved':
        return say`${b(list(timelineEvent.tasks))} of ${timelineEvent.from} ${timelineEvent.tasks.length === 1 ? 'is' : 'are'} replaced on ${list(timelineEvent.to)}.`;
      case 'initialized':
        return say`${b(timelineEvent.machine)} starts a new swarm.`;
      case 'joined':
        return say`${b(timelineEvent.machine)} joins the swarm.`;
      case 'left':
        return say`${b(timelineEvent.machine)} leaves its swarm.`;
      case 'node-removed':
        return say`You removed the node ${b(timelineEvent.machine)}.`;
      case 'availability':
        return say`You set ${b(timelineEvent.machine)} to ${timelineEvent.availability}.`;
      case 'role':
        return say`You made ${b(timelineEvent.machine)} a ${timelineEvent.role}.`;
      case 'labels':
        return timelineEvent.labels.length === 0
          ? say`You removed the label ${timelineEvent.removed.join(', ')} from ${b(timelineEvent.machine)}.`
          : say`You labelled ${b(timelineEvent.machine)}: ${timelineEvent.labels.join(', ')}.`;
      case 'object':
        return say`You ${timelineEvent.action}d the ${timelineEvent.kind} ${b(timelineEvent.name)}.`;
      case 'quorum-lost':
        return say`The ${b('quorum')} is lost.`;
      case 'quorum-back':
        return say`The ${b('quorum')} is restored.`;
    }
  },
};
