// The links that the page draws as cut or slow.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import type { LinkViewModel } from '../protocol.ts';

/** The latency from which a link is drawn as slow, in microseconds. */
const slowLink = 20 * millisecond;
/** With more machines than this, there are too many links to draw. */
const mostWired = 60;

export function linksOf({ machines, world }: Swarm): readonly LinkViewModel[] {
  if (machines.length > mostWired) return [];
  return machines.flatMap(({ name: from }) =>
    machines.flatMap(({ name: to }): readonly LinkViewModel[] => {
      if (from === to) return [];
      if (world.isCut(from, to)) return [{ from, to, state: 'cut' }];
      return world.linkOf(from, to).latency >= slowLink ? [{ from, to, state: 'slow' }] : [];
    }),
  );
}
