// Replaces the world that the worker runs.

import { signal } from '@preact/signals';
import type { BeginOutcome, ToWorker, WorldSource } from '../../protocol.ts';
import { forReload, nextSerial } from './before-reload.ts';
import { forget } from './explanation.ts';
import { pace } from './preferences.ts';
import { replace } from './replace.ts';
import { tell } from './worker-link.ts';

/** The callbacks of the pending `begin` messages. The worker answers them in order. */
const waiting: ((outcome: BeginOutcome) => void)[] = [];

/** How many worlds the worker has opened. Each world numbers its branches from 0 again. */
export const openedWorlds = signal(0);

export function takeOutcome(outcome: BeginOutcome): void {
  if (outcome === 'opened') openedWorlds.value += 1;
  waiting.shift()?.(outcome);
}

export async function begin(message: Extract<ToWorker, { readonly kind: 'begin' }>): Promise<BeginOutcome> {
  const serial = nextSerial();
  const outcome = await new Promise<BeginOutcome>((resolve) => {
    waiting.push(resolve);
    tell(message);
  });
  if (outcome === 'opened') {
    const later = forReload.unsaved.filter((change) => change.serial > serial);
    forReload.unsaved = [{ message: { ...message, keepsWork: false }, branch: 0, at: 0, serial }, ...later];
  }
  return outcome;
}

/**
 * Opens a world, and asks first if the current world has work of the user's. If it has none, the worker opens the new
 * world as soon as it has read it, so that a line which is typed in the meantime is not lost.
 * @param speed the speed of the new world, unless it opens paused
 * @returns whether it was opened
 */
export function openWorld(world: WorldSource, speed = pace.value): Promise<boolean> {
  return replace(async () => {
    const outcome = await begin({ kind: 'begin', world, speed, keepsWork: true });
    if (outcome === 'failed') return undefined;
    if (outcome === 'opened') return { loss: undefined, apply: forget };
    return { loss: { what: 'swarm' }, apply: () => begin({ kind: 'begin', world, speed }).then(forget) };
  });
}
