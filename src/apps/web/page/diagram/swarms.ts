// The swarms of the world that is shown, and their services.

import { computed } from '@preact/signals';
import {
  hasQuorum,
  type MachineViewModel,
  type ServiceViewModel,
  swarmsOf,
} from '../../../../lab/observe/view-model/view-model.ts';
import { type SwarmViewModel, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

export function servicesOf(picture: SwarmViewModel | undefined): readonly ServiceViewModel[] {
  return swarmsOf(picture).flatMap(({ services }) => services);
}

export const swarms = computed(() => swarmsOf(swarm.value));
export const services = computed(() => servicesOf(swarm.value));
export const servicesById = computed(() => new Map(services.value.map((service) => [service.id, service])));

/** Whether Docker would answer `docker node ls` and `docker service ls`. */
export const managersAnswer = computed(() =>
  swarms.value.every((each) => each.leader !== undefined && hasQuorum(each)),
);

/** The status of a node in the managers' store. */
export function beliefText(belief: NonNullable<MachineViewModel['belief']>): string {
  const t = texts.value;
  return (managersAnswer.value ? t.swarmSays : t.lastRecorded)(t.beliefs[belief]);
}
