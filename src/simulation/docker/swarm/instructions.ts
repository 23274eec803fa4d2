// Join and unlock instructions, printed by several `docker swarm` commands.

import type { Node, Swarm, UnlockKey } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { withErrorPrefix } from '../failure.ts';
import type { DockerHost } from '../process.ts';

/** Prints the join command for a role. Prints nothing if the node is not a manager. */
export function* printJoinCommand(
  client: ApiClient,
  host: DockerHost,
  nodeId: string,
  role: 'worker' | 'manager',
): Fiber<void> {
  const node = yield* fetchJson<Node>(client, `/nodes/${nodeId}`);
  const swarm = yield* fetchJson<Swarm>(client, '/swarm');
  const { ManagerStatus: status } = node;
  if (status === undefined) return;
  const token = role === 'worker' ? swarm.JoinTokens.Worker : swarm.JoinTokens.Manager;
  host.out(
    `To add a ${role} to this swarm, run the following command:\n\n    docker swarm join --token ${token} ${status.Addr ?? ''}\n\n`,
  );
}

/** @throws CommandFailure */
export function* fetchUnlockKey(client: ApiClient): Fiber<string> {
  const key = fetchJson<UnlockKey>(client, '/swarm/unlockkey');
  return (yield* withErrorPrefix('could not fetch unlock key', key)).UnlockKey;
}

/** Empty if the swarm has no unlock key. */
export function unlockText(key: string): string {
  if (key === '') return '';
  return `To unlock a swarm manager after it restarts, run the \`docker swarm unlock\`
command and provide the following key:

    ${key}

Remember to store this key in a password manager, since without it you
will not be able to restart the manager.
`;
}
