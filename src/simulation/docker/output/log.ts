// The client's own log messages.

import { formatInstant } from '../../engine/encoding/time.ts';
import { quote } from '../../model/encoding/quote.ts';
import type { DockerHost } from '../process.ts';

/** Writes a message to stderr in the format of logrus. */
export function logMessage(host: DockerHost, level: 'warning' | 'error', message: string): void {
  const time = formatInstant(host.now()).replace(/\.\d+/, '');
  const plain = /^[A-Za-z0-9._/@^+-]+$/.test(message);
  host.err(`time=${quote(time)} level=${level} msg=${plain ? message : quote(message)}\n`);
}
