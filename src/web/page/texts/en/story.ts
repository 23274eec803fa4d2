// English texts of the Story panel.

import type { Happening } from '../../../protocol.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { list, many } from './format.ts';

const updateEnds = {
  completed: 'is complete',
  paused: 'is paused',
  rollback_paused: 'was rolled back, and the rollback is paused',
  rollback_completed: 'was rolled back',
};

export const storyTexts = {
  welcome: 'This is a Docker Swarm. Type docker commands, or press one of these.',
  next: 'What you can do now',
  happened: 'What happened',
  earlier: (n: number) => `${n} earlier`,
  election: (machine: string) => `The election timeout of ${machine} expired first.`,
  electionMore:
    'A manager that gets no heartbeat for 10 to 19 seconds asks the others for votes. The one with more than half of all votes leads.',
  restoreQuorum: 'How to restore the quorum',
  restoreQuorumMore:
    'Bring managers back. If they are lost for good, force a new cluster on one that is left.',

  happening: (happening: Happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`You created ${b(happening.service)}, with one task on each node.`
          : say`You created ${b(happening.service)} with ${many(happening.wanted, 'replica')}.`;
      case 'removed':
        return say`You removed ${b(happening.service)}.`;
      case 'scaled':
        return say`You scaled ${b(happening.service)} from ${happening.from} to ${happening.to}.`;
      case 'updated':
        return say`You updated ${b(happening.service)} to ${happening.image}.`;
      case 'whole':
        return say`${b(happening.service)} runs, ${happening.running} of ${happening.wanted}.`;
      case 'update-ended':
        return say`The update of ${b(happening.service)} ${updateEnds[happening.how]}.`;
      case 'task-failed':
        return say`${b(happening.task)} failed on ${happening.machine}: ${happening.error}.`;
      case 'power-lost':
        return say`${b(happening.machine)} loses power.`;
      case 'power-back':
        return say`${b(happening.machine)} has power again.`;
      case 'cut-off':
        return say`${b(happening.machine)} is cut off from the others.`;
      case 'mended':
        return say`The network is restored.`;
      case 'fault':
        return say`${happening.text}.`;
      case 'believed':
        return say`The managers mark ${b(happening.machine)} as ${happening.belief}.`;
      case 'asks':
        return say`${b(happening.machine)} asks for votes in term ${happening.term}.`;
      case 'leads':
        return say`${b(happening.machine)} leads in term ${happening.term}.`;
      case 'no-leader':
        return say`There is no leader.`;
      case 'stack':
        return say`You ${happening.change === 'created' ? 'deployed' : 'removed'} ${many(happening.services, 'service')} of the stack ${b(happening.stack)}.`;
      case 'reconfigured':
        return say`The spec of ${b(happening.service)} changes.`;
      case 'pending':
        return say`Tasks of ${b(happening.service)} are pending: no node fits.`;
      case 'tasks-lost':
        return say`${b(list(happening.tasks))} ${happening.tasks.length === 1 ? 'is' : 'are'} lost with ${happening.machine}.`;
      case 'moved':
        return say`${b(list(happening.tasks))} of ${happening.from} ${happening.tasks.length === 1 ? 'is' : 'are'} replaced on ${list(happening.to)}.`;
      case 'initialized':
        return say`${b(happening.machine)} starts a new swarm.`;
      case 'joined':
        return say`${b(happening.machine)} joins the swarm.`;
      case 'left':
        return say`${b(happening.machine)} leaves its swarm.`;
      case 'node-removed':
        return say`You removed the node ${b(happening.machine)}.`;
      case 'availability':
        return say`You set ${b(happening.machine)} to ${happening.availability}.`;
      case 'role':
        return say`You made ${b(happening.machine)} a ${happening.role}.`;
      case 'labels':
        return happening.labels.length === 0
          ? say`You removed the labels of ${b(happening.machine)}.`
          : say`You labelled ${b(happening.machine)}: ${happening.labels.join(', ')}.`;
      case 'object':
        return say`You ${happening.action}d the ${happening.kind} ${b(happening.name)}.`;
      case 'quorum-lost':
        return say`The ${b('quorum')} is lost.`;
      case 'quorum-back':
        return say`The ${b('quorum')} is restored.`;
    }
  },
};
