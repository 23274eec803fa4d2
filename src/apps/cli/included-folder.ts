// Where the scenarios that come with swarmlab are.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Above the folder of the bundled chunks, or in a checkout. */
export const includedFolder =
  ['../sim-scenarios', '../../sim-scenarios', '../../../sim-scenarios']
    .map((path) => fileURLToPath(new URL(path, import.meta.url)))
    .find((path) => existsSync(path)) ?? '';
