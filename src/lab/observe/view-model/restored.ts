// What a rollback brings back.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';

/** Only what differs is present. With neither, the rollback changes other settings. */
export interface Restored {
  readonly image?: string;
  readonly replicas?: number;
}

export function restoredBy(undone: ServiceSpec, { task, mode }: ServiceSpec): Restored {
  const { image } = task.container;
  const isScaled =
    mode.kind === 'replicated' && undone.mode.kind === 'replicated' && mode.replicas !== undone.mode.replicas;
  return {
    ...(image !== undone.task.container.image && { image: shortImage(image) }),
    ...(isScaled && { replicas: mode.replicas }),
  };
}
