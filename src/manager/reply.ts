// How answers travel back: from host to host, along the route that the call took.

import type { ManagerReply } from '../model/calls.ts';
import type { ManagerContext } from './context.ts';

/** Sends `reply` back to the caller. `route` lists the hosts the call has passed, the caller's first. */
export function sendReply(context: ManagerContext, route: readonly string[], reply: ManagerReply): void {
  passReply(context, route.toReversed(), reply);
}

/** Passes a reply to the next host; `left` lists the hosts that are still to pass. */
export function passReply(context: ManagerContext, left: readonly string[], reply: ManagerReply): void {
  const next = left[0];
  if (next !== undefined) context.send(next, { kind: 'reply', route: left.slice(1), reply });
}
