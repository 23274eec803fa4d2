// Draws the subject of a lesson's step (subject-state.ts) for a terminal. Only requests and networks can be drawn.

import { networkLabels as en } from '../../lab/observe/catalogue/en/network.ts';
import { networkLabels as zh } from '../../lab/observe/catalogue/zh/network.ts';
import { networkMap } from '../../lab/observe/view-model/network/network-map.ts';
import { RequestTraces } from '../../lab/observe/view-model/network/request-traces.ts';
import { requestsSince } from '../../lab/observe/view-model/network/summary.ts';
import { overlayRows, requestRows } from '../../lab/observe/view-model/network/text-picture.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { LessonPlayer } from './player.ts';

/** Returns the rows of the picture. Requests are recorded only from the first `RequestTraces.of` for this swarm. */
export function pictureRows({ section, state, lesson }: LessonPlayer, swarm: Swarm): readonly string[] {
  const [subject] = section.subjects;
  const labels = { en, zh }[lesson.language];
  if (subject?.kind === 'request' || subject?.kind === 'packet') {
    const requests = requestsSince(RequestTraces.of(swarm).between(0, swarm.world.now), state.startedAt);
    return requestRows(requests, subject.kind === 'packet', labels);
  }
  if (subject?.kind !== 'network') return [];
  const map = networkMap(swarm);
  const overlay = map.overlays.find(({ name }) => name === subject.name);
  return overlay === undefined ? [] : overlayRows(map, overlay, labels);
}
