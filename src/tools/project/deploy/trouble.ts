// Summarizes why a service has fewer serving tasks than it should. The summary (`Trouble`) is plain data, so
// the stack check can store it and report it after the simulation has moved on.

import type { Loss, Obstacle } from '../../../lab/observe/cause/cause.ts';
import { serviceCause } from '../../../lab/observe/cause/cause-of.ts';
import type { Wait } from '../../../lab/observe/outages/phases.ts';
import { waitsOf } from '../../../lab/observe/outages/waits.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { StartRefusal } from '../../../simulation/model/images/refusals.ts';

export interface Trouble {
  /** Why the next task does not serve, such as `no node`. */
  readonly obstacle?: Obstacle;
  /** Why the previous task ended, such as `unhealthy`. Absent if there was none. */
  readonly loss?: Loss['kind'];
  /** Why the service's well-known server has exited. */
  readonly refusal?: StartRefusal;
  /** What the next task is waiting for, if a setting decides the length of the wait. */
  readonly wait?: Pick<Wait, 'kind' | 'setting' | 'value'>;
  /** The error of the waiting task, or else of the previous task. Empty if neither has an error. */
  readonly error: string;
}

export function troubleOf(swarm: Swarm, serviceId: string): Trouble {
  const state = swarm.state();
  const service = state?.get('service', serviceId);
  const cause = state && service && serviceCause({ swarm, state, service });
  if (cause?.kind !== 'shortfall') return { error: '' };
  const { obstacle, loss, tasks } = cause;
  const error = ('error' in obstacle && obstacle.error) || tasks[0].status.err || loss?.task.status.err;
  const wait = waitsOf(swarm, { service: cause.service.spec.name }).find(
    ({ setting, isLasting }) => setting && !isLasting,
  );
  return {
    obstacle,
    ...(wait && { wait }),
    ...(loss && { loss: loss.kind }),
    ...(loss?.kind === 'refusal' && { refusal: loss.refusal }),
    error: error ?? '',
  };
}

export function isIngressFull({ obstacle }: Trouble): boolean {
  return obstacle?.kind === 'no address' && obstacle.networks.some(({ name }) => name === 'ingress');
}
