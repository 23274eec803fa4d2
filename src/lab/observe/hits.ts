// Reports *hits*: the faults that take effect in a world, whether a test injects them or a script causes them. A fault
// that changes nothing, such as the crash of a machine that is off, is not a hit, and neither is a repair.

import { registryHost } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { countKeys, isFault, isReverse, recordOf } from '../../simulation/faults/records.ts';
import type { Intervention } from '../../simulation/sim/event.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { watchCommits } from './events/change-feed.ts';

/** The kinds of the faults that the world applies itself, and of those that are commands or configuration changes. */
export const hitKinds = [...countKeys, 'drain', 'container', 'registry'] as const;

/**
 * `crash` includes the random fault `restart`, which is a crash that is repaired at once. `shutdown` is the orderly
 * stop of a machine or an engine, `link` a slow or lossy link, `port` a closed port, `disk` a slow or wiped disk,
 * `container` a container that is killed, stopped or hung, and `registry` an outage of the registry.
 */
export type HitKind = (typeof hitKinds)[number];

export interface Hit {
  readonly kind: HitKind;
  readonly hosts: readonly string[];
  /** Only for a container: its task, if it has one. */
  readonly taskId?: string;
  /** Only for a shutdown that leaves the machine running. */
  readonly isEngineOnly?: true;
}

/** @param onHit called while an event is handled, before the fault takes effect */
export function watchHits(swarm: Swarm, onHit: (hit: Hit) => void): void {
  let last: Fault | undefined;
  const inspect = (fault: Intervention<SwarmTypes>): void => {
    const previous = last;
    last = undefined;
    if (fault.kind === 'configure' && fault.config.role === 'registry') {
      if (fault.config.state.down && !swarm.isRegistryDown)
        onHit({ kind: 'registry', hosts: [registryHost] });
    }
    if (!isFault(fault) || isReverse(fault, previous)) return;
    const { count } = recordOf(fault);
    const hosts = count?.hits(fault, swarm.world);
    if (count === undefined || hosts === undefined) return;
    last = fault;
    onHit({ kind: count.as, hosts, ...('exited' in fault && fault.exited && { isEngineOnly: true }) });
  };
  swarm.watch({
    event: (event) => {
      if (event.kind === 'fault') inspect(event.body);
      if (event.kind !== 'command') return;
      const { body, to } = event;
      if (
        body.kind === 'node.kill' ||
        body.kind === 'node.signal' ||
        body.kind === 'node.stop' ||
        body.kind === 'node.hang'
      )
        onHit({ kind: 'container', hosts: [to], taskId: body.taskId });
    },
  });
  watchCommits(swarm.world, ({ events }) => {
    for (const event of events) {
      if (event.kind !== 'node' || event.action !== 'update') continue;
      const { before, after } = event;
      if (after.spec.availability === 'drain' && before.spec.availability !== 'drain')
        onHit({ kind: 'drain', hosts: [after.description?.hostname ?? ''] });
    }
  });
}
