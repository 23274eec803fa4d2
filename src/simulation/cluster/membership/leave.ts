// `docker swarm leave` (R-R136 to R-R139, R-R210). The swarm is not notified: the node's record stays, and a
// manager that leaves with `--force` still counts towards the others' quorum.

import { type AgentContext, type AgentState, stopAgent } from '../../agent/agent.ts';
import { callManager } from '../../manager/manager.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { ControlReply } from '../../model/calls.ts';
import { millisecond, second } from '../../model/duration.ts';
import { callFrom } from '../../model/messages.ts';
import { handleContainer } from '../daemon/containers.ts';
import { breakStaleStreams } from '../logs.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';
import {
  answerError,
  daemonContext,
  deleteSwarmState,
  type NodeContext,
  nextCallId,
  stopManager,
  withAgent,
} from './identity.ts';

/** How long the engine takes to stop its swarm components and remove its tasks' containers. */
const removalTime = 200 * millisecond;
/** The timeout for listing the managers. After it, the error message omits the counts. */
const listTimeout = 5 * second;

const notInSwarm = 'This node is not part of a swarm';
const locked =
  'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.';
const managerWarning = 'You are attempting to leave the swarm on a node that is participating as a manager. ';
const consensusWarning = 'Doing so may lose the consensus of your cluster. ';
const restoreAdvice =
  'The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.';
const lastManagerWarning =
  'Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message. ';

export function leaveSwarm(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { command, force }: { readonly command: number; readonly force: boolean },
): void {
  const { identity, joining, manager } = memory;
  const refuse = (message: string) => answerError(context, command, { code: 'Unavailable', message });
  if (identity === undefined && joining === undefined && memory.locked === undefined) refuse(notInSwarm);
  else if (force) stopNode(context, config, memory, command);
  else if (memory.locked !== undefined) refuse(locked);
  else if (manager !== undefined) countManagers(context, manager, memory, command);
  else if (joining?.certificate?.role === 'manager')
    refuse(managerWarning + consensusWarning + restoreAdvice);
  else stopNode(context, config, memory, command);
}

/** Lists the swarm's managers, because the error message contains their counts. */
function countManagers(
  context: NodeContext,
  manager: ManagerState,
  memory: NodeMemory,
  command: number,
): void {
  const id = nextCallId(memory);
  const limit = context.later(listTimeout, { kind: 'node.call-limit', call: id });
  memory.calls.set(id, { purpose: 'leave', command, limit });
  const call = { method: 'list', kind: 'node', id } as const;
  callManager(context, manager, callFrom(context.host, call));
}

/** Rejects the leave, with the manager counts if the swarm has replied (R-R210). */
export function refuseLeave(context: NodeContext, command: number, reply: ControlReply | undefined): void {
  let reason = '';
  if (reply?.method === 'control.done' && reply.result.kind === 'records') {
    const { managers } = reply.result;
    const reachable = managers.filter(([, view]) => view.reachable).length;
    const unreachable = managers.length - reachable;
    if (reachable === 1 && unreachable === 0) {
      answerError(context, command, { code: 'Unavailable', message: managerWarning + lastManagerWarning });
      return;
    }
    // R-R138.
    if (reachable - 2 <= unreachable) {
      reason = `Removing this node leaves ${reachable - 1} managers out of ${managers.length}. Without a Raft quorum your swarm will be inaccessible. `;
    }
  }
  answerError(context, command, { code: 'Unavailable', message: managerWarning + reason + restoreAdvice });
}

/** Stops the node without notifying the swarm: a manager that leaves with `--force` still counts (R-R137). */
function stopNode(context: NodeContext, config: NodeConfig, memory: NodeMemory, command: number): void {
  stopManager(context, memory);
  breakStaleStreams(context, memory);
  memory.leaving = { command };
  withAgent(context, config, memory, (agentContext, agent) => stopAgent(agentContext, agent));
  context.later(removalTime, { kind: 'node.leave-limit', command });
}

/** Completes a leave by deleting the machine's swarm state. */
export function finishLeaving(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  command: number,
): void {
  if (memory.leaving?.command !== command) return;
  deleteSwarmState(context, memory);
  disconnectFromSwarm(daemonContext(context, config, memory), memory.daemon);
  context.note({ kind: 'answer', command, done: 'left' });
}

/** Disconnects the running containers from the swarm's networks (moby: daemon/network.go, clearAttachableNetworks). */
function disconnectFromSwarm(context: AgentContext, daemon: AgentState): void {
  for (const { key: taskId, phase, networks } of [...daemon.containers.values()]) {
    for (const { scope, networkId } of phase === 'running' ? networks : []) {
      if (scope === 'swarm')
        handleContainer(context, daemon, { kind: 'node.disconnect-container', taskId, networkId });
    }
  }
}
