// Reader for newline-delimited response bodies.

import type { Fiber } from '../engine/fiber.ts';
import type { Response } from '../engine/http.ts';
import { readChunk } from './client.ts';

/** Calls `onLine` for each non-blank line as it arrives, until the body ends. */
export function* eachLine({ body }: Response, onLine: (line: string) => void): Fiber<void> {
  const emit = (line: string): void => {
    if (line.trim() !== '') onLine(line);
  };
  if (typeof body === 'string') {
    body.split('\n').forEach(emit);
    return;
  }
  const decoder = new TextDecoder();
  let rest = '';
  try {
    for (let chunk = yield* readChunk(body); chunk !== undefined; chunk = yield* readChunk(body)) {
      const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      lines.forEach(emit);
    }
  } finally {
    body.close();
  }
  emit(rest);
}
