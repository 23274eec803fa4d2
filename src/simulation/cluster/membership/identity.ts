// A node's swarm membership: its identity on disk, the life cycle of its agent, and its call IDs.

import { type AgentRecord, type AgentState, bootAgent, startAgent } from '../../agent/agent.ts';
import { type KeptContainer, standalonePrefix } from '../../agent/container.ts';
import { restoreStandalone } from '../../agent/standalone.ts';
import { createAgentState } from '../../agent/state.ts';
import { closeManager } from '../../manager/manager.ts';
import type { ManagerOptions } from '../../manager/state.ts';
import { managerFiles } from '../../manager/storage.ts';
import type { CallError, ManagerPeer } from '../../model/messages.ts';
import { isLoopback } from '../../model/networking/ip.ts';
import type { Context } from '../../sim/context.ts';
import type { DiskFile } from '../../sim/disk.ts';
import { type Disk, readFile } from '../../sim/disk.ts';
import { agentPrefix, HostAgentContext, type NodeListener } from '../agent-context.ts';
import type { Identity, NodeConfig, NodeMemory, SwarmTypes } from '../types.ts';

export type NodeContext = Context<SwarmTypes>;

export const identityFile = 'node/identity';

/** The node's identity in a swarm, from its disk; undefined when it is in none. */
export function readIdentity(context: NodeContext): Identity | undefined {
  return identityIn(context.read(identityFile));
}

/** The IP address that was given as the node's advertise address, unless only the machine itself can reach it. */
export function advertisedBy(disk: Disk<SwarmTypes['record']>): string | undefined {
  const [ip] = identityIn(readFile(disk, identityFile))?.advertised?.split(':') ?? [];
  return ip === undefined || isLoopback(ip) ? undefined : ip;
}

export function identityIn({ records: [stored] }: DiskFile<SwarmTypes['record']>): Identity | undefined {
  return stored?.kind === 'node.identity' ? stored.identity : undefined;
}

/** The swarm whose certificate a running node uses. A joining manager has one before it has an identity. */
export function swarmIdOf({ identity, joining }: NodeMemory): string | undefined {
  return (identity ?? joining?.certificate)?.swarmId;
}

/** The swarm whose certificate is on a disk. */
export function storedSwarmId(disk: Disk<SwarmTypes['record']>): string | undefined {
  return identityIn(readFile(disk, identityFile))?.swarmId;
}

function isAgentRecord(record: SwarmTypes['record']): record is AgentRecord {
  return ['task', 'log', 'layer', 'exit', 'managers', 'container'].includes(record.kind);
}

/**
 * Restarts the agent from its database.
 * @param kept the containers that survived a replacement of the node's program
 */
export function resumeAgent(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  identity: Identity,
  kept: readonly KeptContainer[],
): void {
  const saved = readRecords(context, agentPrefix, agentPrefix.length);
  runAgent(new HostAgentContext(context, config, memory, identity), memory, saved, kept);
}

function runAgent(
  context: HostAgentContext,
  memory: NodeMemory,
  saved: ReadonlyMap<string, AgentRecord>,
  kept: readonly KeptContainer[],
): void {
  memory.agentLife = nextLife(memory);
  memory.daemon = bootAgent(context, saved, kept, memory.daemon);
  memory.agent = memory.daemon;
  startAgent(context, memory.agent);
}

/** Loads the standalone containers when the daemon starts, whether or not the node is in a swarm. */
export function resumeDaemon(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  kept: readonly KeptContainer[],
): void {
  const saved = readRecords(context, standalonePrefix, 0);
  restoreStandalone(daemonContext(context, config, memory), memory.daemon, saved, kept);
}

/** The records in the files under `prefix`, keyed by the file's name from index `keyStart` on. */
function readRecords(context: NodeContext, prefix: string, keyStart: number): Map<string, AgentRecord> {
  const saved = new Map<string, AgentRecord>();
  for (const file of context.files()) {
    if (!file.startsWith(prefix)) continue;
    const record = context.read(file).records.find(isAgentRecord);
    if (record !== undefined) saved.set(file.slice(keyStart), record);
  }
  return saved;
}

/** Sets the node's identity in memory and on its disk. */
export function setIdentity(context: NodeContext, memory: NodeMemory, identity: Identity): void {
  memory.identity = identity;
  context.replace(identityFile, [{ kind: 'node.identity', identity }]);
  context.sync({ kind: 'node.saved' });
}

/** Deletes all swarm state from memory and disk, because the node has left its swarm. */
export function deleteSwarmState(context: NodeContext, memory: NodeMemory): void {
  const agentFiles = context.files().filter((file) => file.startsWith(agentPrefix));
  for (const task of memory.agent?.tasks.keys() ?? []) agentFiles.push(`${agentPrefix}task/${task}`);
  for (const { taskId } of memory.daemon.containers.values()) {
    if (taskId !== '') agentFiles.push(`${agentPrefix}log/${taskId}`);
  }
  for (const file of new Set([
    identityFile,
    'node/lock',
    `${agentPrefix}managers`,
    ...managerFiles,
    ...agentFiles,
  ]))
    context.replace(file, []);
  context.sync({ kind: 'node.saved' });
  stopSwarmComponents(context, memory);
  memory.joinedThrough = undefined;
  memory.leaving = undefined;
  memory.locked = undefined;
  memory.lockKey = '';
}

/** Stops the node's manager, if it has one. The disk is unchanged. */
export function stopManager(context: NodeContext, memory: NodeMemory): void {
  if (memory.manager !== undefined) closeManager(context, memory.manager);
  memory.manager = undefined;
}

/** Drops the node's in-memory swarm state, which stops its manager and agent. The disk is unchanged. */
export function stopSwarmComponents(context: NodeContext, memory: NodeMemory): void {
  memory.identity = undefined;
  memory.expiredAt = undefined;
  stopManager(context, memory);
  memory.agent = undefined;
  memory.daemon = createAgentState(memory.daemon.description, memory.daemon);
  if (memory.joining !== undefined) context.cancel(memory.joining.timer);
  memory.joining = undefined;
  if (memory.failure?.timer !== undefined) context.cancel(memory.failure.timer);
  memory.failure = undefined;
  memory.awaitsFirstManager = undefined;
  if (memory.renewal !== undefined) context.cancel(memory.renewal.timer);
  memory.renewal = undefined;
}

/** Makes the node part of a swarm: its identity is written to the disk and its agent starts. */
export function enterSwarm(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  identity: Identity,
  managers: readonly Pick<ManagerPeer, 'host' | 'addr'>[],
): void {
  setIdentity(context, memory, identity);
  const agentContext = new HostAgentContext(context, config, memory, identity);
  const peers = managers.map((peer) => ({ ...peer, nodeId: '', weight: 1 }));
  const record: AgentRecord = { kind: 'managers', managers: peers };
  agentContext.save('managers', record);
  runAgent(agentContext, memory, new Map([['managers', record]]), []);
}

/** The context for `memory.daemon`, whether or not the node is in a swarm. */
export function daemonContext(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
): HostAgentContext {
  return new HostAgentContext(context, config, memory, memory.identity);
}

/**
 * Calls `action` with the node's agent, if there is one.
 * @param onNode required if `action` passes a dispatcher reply to the agent
 */
export function withAgent(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  action: (agentContext: HostAgentContext, agent: AgentState) => void,
  onNode?: NodeListener,
): void {
  const { agent, identity } = memory;
  if (agent === undefined || identity === undefined) return;
  action(new HostAgentContext(context, config, memory, identity, onNode), agent);
}

export const alreadyInSwarm: CallError = {
  code: 'Unavailable',
  message:
    'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.',
};

export function answerError(context: NodeContext, command: number, error: CallError): void {
  context.note({ kind: 'answer', command, error });
}

/** The options for the next manager of this node. */
export function managerOptions(config: NodeConfig, memory: NodeMemory): ManagerOptions {
  return { ...config.raft, life: nextLife(memory) };
}

function nextLife(memory: NodeMemory): number {
  memory.lives += 1;
  return memory.lives;
}

/** Allocates an ID for a call of this node. */
export function nextCallId(memory: NodeMemory): number {
  memory.lastCall += 1;
  return memory.lastCall;
}
