// The entry point of `swarmlab/testing` for `require`. Like entry-import.ts, it switches to the fast-check of
// the user's project, but synchronously: `require` cannot load a module with a top-level `await`.

import { createRequire } from 'node:module';
import { useFastCheck } from './fast-check.ts';

export * from '../../testing.ts';

try {
  useFastCheck(createRequire(import.meta.url)('fast-check'));
} catch {
  // The bundled copy of fast-check stays in use.
}
