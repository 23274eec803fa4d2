// Corrects the line numbers of the sources in stack traces. Vitest replaces Node.js's formatter with its own,
// which knows only the source maps of the modules that Vitest has loaded.

import { findSourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

function originalPosition(position: string, url: string, line: string, column: string): string {
  const origin = findSourceMap(url)?.findOrigin(Number(line), Number(column));
  if (origin === undefined || !('lineNumber' in origin)) return position;
  return `${fileURLToPath(url)}:${origin.lineNumber}:${origin.columnNumber}`;
}

const format = Error.prepareStackTrace;
if (format !== undefined) {
  Error.prepareStackTrace = (error, frames) =>
    String(format(error, frames)).replace(/(file:\S+\.tsx?):(\d+):(\d+)/g, originalPosition);
}
