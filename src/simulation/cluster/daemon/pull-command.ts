// `docker pull` at a node. The images that tasks need are pulled by the node's agent.

import { imageIdOf } from '../../agent/local-images.ts';
import { beginPull, type Pull, type PullContext, pullTimedOut, transferStarted } from '../../agent/pull.ts';
import type { PullMessage, PullReplyMessage, PullStartedMessage } from '../../model/messages.ts';
import { answerError, type NodeContext, nextCallId } from '../membership/identity.ts';
import type { NodeCommand, NodeConfig, NodeMemory } from '../types.ts';
import { storeImage } from './images.ts';

/** A pull with the command that waits for it. Plain data. */
export interface OpenPull extends Pull {
  readonly command: number;
}

function pullContext(context: NodeContext, { registry }: NodeConfig): PullContext {
  return {
    send: (message) => context.send(registry, message),
    startTimeout: ({ id }, delay) => context.later(delay, { kind: 'node.pull-limit', pull: id }),
    cancel: (timerId) => context.cancel(timerId),
  };
}

export function pullImage(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  {
    command,
    image,
    auth,
    platform = config.description.platform,
  }: Extract<NodeCommand, { readonly kind: 'node.pull' }>,
): void {
  const id = nextCallId(memory);
  const message: PullMessage = { kind: 'registry.pull', id, image, auth, platform };
  memory.pulls.set(id, { command, ...beginPull(pullContext(context, config), message) });
}

/**
 * Handles the start of a transfer. An image that the machine has needs none.
 * @returns false if no command waits for it
 */
export function commandTransferStarted(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { id, digest, time }: PullStartedMessage,
): boolean {
  const pull = memory.pulls.get(id);
  if (pull === undefined) return false;
  if (memory.images.has(imageIdOf(digest))) return commandTransferEnded(context, memory, { id, digest });
  transferStarted(pullContext(context, config), pull, time);
  return true;
}

/** @returns false when no command waits for this transfer */
export function commandTransferEnded(
  context: NodeContext,
  memory: NodeMemory,
  { id, error, digest, origin }: Pick<PullReplyMessage, 'id' | 'error' | 'digest' | 'origin'>,
): boolean {
  const pull = memory.pulls.get(id);
  if (pull === undefined) return false;
  context.cancel(pull.timer);
  memory.pulls.delete(id);
  const { command, message } = pull;
  if (error !== undefined) {
    answerError(context, command, { code: 'Unknown', message: error });
    return true;
  }
  storeImage(context, memory, message.image, digest, origin);
  context.note({ kind: 'answer', command, image: { digest, platforms: [] } });
  return true;
}

export function commandPullTimedOut(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  id: number,
): void {
  const pull = memory.pulls.get(id);
  if (pull === undefined) return;
  const message = pullTimedOut(pullContext(context, config), pull);
  if (message === undefined) return;
  memory.pulls.delete(id);
  answerError(context, pull.command, { code: 'Unknown', message });
}
