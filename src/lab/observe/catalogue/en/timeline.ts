// The English sentence for each event on the timeline (timeline/swarm-event.ts).

import type { CountedFailure } from '../../../../simulation/cluster/waits.ts';
import { b, type Sentence, say } from '../../../base/sentence.ts';
import type { ContainerChange } from '../../plain-containers.ts';
import type { DiscardedEntries } from '../../raft/entry-summary.ts';
import { discardText, entryRange, refusalText, votesText } from '../../raft/text.ts';
import type { SwarmEvent } from '../../timeline/swarm-event.ts';
import { whereaboutsText } from './data.ts';
import { list, many, restoredText } from './format.ts';

const updateEnds = {
  completed: 'completed the update',
  paused: 'paused the update',
  rollback_paused: 'paused the rollback',
  rollback_completed: 'completed the rollback',
};

function failureText(failure: CountedFailure | undefined): string {
  if (failure === undefined) return 'too many tasks failed';
  const { failedTasks, slots, limit } = failure;
  return `it has counted ${failedTasks} of ${slots} tasks as failed, more than ${limit.flag} ${limit.value} allows`;
}

function droppedText({ first, last, commands }: DiscardedEntries): string {
  const effect = commands.length === 0 ? '' : `, so "${commands.join('", "')}" never takes effect`;
  return ` It discards the uncommitted ${entryRange(first, last)}${effect}.`;
}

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

export function eventSentence(event: SwarmEvent): Sentence {
  switch (event.what) {
    case 'line':
      return say`${event.machine} $ ${b(event.line)}`;
    case 'created':
      return event.wanted === undefined
        ? say`You created the global service ${b(event.service)}.`
        : say`You created ${b(event.service)} with ${many(event.wanted, 'replica')}.`;
    case 'removed':
      return say`You removed ${b(event.service)}.`;
    case 'scaled':
      return say`You scaled ${b(event.service)} from ${event.from} to ${event.to}.`;
    case 'updated':
      return say`You updated ${b(event.service)} to ${event.image}.`;
    case 'whole':
      return say`${b(event.service)} runs, ${event.running} of ${event.wanted}.`;
    case 'rolled-back':
      return event.by === 'user'
        ? say`You rolled ${b(event.service)} back to ${restoredText(event.restored)}.`
        : say`The updater rolls ${b(event.service)} back to ${restoredText(event.restored)}: ${failureText(event.failure)}, and the failure action is rollback.`;
    case 'update-ended': {
      const why = event.how.endsWith('paused') ? `: ${failureText(event.failure)}` : '';
      return say`The updater ${updateEnds[event.how]} of ${b(event.service)}${why}.`;
    }
    case 'timed-out':
      return say`You made the election timeout of ${b(event.machine)} expire.`;
    case 'refused': {
      const { machine, candidate, term, refusal } = event;
      return say`${b(machine)} ${refusalText(machine, candidate, term, refusal)}.`;
    }
    case 'split':
      return say`Term ${event.term} ends in a ${b('split vote')}: ${votesText(event)}.`;
    case 'discarded':
      return say`${b(event.machine)} ${discardText(event, event.leader)}.`;
    case 'task-failed':
      return say`${b(event.task)} failed on ${event.machine}: ${event.error}.`;
    case 'power-lost':
      return say`${b(event.machine)} loses power.`;
    case 'power-back':
      return say`${b(event.machine)} has power again.`;
    case 'daemon-stopped':
      return say`Docker stops on ${b(event.machine)}.`;
    case 'daemon-started':
      return say`Docker starts again on ${b(event.machine)}.`;
    case 'container':
      return containerSentence(event);
    case 'unknown-image':
      return say`The simulated registry has an image for every name, so also for ${b(event.image)}. To make it missing: lab image ${event.image} --missing`;
    case 'cut-off':
      return say`${b(event.machine)} is cut off from the others.`;
    case 'healed':
      return say`The network is restored.`;
    case 'fault':
      return say`${event.text}.`;
    case 'believed':
      return say`The managers mark ${b(event.machine)} as ${event.belief}.`;
    case 'asks':
      if (event.isPreVote)
        return say`${b(event.machine)} holds a pre-vote for term ${event.term}, and keeps its own term.`;
      return say`${b(event.machine)} asks for votes in term ${event.term}.`;
    case 'leads':
      return say`${b(event.machine)} leads in term ${event.term}.${event.votes ? ` It has ${event.votes.voters.length} of ${event.votes.of} votes: ${event.votes.voters.join(', ')}.` : ''}`;
    case 'steps-down':
      return say`${b(event.machine)} steps down: it ${event.higherTerm ? `learns of the higher term ${event.higherTerm}` : 'reaches no majority'}.`;
    case 'no-leader':
      return say`There is no leader.`;
    case 'stack':
      return say`You ${event.change === 'created' ? 'deployed' : 'removed'} ${many(event.services, 'service')} of the stack ${b(event.stack)}.`;
    case 'reconfigured':
      return say`The spec of ${b(event.service)} changes.`;
    case 'pending':
      return say`Tasks of ${b(event.service)} are pending: no node fits.`;
    case 'tasks-lost':
      return say`${b(list(event.tasks))} ${event.tasks.length === 1 ? 'is' : 'are'} lost with ${event.machine}.`;
    case 'moved':
      return say`${b(list(event.tasks))} of ${event.from} ${event.tasks.length === 1 ? 'is' : 'are'} replaced on ${list(event.to)}.`;
    case 'without-data':
      return say`${b(event.slot)} runs on ${event.machine} without its data: ${whereaboutsText(event.data)}.`;
    case 'data-back':
      return say`${b(event.slot)} has its data again, on ${event.machine}.`;
    case 'initialized':
      return say`${b(event.machine)} starts a new swarm.`;
    case 'forced':
      return say`${b(event.machine)} becomes the only manager, and keeps the state of the swarm.${event.discarded ? droppedText(event.discarded) : ''}`;
    case 'joined':
      return say`${b(event.machine)} joins the swarm.`;
    case 'left':
      return say`${b(event.machine)} leaves its swarm.`;
    case 'node-removed':
      return say`You removed the node ${b(event.machine)}.`;
    case 'availability':
      return say`You set ${b(event.machine)} to ${event.availability}.`;
    case 'role':
      return say`You made ${b(event.machine)} a ${event.role}.`;
    case 'labels':
      return event.labels.length === 0
        ? say`You removed the label ${event.removed.join(', ')} from ${b(event.machine)}.`
        : say`You labelled ${b(event.machine)}: ${event.labels.join(', ')}.`;
    case 'object':
      return say`You ${event.action}d the ${event.kind} ${b(event.name)}.`;
    case 'quorum-lost':
      return say`The ${b('quorum')} is lost.`;
    case 'quorum-back':
      return event.hasLeader
        ? say`The ${b('quorum')} is restored.`
        : say`Enough managers for a ${b('quorum')} are available again, but they have yet to elect a leader.`;
  }
}
