// The services that run in a swarm already. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../base/failure.ts';
import type { ClusterRequest } from '../lab/cluster.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import { imageLine } from './deploy-lines.ts';
import type { ImageNature } from './images.ts';
import { membersOf } from './services.ts';
import { type Settled, settled } from './settle.ts';

/** Its containers are new: they learn what their images do at the next one. @param lines typed before anything is tried */
export async function takeSwarm(
  cluster: ClusterRequest,
  seed: string,
  natureOf: (image: string) => ImageNature,
  lines: readonly string[],
): Promise<Settled> {
  const session = new Session({ seed, cluster, fresh: false });
  const terminals = new Terminals({ session, print: () => {} });
  const members = () => membersOf(session.swarm, natureOf);
  if (members().length === 0) throw new ScenarioFailure('no service runs in this swarm');
  const images = new Map(members().map(({ image, nature }) => [image, nature] as const));
  for (const line of [...[...images].map(([image, nature]) => imageLine(image, nature)), ...lines])
    terminals.type(session.swarm.machines[0]?.name ?? '', line);
  return await settled(session, terminals, members);
}
