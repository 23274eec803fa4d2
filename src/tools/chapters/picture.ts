// The state of a swarm at the end of a chapter: the playground's view model, and what only chapters draw.

import { committedState } from '../../lab/observe/raft/committed-state.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import { ViewModelBuilder } from '../../lab/observe/view-model/build-view-model.ts';
import type { Share, ViewModel } from '../../lab/observe/view-model/view-model.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';

export interface Picture extends ViewModel {
  /** By the ID of each service. */
  readonly placements: ReadonlyMap<
    string,
    { readonly constraints: readonly string[]; readonly excluded: ReadonlySet<string> }
  >;
  /** By machine. `memory` is what its running programs are stated to use, in bytes. */
  readonly hosts: ReadonlyMap<string, { readonly closedPorts: readonly string[]; readonly memory: Share }>;
}

export function pictureOf(swarm: Swarm): Picture {
  const state = committedState(swarm);
  // A machine that has joined again has several records, of which the newest counts.
  const nodes = new Map(
    state
      ?.list('node')
      .toSorted((a, b) => a.meta.createdAt - b.meta.createdAt)
      .map((node) => [node.description?.hostname ?? '', node]),
  );
  const placements = state?.list('service').map(({ id, spec }) => {
    const { constraints } = spec.task.placement;
    const excluded = [...nodes].flatMap(([name, node]) => (meetsConstraints(constraints, node) ? [] : name));
    return [id, { constraints, excluded: new Set(excluded) }] as const;
  });
  const hosts = swarm.machines.map(({ name }) => {
    const used = runningContainersOn(swarm.world, name).reduce(
      (sum, { container }) => sum + (container.behaviour.usage?.memoryBytes ?? 0),
      0,
    );
    const memory = [used, nodes.get(name)?.description?.resources.memoryBytes ?? used] as const;
    return [name, { closedPorts: [...swarm.world.hostOf(name).closed], memory }] as const;
  });
  return { ...new ViewModelBuilder().take(swarm), placements: new Map(placements), hosts: new Map(hosts) };
}
