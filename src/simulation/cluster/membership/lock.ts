// Autolock (R-R153): a manager's disk is encrypted with the swarm's unlock key, so after a restart the node
// does nothing until a user enters the key. Encryption is not simulated: the key is stored next to the data,
// and only the wait for it is modelled.

import type { CallError } from '../../model/messages.ts';
import type { NodeMemory } from '../types.ts';
import { answerError, type NodeContext } from './identity.ts';

const lockFile = 'node/lock';

/** A locked node's error for every command that needs a manager (R-R208). */
export const lockedError: CallError = {
  code: 'Unavailable',
  message:
    'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.',
};

/**
 * Whether the node has stopped because a command restarted it without the key to its locked disk. Until the
 * engine restarts, it reports that it is not in a swarm and does not ask for the key.
 */
export function isStoppedLocked({ identity, joining, locked, lockKey }: NodeMemory): boolean {
  return identity === undefined && joining === undefined && locked === undefined && lockKey !== '';
}

/** The key that the disk is locked with; undefined when it is not locked. */
export function readLock(context: NodeContext): string | undefined {
  const [stored] = context.read(lockFile).records;
  return stored?.kind === 'node.lock' ? stored.key : undefined;
}

/** Locks the disk with the key in the cluster record. Call it after every manager event. */
export function syncLock(context: NodeContext, memory: NodeMemory): void {
  const cluster = memory.manager?.store.tables.cluster.values().next().value;
  if (cluster !== undefined) setLock(context, memory, cluster.unlockKey);
}

/** Removes the lock. Only managers are locked: a node with a worker certificate starts without a key. */
export function removeLock(context: NodeContext, memory: NodeMemory): void {
  setLock(context, memory, '');
}

/** Locks the disk with a key; an empty one removes the lock. */
function setLock(context: NodeContext, memory: NodeMemory, key: string): void {
  if (key === memory.lockKey) return;
  memory.lockKey = key;
  context.replace(lockFile, key === '' ? [] : [{ kind: 'node.lock', key }]);
  context.sync({ kind: 'node.saved' });
}

/** `docker swarm unlock`. Returns true if the key is correct and the node may resume (R-R215). */
export function tryUnlock(
  context: NodeContext,
  memory: NodeMemory,
  { command, key }: { readonly command: number; readonly key: string },
): boolean {
  if (memory.locked === undefined) {
    answerError(context, command, { code: 'AlreadyExists', message: 'swarm is not locked' });
    return false;
  }
  if (!/^SWMKEY-1-[A-Za-z0-9+/]{43}$/.test(key)) {
    answerError(context, command, { code: 'InvalidArgument', message: 'invalid key string' });
    return false;
  }
  if (key !== memory.locked) {
    const message = 'swarm could not be unlocked: invalid key provided';
    answerError(context, command, { code: 'Unauthenticated', message });
    return false;
  }
  memory.locked = undefined;
  return true;
}
