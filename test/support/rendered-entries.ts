// Records which entries of the English catalogue of explanations the tests render. The step `catalogue` of the full
// run sets RENDERED_ENTRIES to a file, and then lets test/lab/explain/unrendered.ts read it.

import { appendFileSync } from 'node:fs';
import process from 'node:process';

/** A process runs the setup once for each of its test files. */
const isRecorded = Symbol.for('swarmlab.renderedEntries');

export async function recordRenderedEntries(): Promise<void> {
  const file = process.env.RENDERED_ENTRIES;
  if (file === undefined || Reflect.has(globalThis, isRecorded)) return;
  Reflect.set(globalThis, isRecorded, true);
  const { english } = await import('../../src/lab/explain/catalogue/english.ts');
  const rendered = new Set<string>();
  for (const [id, entry] of Object.entries(english))
    Reflect.set(english, id, (...args: unknown[]) => {
      if (!rendered.has(id)) appendFileSync(file, `${id}\n`);
      rendered.add(id);
      return Reflect.apply(entry, undefined, args);
    });
}
