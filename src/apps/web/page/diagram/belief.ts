// Words a node's status in the managers' store. Without a leader and a quorum, it is labelled as last recorded.

import { computed } from '@preact/signals';
import { hasQuorum, type MachineViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { texts } from '../texts/texts.ts';
import { swarms } from './swarms.ts';

/** Whether Docker would answer `docker node ls` and `docker service ls`. */
export const managersAnswer = computed(() =>
  swarms.value.every((each) => each.leader !== undefined && hasQuorum(each)),
);

/** The status of a node in the managers' store. */
export function beliefText(belief: NonNullable<MachineViewModel['belief']>): string {
  const t = texts.value;
  return (managersAnswer.value ? t.swarmSays : t.lastRecorded)(t.beliefs[belief]);
}
