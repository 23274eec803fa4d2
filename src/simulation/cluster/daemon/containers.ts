// Manual container commands on a node: `docker create`, `start`, `pause`, `kill`, `stop`, `restart` and `rm`,
// and a simulated hang.

import { type AgentState, withContainer } from '../../agent/agent.ts';
import { copyFiles } from '../../agent/archive.ts';
import { applyAttachReply, connectNetworks, findRequester, release } from '../../agent/attachments.ts';
import { writeInput } from '../../agent/commands/run.ts';
import { startExec } from '../../agent/commands/start.ts';
import { type Container, isUp } from '../../agent/container.ts';
import type { AgentContext } from '../../agent/context.ts';
import {
  cancelRestarts,
  dropContainer,
  pause,
  scheduleRestart,
  startManually,
  unpause,
} from '../../agent/lifecycle.ts';
import { claimMemory } from '../../agent/memory.ts';
import { ensureVolumes, missingSourceError } from '../../agent/mounts.ts';
import {
  hangContainer,
  interruptProbes,
  killContainer,
  signalContainer,
  stopManually,
  wakeCommands,
} from '../../agent/program.ts';
import { createStandalone } from '../../agent/standalone.ts';
import { updateCpuMeter } from '../../agent/usage.ts';
import { wakeAll } from '../../container/system.ts';
import type { ControlReply } from '../../model/calls.ts';
import { killSignal } from '../../model/signal.ts';
import type { Mount } from '../../model/spec.ts';
import { unreachable } from '../../sim/assert.ts';
import { answerError, daemonContext, type NodeContext } from '../membership/identity.ts';
import type { ContainerCommand, NodeCommand, NodeConfig, NodeMemory } from '../types.ts';
import { ensureDirectory } from './volumes.ts';

export function handleCreateContainer(
  context: NodeContext,
  nodeConfig: NodeConfig,
  memory: NodeMemory,
  { command, config }: Extract<NodeCommand, { readonly kind: 'node.create-container' }>,
): void {
  if (rejectTakenName(context, memory, command, config.name)) return;
  const agentContext = daemonContext(context, nodeConfig, memory);
  const message =
    missingSourceError(
      agentContext,
      config.mounts.filter((mount) => !isCreatedOnUse(mount)),
    ) ?? ensureVolumes(agentContext, config.mounts);
  if (message !== undefined) {
    answerError(context, command, { code: 'InvalidArgument', message });
    return;
  }
  for (const { source } of config.mounts.filter(isCreatedOnUse)) ensureDirectory(context, memory, source);
  const created = createStandalone(agentContext, memory.daemon, config);
  if (typeof created === 'string')
    answerError(context, command, { code: 'InvalidArgument', message: created });
  else context.note({ kind: 'answer', command, created: created.id });
}

/** @returns whether a container has the name, in which case the command has been answered */
function rejectTakenName(
  context: NodeContext,
  { daemon }: NodeMemory,
  command: number,
  name: string | undefined,
): boolean {
  const other = [...daemon.containers.values()].find((each) => each.config.name === name);
  if (other === undefined) return false;
  const message = `Conflict. The container name "/${name}" is already in use by container "${other.id}". You have to remove (or rename) that container to be able to reuse that name.`;
  answerError(context, command, { code: 'AlreadyExists', message });
  return true;
}

/** Handles the commands for a container that have an answer. */
export function answerForContainer(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  body: Extract<NodeCommand, { readonly kind: 'node.change-container' | 'node.copy' }>,
): void {
  const { command, taskId } = body;
  const { daemon } = memory;
  if (!daemon.containers.has(taskId)) {
    answerError(context, command, { code: 'NotFound', message: `No such container: ${taskId}` });
    return;
  }
  if (body.kind === 'node.change-container' && rejectTakenName(context, memory, command, body.change.name))
    return;
  const agentContext = daemonContext(context, config, memory);
  withContainer(agentContext, daemon, taskId, (container) => {
    updateCpuMeter(agentContext, daemon, container);
    if (body.kind === 'node.copy') {
      context.note({ kind: 'answer', command, ...copyFiles(agentContext, container, body.request) });
      // A process may be waiting for the file.
      if (
        body.request.kind === 'extract' &&
        container.phase === 'running' &&
        container.commands !== undefined
      ) {
        wakeAll(container.commands.table);
        wakeCommands(agentContext, container);
      }
      return;
    }
    container.config = { ...container.config, ...body.change };
    claimMemory(agentContext, daemon, container);
    context.note({ kind: 'answer', command, done: 'changed' });
  });
}

/** `--volume /host:/path` creates its source; `--mount` does not. */
function isCreatedOnUse({ type, bind }: Mount): boolean {
  return type === 'bind' && bind?.createMountpoint === true;
}

/** Passes the managers' reply to the container that asked for an attachment. Returns false if none did. */
export function attachmentAnswered(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  reply: ControlReply,
): boolean {
  const requester = findRequester(memory.daemon, reply.id);
  if (requester === undefined) return false;
  const agentContext = daemonContext(context, config, memory);
  withContainer(agentContext, memory.daemon, requester.key, (container) =>
    applyAttachReply(container, reply),
  );
  return true;
}

/** Applies a command to a container. */
export function handleContainer(context: AgentContext, daemon: AgentState, command: ContainerCommand): void {
  withContainer(context, daemon, command.taskId, (container) => {
    switch (command.kind) {
      case 'node.start-container':
        startManually(context, daemon, container);
        return;
      case 'node.pause-container':
        updateCpuMeter(context, daemon, container);
        if (command.paused) {
          pause(container);
          interruptProbes(context, container);
        } else unpause(context, container);
        return;
      case 'node.connect-container':
        container.networks = [...container.networks, command.network];
        if (isUp(container)) connectNetworks(context, daemon, container);
        return;
      case 'node.disconnect-container': {
        const network = container.networks.findLast(({ networkId }) => networkId === command.networkId);
        if (network !== undefined) release(context, daemon, network);
        container.networks = container.networks.filter((each) => each !== network);
        return;
      }
      case 'node.kill':
        cancelRestarts(context, container);
        killContainer(context, container);
        return;
      case 'node.signal':
        if (isStopRequest(container, command.signal)) cancelRestarts(context, container);
        signalContainer(context, container, command.signal);
        return;
      case 'node.stop':
        cancelRestarts(context, container);
        container.restartRequested = command.restart === true;
        if (isUp(container)) stopManually(context, container, command.signal, command.grace);
        else if (command.restart) scheduleRestart(context, container);
        return;
      case 'node.remove-container':
        dropContainer(context, daemon, container, command.volumes === true);
        return;
      case 'node.exec':
        startExec(context, container, command.exec);
        if (container.commands !== undefined) wakeCommands(context, container);
        return;
      case 'node.input':
        writeInput(context, daemon, container, command.session, command.input);
        return;
      case 'node.hang':
        hangContainer(context, container);
        return;
      default:
        unreachable(command);
    }
  });
}

/** If a container names its stop signal, only that and SIGKILL stop it; otherwise any does (moby: daemon/kill.go). */
function isStopRequest({ config, stopSignal }: Container, signal: number): boolean {
  return config.stopSignal === '' || signal === stopSignal || signal === killSignal;
}
