// The entry point of `swarmlab/testing` for `import`. It switches to the fast-check of the user's project.

import { useFastCheck } from './fast-check.ts';

export * from '../../testing.ts';

// If the import fails, the bundled copy of fast-check stays in use.
await import('fast-check').then(useFastCheck, () => undefined);
