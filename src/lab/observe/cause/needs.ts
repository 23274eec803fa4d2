// Helpers to find the service that another service depends on. For example, front exits without api, and api exits
// without db. cause-of.ts follows these dependencies to db, whose problem is the root cause for all three.

import type { Service } from '../../../simulation/model/objects.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import type { Loss, Obstacle, ServiceCause } from './cause.ts';

/** The address that a task is waiting for, or that it could not reach before it ended. */
export function missingAddress({
  loss,
  obstacle,
}: {
  loss?: Loss | undefined;
  obstacle?: Obstacle | undefined;
}): string | undefined {
  if (obstacle?.kind === 'dependency') return obstacle.address;
  if (loss?.kind === 'dependency') return loss.address;
  return loss?.kind === 'unhealthy' ? loss.lacks : undefined;
}

/** The address that a service's tasks cannot reach, according to the service's cause. */
export function missingAddressOf(cause: ServiceCause): string | undefined {
  return missingAddress({
    loss: 'loss' in cause ? cause.loss : undefined,
    obstacle: cause.kind === 'shortfall' ? cause.obstacle : undefined,
  });
}

/** The service that a DNS name such as `db` or `tasks.db` refers to, by its name or an alias. */
export function serviceAnswering(state: Reader | undefined, dnsName: string): Service | undefined {
  const name = dnsName.replace(/^tasks\./, '');
  return (
    state?.findByName('service', name) ??
    state
      ?.list('service')
      .find(({ spec }) => spec.task.networks.some(({ aliases }) => aliases.includes(name)))
  );
}
