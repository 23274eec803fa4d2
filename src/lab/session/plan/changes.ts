// Distinguishes commands that change a world from read-only ones.

import type { SwarmTypes } from '../../../simulation/cluster/types.ts';

/** Whether a command sent to a machine can change state. */
export function isMutation(body: SwarmTypes['body']): boolean {
  switch (body.kind) {
    case 'node.call':
      return body.call.method !== 'get' && body.call.method !== 'list';
    case 'node.logs':
    case 'node.close-logs':
    case 'node.look-up':
    case 'requests.start':
    case 'requests.stop':
    case 'requests.alarm':
      return false;
    default:
      return true;
  }
}

/** Whether a command line changes the credentials of the docker client, which are outside the world. */
export function isLogin(line: string): boolean {
  return /^docker log(?:in|out)\b/.test(line);
}
