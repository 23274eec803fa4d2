// The swarms of the world that is shown, and their services.

import { computed } from '@preact/signals';
import { type ServicePicture, swarmsOf } from '../../../observe/view-model.ts';
import { type SwarmPicture, swarm } from '../state/world.ts';

export function servicesOf(picture: SwarmPicture | undefined): readonly ServicePicture[] {
  return swarmsOf(picture).flatMap(({ services }) => services);
}

export const swarms = computed(() => swarmsOf(swarm.value));
export const services = computed(() => servicesOf(swarm.value));
export const servicesById = computed(() => new Map(services.value.map((service) => [service.id, service])));
