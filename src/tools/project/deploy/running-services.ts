// Starts a simulated copy of an existing swarm, with its services.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { Session } from '../../../lab/session/session.ts';
import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import type { Settings } from '../load/settings.ts';
import { servicesOf } from '../services/services.ts';
import { imageLine } from './lines.ts';
import { type SettledSwarm, settle } from './settle.ts';

/**
 * The image profiles apply to containers that start later, not to the imported ones.
 * @param lines commands to run before the first trial
 */
export async function importSwarm(
  cluster: ClusterRequest,
  seed: string,
  settings: Settings,
  lines: readonly string[],
): Promise<SettledSwarm> {
  const session = new Session({ seed, cluster, fresh: false });
  const terminals = new Terminals({ session, print: () => {} });
  const services = () => servicesOf(session.swarm, settings);
  if (services().length === 0) throw new ScenarioFailure('no service runs in this swarm');
  for (const line of [
    ...new Set(services().map(({ image, profile }) => imageLine(image, profile))),
    ...lines,
  ])
    terminals.type(session.swarm.machines[0]?.name ?? '', line);
  return await settle(session, terminals, services);
}
