// Routing of replies: they travel back from host to host, along the route that the call took.

import type { ManagerReply } from '../model/calls.ts';
import type { ManagerContext } from './context.ts';

/** Sends `reply` back to the caller. `route` lists the hosts the call has passed, the caller's first. */
export function sendReply(context: ManagerContext, route: readonly string[], reply: ManagerReply): void {
  passReply(context, route.toReversed(), reply);
}

/** Passes a reply to the next host; `remaining` lists the hosts that it has still to pass. */
export function passReply(context: ManagerContext, remaining: readonly string[], reply: ManagerReply): void {
  const next = remaining[0];
  if (next !== undefined) context.send(next, { kind: 'reply', route: remaining.slice(1), reply });
}
