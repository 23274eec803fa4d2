// Remembers the machines to which clients outside the swarm have lately sent requests, so that each gets a
// drawn client.

import { signal } from '@preact/signals';
import type { RequestLeg } from '../../../../lab/observe/view-model/view-model.ts';

/** How long a client stays after its last request, in virtual microseconds. */
const lingering = 4_000_000;
const lastSent = new Map<string, number>();

export const entryMachines = signal<readonly string[]>([]);

/** @param isBack whether virtual time has moved backwards */
export function noteClients(legs: readonly RequestLeg[], now: number, isBack: boolean): void {
  if (isBack) lastSent.clear();
  for (const { from, to, kind, sent } of legs)
    if (kind === 'request' && from.machine === '' && from.balancer === undefined && to.machine !== '')
      lastSent.set(to.machine, sent);
  for (const [machine, sent] of lastSent) if (sent > now || now - sent > lingering) lastSent.delete(machine);
  const names = [...lastSent.keys()];
  if (names.join() !== entryMachines.peek().join()) entryMachines.value = names;
}
