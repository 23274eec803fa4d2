// `docker swarm init`, including `--force-new-cluster`, and the errors of a node that is not a manager.

import { dropTasks, stopAgent } from '../../agent/agent.ts';
import { reconnect } from '../../agent/session.ts';
import { initManager, restartAsNewCluster } from '../../manager/manager.ts';
import { formatId } from '../../model/ids.ts';
import type { CallError } from '../../model/messages.ts';
import { breakStaleStreams } from '../logs.ts';
import type { Identity, NodeCommand, NodeConfig, NodeMemory } from '../types.ts';
import { advertisedAddress } from './address.ts';
import { hasFailedToStart, validityFrom } from './certificate.ts';
import {
  alreadyInSwarm,
  answerError,
  deleteSwarmState,
  enterSwarm,
  managerOptions,
  type NodeContext,
  setIdentity,
  stopSwarmComponents,
  withAgent,
} from './identity.ts';
import { listenError } from './listen.ts';
import { isStoppedLocked, lockedError } from './lock.ts';
import { awaitsRestart } from './restart.ts';

export const notInSwarm =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';
const notManager =
  "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.";
/** A node's error for a command that needs its manager process when there is none, for whatever reason. */
export const notManagerNode: CallError = { code: 'Unavailable', message: notManager };

const notReady =
  'This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.';

type InitCommand = Extract<NodeCommand, { readonly kind: 'node.init' }>;

/** `docker swarm init`, with or without `--force-new-cluster` (R-R112, R-R113). */
export function handleInit(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  command: InitCommand,
): void {
  const isInSwarm =
    memory.identity !== undefined || memory.joining !== undefined || memory.locked !== undefined;
  const message = isInSwarm && !command.forceNewCluster ? undefined : listenError(config, memory, command);
  if (message !== undefined) answerError(context, command.command, { code: 'Unknown', message });
  else if (isInSwarm && command.forceNewCluster) forceNewCluster(context, config, memory, command);
  else if (isInSwarm) answerError(context, command.command, alreadyInSwarm);
  else if (isStoppedLocked(memory)) {
    answerError(context, command.command, lockedError);
    // A failed init deletes all swarm state, including what was on disk before.
    if (!command.forceNewCluster) deleteSwarmState(context, memory);
  } else initSwarm(context, config, memory, command);
}

function initSwarm(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { command, seed, advertised, listen }: InitCommand,
): void {
  const nodeId = formatId((bound) => context.random('ids', bound));
  // The first certificate is issued before the swarm has its `--cert-expiry`.
  const validity = validityFrom(context.now());
  const identity: Identity = {
    // The ID of the first node is as unique as a new one, and takes no random number.
    swarmId: nodeId,
    nodeId,
    role: 'manager',
    validity,
    // Unlike a join, an init stores the address even if the user has given none.
    advertised: advertisedAddress(config, { advertised }),
    ...(listen !== undefined && { listen }),
  };
  const member = { nodeId, host: context.host, addr: advertisedAddress(config, identity) };
  const options = managerOptions(config, memory);
  memory.manager = initManager(context, member, seed === undefined ? options : { ...options, seed });
  memory.joinedThrough = undefined;
  enterSwarm(context, config, memory, identity, [{ host: context.host }]);
  context.note({ kind: 'answer', command, joined: identity });
}

/**
 * Restarts this manager as the only member, from its committed state (R-R113, R-R150). Its own tasks are
 * stopped first. It restarts without its unlock key, so with autolock the disk stays locked and the node
 * stays stopped. The node advertises the given address or else the machine's own, but Raft keeps the old one (R-R242).
 */
function forceNewCluster(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { command, advertised, listen }: InitCommand,
): void {
  const { manager, identity } = memory;
  if (manager === undefined || identity === undefined) {
    answerError(context, command, notManagerNode);
  } else if (memory.lockKey !== '') {
    withAgent(context, config, memory, (agentContext, agent) => stopAgent(agentContext, agent));
    stopSwarmComponents(context, memory);
    breakStaleStreams(context, memory);
    answerError(context, command, lockedError);
  } else {
    withAgent(context, config, memory, (agentContext, agent) => dropTasks(agentContext, agent));
    const addr = advertisedAddress(config, { advertised });
    const hasMoved = addr !== advertisedAddress(config, identity);
    if (hasMoved || listen !== identity.listen)
      setIdentity(context, memory, { ...identity, advertised: addr, listen });
    memory.joinedThrough = undefined;
    memory.manager = restartAsNewCluster(context, manager, addr, managerOptions(config, memory));
    // Only a new session brings the address into the node's record.
    if (hasMoved) withAgent(context, config, memory, reconnect);
    context.note({ kind: 'answer', command, joined: identity });
  }
}

/** Why this node cannot handle a command for managers (R-R208). */
export function notManagerError(memory: NodeMemory): CallError {
  if (memory.locked !== undefined) return lockedError;
  if (hasFailedToStart(memory) || awaitsRestart(memory)) return { code: 'Unavailable', message: notInSwarm };
  const { identity, joining } = memory;
  // A node that was just demoted has no manager any more, although its certificate may still have that role.
  if (joining?.certificate?.role === 'manager') return { code: 'Unavailable', message: notReady };
  if (identity !== undefined || joining !== undefined) return notManagerNode;
  return { code: 'Unavailable', message: notInSwarm };
}
