// English texts of the Story panel.

import type { Happening } from '../../../protocol.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { many } from './format.ts';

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
  election: (machine: string) => `The clock of ${machine} ran out first.`,
  electionMore:
    'A manager that hears no leader for 10 to 19 seconds asks the others for votes. The one with more than half of all votes leads.',

  happening: (happening: Happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`You created ${b(happening.service)}, one task on each machine.`
          : say`You created ${b(happening.service)}: ${many(happening.wanted, 'task')} wanted.`;
      case 'removed':
        return say`You removed ${b(happening.service)}.`;
      case 'scaled':
        return say`You want ${happening.to} tasks of ${b(happening.service)}, not ${happening.from}.`;
      case 'updated':
        return say`You updated ${b(happening.service)} to ${happening.image}.`;
      case 'whole':
        return say`${b(happening.service)} runs, ${happening.running} of ${happening.wanted}.`;
      case 'update-ended':
        return say`The update of ${b(happening.service)} ${updateEnds[happening.how]}.`;
      case 'task-failed':
        return say`${b(happening.task)} failed at ${happening.machine}: ${happening.error}.`;
      case 'power-lost':
        return say`${b(happening.machine)} loses power.`;
      case 'power-back':
        return say`${b(happening.machine)} has power again.`;
      case 'cut-off':
        return say`${b(happening.machine)} is cut off from the others.`;
      case 'mended':
        return say`Every cut is mended.`;
      case 'fault':
        return say`${happening.text}.`;
      case 'believed':
        return say`The managers take ${b(happening.machine)} for ${happening.belief}.`;
      case 'asks':
        return say`${b(happening.machine)} asks for votes in term ${happening.term}.`;
      case 'leads':
        return say`${b(happening.machine)} leads in term ${happening.term}.`;
      case 'no-leader':
        return say`Nobody leads.`;
    }
  },
};
