// Keeps the screen of a test run clean: a test fails if the product writes to the real stdout or stderr.

import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, expect } from 'vitest';

const sources = fileURLToPath(new URL('../../src/', import.meta.url));
/** The libraries print the caveats of a pass, as they do in users' tests. They are dropped. */
const libraries = ['apps/library/', 'apps/testing/'].map((folder) => join(sources, folder));

function guard(stream: NodeJS.WriteStream, stray: string[]): void {
  // The stream's own `write` may be the guard of the previous test file.
  const { write } = Object.getPrototypeOf(stream);
  stream.write = (text: string | Uint8Array, ...rest: unknown[]): boolean => {
    const callers = new Error().stack ?? '';
    if (!callers.includes(sources)) return write.call(stream, text, ...rest);
    if (!libraries.some((folder) => callers.includes(folder))) stray.push(Buffer.from(text).toString());
    return true;
  };
}

export function failOnStrayOutput(): void {
  const stray: string[] = [];
  guard(process.stdout, stray);
  guard(process.stderr, stray);
  const expectNone = () => {
    const remedy = 'the product has printed this: collect it with `captured` (test/apps/cli/captured.ts)';
    expect(stray.splice(0).join(''), remedy).toBe('');
  };
  afterEach(expectNone);
  afterAll(expectNone);
}
