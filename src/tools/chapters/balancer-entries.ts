// Reports when the health checks of a load balancer change its view of a machine.

import { balancerViews } from '../../lab/observe/view-model/outside-view.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Entry } from './entries.ts';

export function watchBalancers(swarm: Swarm, onEntry: (entry: Entry) => void): void {
  const known = new Map<string, readonly { readonly isUp: boolean }[]>();
  swarm.watch({
    handled: ({ at, to }, state) => {
      if (state?.role !== 'load-balancer') return;
      const backends = balancerViews(swarm.world, [to])[0]?.backends ?? [];
      for (const [i, { machine, isUp }] of backends.entries()) {
        if (known.get(to)?.[i]?.isUp === !isUp)
          onEntry({ what: 'note', at, text: `${to} marks ${machine} as ${isUp ? 'up' : 'down'}.` });
      }
      known.set(to, backends);
    },
  });
}
