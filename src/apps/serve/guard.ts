// Rejects requests from web pages in a local browser. A page cannot forge the Host and Origin headers: even
// if its name resolves to this machine (DNS rebinding), it still sends that name.

import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/** Connections that no browser can have made. The client of a Unix socket makes up its Host header. */
export const trustedConnections = new WeakSet<Socket>();

/** Returns the reason to reject a request, or undefined if it is allowed. */
export function rejectionOf({ socket, headers }: IncomingMessage): string | undefined {
  return trustedConnections.has(socket) ? undefined : rejectionReason(headers.host, headers.origin);
}

/** Returns the reason to reject a request with these headers, or undefined if it is allowed. */
export function rejectionReason(host: string | undefined, origin: string | undefined): string | undefined {
  if (host === undefined || !isAllowedHost(host)) {
    return `the Host header ${JSON.stringify(host ?? '')} is refused: use localhost or an IP address`;
  }
  if (origin !== undefined && !isSameOrigin(origin, host)) {
    return `requests from the origin ${JSON.stringify(origin)} are refused`;
  }
  return undefined;
}

function isAllowedHost(host: string): boolean {
  return /^(?:localhost|\d{1,3}(?:\.\d{1,3}){3}|\[[0-9a-f:.]+\])(?::\d{1,5})?$/i.test(host);
}

function isSameOrigin(origin: string, host: string): boolean {
  return origin === `http://${host}`;
}
