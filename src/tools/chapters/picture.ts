// The state of a swarm at the end of a chapter: the playground's view model, and the nodes that constraints exclude.

import { committedState } from '../../lab/observe/raft/committed-state.ts';
import { ViewModelBuilder } from '../../lab/observe/view-model/build-view-model.ts';
import type { ViewModel } from '../../lab/observe/view-model/view-model.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';

export interface Picture extends ViewModel {
  /** By the ID of each service. */
  readonly placements: ReadonlyMap<
    string,
    { readonly constraints: readonly string[]; readonly excluded: ReadonlySet<string> }
  >;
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
  return { ...new ViewModelBuilder().take(swarm), placements: new Map(placements) };
}
