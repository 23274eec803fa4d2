// The port that a message for a manager was sent to. Nearly all go to 2377, and those carry no port.

import { defaultListenPort } from '../defaults.ts';

export interface Dialled {
  /** Default: 2377. */
  readonly port?: number;
}

const defaultSuffix = `:${defaultListenPort}`;

/** The port of `ip:port`. It is 2377 without an address. */
export function portOfAddress(address: string | undefined): number {
  // This runs for every Raft message, so the usual case builds no string.
  if (address === undefined || address.endsWith(defaultSuffix)) return defaultListenPort;
  const colon = address.lastIndexOf(':');
  return colon < 0 ? defaultListenPort : Number(address.slice(colon + 1));
}

/** The message as it is sent to `port`. */
export function dialling<Message extends Dialled>(message: Message, port = defaultListenPort): Message {
  return port === (message.port ?? defaultListenPort) ? message : { ...message, port };
}
