// The simplifications that show in a change of the swarm's state (docs/fidelity.md).

import { isKilled } from '../../../simulation/cluster/daemon/shutdown.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { hasChange } from '../../../simulation/model/engine-versions.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import type { Cluster, Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';
import { areLinked } from '../blockers.ts';
import { shouldRun } from '../converged.ts';

export function simplificationsOfChange(swarm: Swarm, event: StoreEvent): readonly Simplification[] {
  if (event.action === 'remove') return [];
  if (event.kind === 'cluster')
    return certificates(swarm, event.action === 'update' ? event.before : undefined, event.after);
  return event.kind === 'service' && event.action === 'update' ? placementPanic(swarm, event.after) : [];
}

/** Whether a node cannot renew its certificate, which the managers may not have noticed yet. */
function isAway(swarm: Swarm, { status, description }: Node): boolean {
  const { world, machines } = swarm;
  const host = description?.hostname ?? '';
  if (status.state === 'down' || !world.hostNames().includes(host)) return true;
  const memory = swarm.memoryOf(host);
  if (memory?.agent === undefined || isKilled(memory) || world.isPaused(host)) return true;
  const leaders = machines.filter(({ name }) => name !== host && swarm.memoryOf(name)?.manager?.leadership);
  return leaders.some(({ name }) => !areLinked(world, host, name));
}

function certificates(swarm: Swarm, before: Cluster | undefined, after: Cluster): readonly Simplification[] {
  const isRotated = before !== undefined && before.rootCaDigest !== after.rootCaDigest;
  const found: Simplification[] = [];
  if (
    isRotated &&
    swarm
      .state()
      ?.list('node')
      .some((node) => isAway(swarm, node))
  )
    found.push({
      id: 'root-rotation',
      what: 'a root rotation completes at once, but a real one waits for the nodes that are down',
      remedy: 'bring them back or remove them first',
    });
  if (after.spec.externalCas?.length)
    found.push({
      id: 'external-ca',
      what: 'the external CA is never contacted, so nodes join and renew their certificates without it',
    });
  return found;
}

/** SwarmKit's `nodeMatches` reads the missing block if it is all that sets a placed task apart. */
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
