// Image pulls for a node's tasks. Every task pulls its image once, because its tag may have moved.

import { hasChange } from '../model/engine-versions.ts';
import { parseImage } from '../model/images/image.ts';
import type { PullMessage, PullReplyMessage, PullStartedMessage } from '../model/messages.ts';
import { assert } from '../sim/assert.ts';
import type { AgentContext } from './context.ts';
import { isImageId, noSuchImageError } from './local-images.ts';
import { beginPull, type PullContext, pullTimedOut, transferStarted } from './pull.ts';
import { type AgentState, type LocalTask, nextCallId } from './state.ts';

/**
 * Pulls the image of a task, unless the task names it by ID, or by a digest that the node has. Concurrent
 * pulls of the same image are shared. A failed pull is only logged: the task then uses the node's local image
 * (R-O132).
 * @returns whether the task can proceed
 */
export function ensureImage(context: AgentContext, state: AgentState, local: LocalTask): boolean {
  const { image, registryAuth: auth } = local.task.spec.container;
  if (local.pull === 'ended' || isPinned(context, image)) return true;
  if (local.pull !== undefined) return false;
  const shared = [...state.pulls.values()].find(
    ({ message }) => message.image === image && message.auth === auth,
  );
  local.pull = shared?.message.id ?? nextCallId(state);
  if (shared === undefined) {
    const { platform } = state.description;
    const message: PullMessage = { kind: 'registry.pull', id: local.pull, image, auth, platform };
    state.pulls.set(local.pull, beginPull(pullContext(context), message));
  }
  return false;
}

function isPinned(context: AgentContext, image: string): boolean {
  return (
    isImageId(image) || (parseImage(image).digest !== undefined && context.findImage(image) !== undefined)
  );
}

/**
 * Why a container cannot be created from an image; undefined if it can. A scripted pull error stands for a
 * problem with the machine, such as a full disk, so its text is reported here too.
 */
export function missingImageError(
  context: AgentContext,
  image: string,
  pullError?: string,
): string | undefined {
  if (context.findImage(image) !== undefined) return undefined;
  const { pull } = context.behaviour(image);
  return pull?.kind === 'error' ? pull.text : (pullError ?? noSuchImageError(image));
}

function pullContext(context: AgentContext): PullContext {
  return {
    send: (message) => context.pull(message),
    startTimeout: ({ id }, delay) => context.later(delay, { kind: 'agent.pull-limit', pull: id }),
    cancel: (timerId) => context.cancel(timerId),
  };
}

/**
 * Handles the registry's resolution of a reference to a digest. An image that the node has needs no transfer.
 * @returns whether the pull has ended
 */
export function pullStarted(
  context: AgentContext,
  state: AgentState,
  { id, digest, time }: PullStartedMessage,
): boolean {
  const pull = state.pulls.get(id);
  if (pull === undefined) return false;
  if (context.hasImage(digest)) return pullEnded(context, state, { id, digest });
  transferStarted(pullContext(context), pull, time);
  return false;
}

/**
 * Handles the end of a transfer.
 * @returns false if the pull is no longer pending
 */
export function pullEnded(
  context: AgentContext,
  state: AgentState,
  { id, error, digest, origin }: Pick<PullReplyMessage, 'id' | 'error' | 'digest' | 'origin'>,
): boolean {
  const pull = state.pulls.get(id);
  if (pull === undefined) return false;
  context.cancel(pull.timer);
  if (error === undefined) context.storeImage(pull.message.image, digest, origin);
  endPull(context, state, id, error);
  return true;
}

/**
 * Handles the timeout of a pull.
 * @returns whether the pull has ended
 */
export function handlePullTimeout(context: AgentContext, state: AgentState, id: number): boolean {
  const pull = state.pulls.get(id);
  assert(pull !== undefined, 'the timer of a pull ends with it');
  const reason = pullTimedOut(pullContext(context), pull);
  if (reason === undefined) return false;
  endPull(context, state, id, reason);
  return true;
}

function endPull(context: AgentContext, state: AgentState, id: number, reason: string | undefined): void {
  const image = state.pulls.get(id)?.message.image;
  if (image !== undefined && reason !== undefined) context.note({ kind: 'image.not-pulled', image, reason });
  state.pulls.delete(id);
  for (const local of state.tasks.values()) {
    if (local.pull !== id) continue;
    local.pull = 'ended';
    if (reason !== undefined && hasChange(state.description.engineVersion, 'pullError'))
      local.pullError = reason;
  }
}
