// English texts that tell a learner how a step is going.

import { count } from '../../../../lab/base/wording.ts';
import { ContainerTracker } from '../../../../lab/observe/running.ts';
import type { Condition } from '../../../../lab/properties/conditions/condition.ts';
import type { Session } from '../../../../lab/session/session.ts';
import type { Damage } from '../../safeguard.ts';
import { text } from '../sentence.ts';

export const feedback = {
  notRun: 'This command has not run yet.',
  noOutput: 'No output.',
  untrue: 'That is not true yet.',
  counted: (found: number) => `That is not true: the count is ${found}.`,
  laterStepsWork: 'The later steps work from the state that you leave.',
  laterStepFails: (step: number) =>
    `The goal of this step is reached, but step ${step} then failed in a copy of your swarm.`,
  commandsSucceed: 'The suggested commands succeed.',
  noFile: 'There is no such file.',
  relapse: 'That is true now, but it does not last.',
  restart: 'That is true now, but would not be again if the containers were killed.',
  broken: 'That has been false during this step.',
  unharmed: 'Every service keeps its application and its data, and still runs.',
  startAgain: ' That cannot be undone, so start again.',
  damage: damageText,
  noManager: 'No manager runs.',
  inOtherSwarm: (machine: string) => `${machine} is in another swarm now.`,
  noSuchName: (kind: 'service' | 'machine', name: string, closest: string | undefined) =>
    `There is no ${kind} ${name}${closest === undefined ? '' : `; the closest name is ${closest}`}.`,
  /** What a failed `lab expect` has observed. Undefined if its own message applies. */
  observed(condition: Condition, { swarm }: Session, _isTrue: boolean): string | undefined {
    if (condition.kind !== 'running') return undefined;
    const { total, healthy } = ContainerTracker.of(swarm).count(condition.service);
    return `${condition.service} runs ${count(total, 'container')}${total > healthy ? `, ${total - healthy} of them not healthy` : ''}.`;
  },

  otherTiming: text`Your commands ran at other times, or in another order.`,
  alsoRan: (command: string) => text`You also ran ${command}.`,
  ranWithout: (name: string, missing: string) => text`You ran ${name} without ${missing}.`,
  ranWith: (name: string, added: string) => text`You added ${added} to ${name}.`,
  ranInstead: (name: string, added: string, missing: string) =>
    text`You ran ${name} with ${added} instead of ${missing}.`,

  askTheSimulator: 'Ask the simulator: ',
  explanationLocked:
    'in an exercise, this comes with the last hint; look with docker first, or ask for the hints',
};

function damageText(damage: Damage): string {
  switch (damage.kind) {
    case 'swarm replaced':
      return 'The swarm was replaced by another.';
    case 'image redefined':
      return `${damage.image} was changed with lab image. That changes the simulation, and repairs no real image.`;
    case 'stopped':
      return `The service ${damage.service} no longer runs.`;
    case 'application replaced':
      return `The service ${damage.service} runs another application now.`;
    case 'workers given up':
      return `These workers no longer take tasks: ${damage.workers.join(', ')}.`;
    case 'data lost':
      return `Data in ${damage.volume} was deleted.`;
  }
}
