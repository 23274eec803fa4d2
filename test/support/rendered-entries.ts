// Records which entries of the English catalogue of explanations the tests render. The gate sets RENDERED_ENTRIES to a
// file, and then lets test/lab/explain/unrendered.ts read it.

import { appendFileSync } from 'node:fs';
import process from 'node:process';
import { expect } from 'vitest';

/** The tests that check what a sentence says. Other tests, such as those of lessons, only pass it on. */
const checkingTests =
  /\/test\/(?:lab\/(?:explain|observe|commands|shell)\/|tools\/(?:diagnosis|report)\/|audit\/incidents)/;

/** Call it before a test file. @returns a function to call after that file */
export async function recordRenderedEntries(): Promise<() => void> {
  const file = process.env.RENDERED_ENTRIES;
  if (file === undefined || !checkingTests.test(expect.getState().testPath ?? '')) return () => {};
  const { english } = await import('../../src/lab/explain/catalogue/english.ts');
  const original = { ...english };
  const rendered = new Set<string>();
  for (const [id, entry] of Object.entries(original))
    Reflect.set(english, id, (...args: unknown[]) => {
      rendered.add(id);
      return Reflect.apply(entry, undefined, args);
    });
  return () => {
    Object.assign(english, original);
    appendFileSync(file, [...rendered, ''].join('\n'));
  };
}
