// The swarms of the world that is shown, and their services.

import { computed } from '@preact/signals';
import { type ServiceViewModel, swarmsOf } from '../../../../lab/observe/view-model/view-model.ts';
import { type SwarmViewModel, swarm } from '../state/world.ts';

export function servicesOf(picture: SwarmViewModel | undefined): readonly ServiceViewModel[] {
  return swarmsOf(picture).flatMap(({ services }) => services);
}

export const swarms = computed(() => swarmsOf(swarm.value));
export const services = computed(() => servicesOf(swarm.value));
export const servicesById = computed(() => new Map(services.value.map((service) => [service.id, service])));
