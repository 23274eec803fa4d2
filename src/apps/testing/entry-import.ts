// The entry point of `swarmlab/testing` for a loader that cannot `require` an ES module, such as Jest's. It switches to
// the fast-check of the user's project.

import { importFastCheck } from './fast-check.ts';

export * from '../../testing.ts';

await importFastCheck();
