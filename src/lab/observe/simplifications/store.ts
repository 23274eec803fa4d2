// Finds the simplifications (known differences from real Docker) that a change of the managers' store triggers. Reports
// list them as caveats (docs/reference/caveats.md).

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { hasChange } from '../../../simulation/model/engine-versions.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import type { Cluster, Service, Task } from '../../../simulation/model/objects.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import { shouldRun } from '../converged.ts';

export function simplificationsOfChange(swarm: Swarm, event: StoreEvent): readonly Simplification[] {
  if (event.action === 'remove') return [];
  if (event.kind === 'cluster') return externalCa(event.after);
  return event.kind === 'service' && event.action === 'update' ? placementPanic(swarm, event.after) : [];
}

function externalCa({ spec }: Cluster): readonly Simplification[] {
  if (!spec.externalCas?.length) return [];
  return [
    {
      id: 'external-ca',
      what: 'the external CA is never contacted, so nodes join and renew their certificates without it',
    },
  ];
}

/**
 * Reports an update that would crash a real leader with an older engine, and does not crash the simulated one.
 * SwarmKit's `nodeMatches` dereferences a missing `Placement` if a placed task differs from the new spec only there.
 */
function placementPanic(swarm: Swarm, { id, spec }: Service): readonly Simplification[] {
  const leader = spec.task.placement.unsent && swarm.leader();
  const config = leader ? swarm.world.configOf(leader) : undefined;
  if (config?.role !== 'node' || hasChange(config.description.engineVersion, 'placementPanic')) return [];
  const differsOnlyInPlacement = (task: Task): boolean =>
    shouldRun(task) &&
    task.nodeId !== '' &&
    !task.spec.placement.unsent &&
    equalData(spec.task, { ...task.spec, placement: spec.task.placement });
  if (!swarm.state()?.tasksOfService(id).some(differsOnlyInPlacement)) return [];
  return [
    {
      id: 'placement-panic',
      subject: spec.name,
      what: `the update of ${spec.name} leaves out Placement, which makes a real leader before Docker 29.7 panic`,
      remedy: 'send an empty Placement',
    },
  ];
}
