// The engine's `/distribution` route: looks up an image's digest and platforms in the registry, as the docker
// client does before it creates a service. The engine queries over the network and caches nothing.

import { second } from '../../model/duration.ts';
import type { LookedUpMessage } from '../../model/messages.ts';
import { answerError, type NodeContext, nextCallId } from '../membership/identity.ts';
import type { NodeCommand, NodeConfig, NodeMemory } from '../types.ts';

/** The timeout for the registry's reply. */
const lookUpTimeout = 15 * second;

export function lookUpImage(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { command, image, auth }: Extract<NodeCommand, { readonly kind: 'node.look-up' }>,
): void {
  const id = nextCallId(memory);
  memory.lookUps.set(id, {
    command,
    timer: context.later(lookUpTimeout, { kind: 'node.look-up-limit', call: id }),
  });
  context.send(config.registry, { kind: 'registry.look-up', id, image, auth });
}

export function imageLookedUp(context: NodeContext, memory: NodeMemory, message: LookedUpMessage): void {
  const waiting = memory.lookUps.get(message.id);
  if (waiting === undefined) return;
  memory.lookUps.delete(message.id);
  context.cancel(waiting.timer);
  const { error, digest, platforms } = message;
  if (error !== undefined) answerError(context, waiting.command, { code: 'Unknown', message: error });
  else context.note({ kind: 'answer', command: waiting.command, image: { digest, platforms } });
}

export function lookUpTimedOut(context: NodeContext, memory: NodeMemory, call: number): void {
  const waiting = memory.lookUps.get(call);
  if (waiting === undefined) return;
  memory.lookUps.delete(call);
  answerError(context, waiting.command, { code: 'DeadlineExceeded', message: 'context deadline exceeded' });
}
