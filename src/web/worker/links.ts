// The links that the page draws as cut or slow.

import type { Swarm } from '../../cluster/swarm.ts';
import { millisecond } from '../../model/duration.ts';
import type { LinkPicture } from '../protocol.ts';

/** A latency that people notice, microseconds. */
const slowLink = 20 * millisecond;
/** More machines than this have too many wires to be drawn one by one. */
const mostWired = 60;

export function linksOf({ machines, world }: Swarm): readonly LinkPicture[] {
  if (machines.length > mostWired) return [];
  return machines.flatMap(({ name: from }) =>
    machines.flatMap(({ name: to }): readonly LinkPicture[] => {
      if (from === to) return [];
      if (world.isCut(from, to)) return [{ from, to, state: 'cut' }];
      return world.latency(from, to) >= slowLink ? [{ from, to, state: 'slow' }] : [];
    }),
  );
}
