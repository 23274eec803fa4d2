// English texts of the presentation. They are loaded with it.

import { stepTexts } from '../../../../../tools/chapters/catalogue/en/steps.ts';

export const presentationTexts = {
  steps: stepTexts,
  preparing: 'Preparing the steps…',
  position: (step: number, total: number) => `Step ${step} of ${total}`,
  coming: (chapter: number) => `Coming up in chapter ${chapter}`,
  back: 'Previous step',
  next: 'Next step',
  leave: 'Sandbox',
  ringKey: {
    committed: 'committed',
    uncommitted: 'not known to be committed',
    conflict: 'conflicting or lost',
    minority: 'no quorum',
    signs: 'T: term · ● request · ○ response · ◔ election timeout',
  },
  excluded: (service: string, reason: string) => `not for ${service}${reason && `: ${reason}`}`,
  memory: (needed: number, total: number) => `Memory: ${needed} of ${total} GiB`,
  after: 'After',
  takeOver: 'Try it in the sandbox',
  otherScenario: 'Choose a scenario',
  course: 'Take the course',
  yourEntry: 'Your command, in slow motion',
};
