// Writes to clients without letting one that has stopped reading grow the heap.

import type { Writable } from 'node:stream';

/** The simulation does not wait for readers, so this much may be unread before a reader is cut off. */
export const maxUnreadBytes = 16 * 1024 * 1024;

export function writeOrCutOff(output: Writable, chunk: string | Uint8Array): void {
  if (output.writableLength > maxUnreadBytes) output.destroy();
  else output.write(chunk);
}
