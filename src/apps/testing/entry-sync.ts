// The entry point of `swarmlab/testing` for `import` in Node.js. It switches to the fast-check of the user's project
// without a top-level `await`, which would keep `require` from loading any module that imports this one.

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { importFastCheck, useFastCheck } from './fast-check.ts';

export * from '../../testing.ts';

try {
  // By its name, `require` would load the CommonJS build, which has its own global settings.
  useFastCheck(createRequire(import.meta.url)(fileURLToPath(import.meta.resolve('fast-check'))));
} catch {
  // The bundled copy of fast-check stays in use.
}

// Under a loader such as tsx, `require` compiles a second copy of the module. `assert` waits for the user's copy.
void importFastCheck();
