// Which inputs of a world change it, as against those that only ask.

import type { SwarmTypes } from '../../cluster/types.ts';

/** A command at a machine that does more than ask. */
export function isDeed(body: SwarmTypes['body']): boolean {
  switch (body.kind) {
    case 'node.call':
      return body.call.method !== 'get' && body.call.method !== 'list';
    case 'node.logs':
    case 'node.close-logs':
    case 'node.look-up':
    case 'requests.start':
    case 'requests.stop':
      return false;
    default:
      return true;
  }
}
