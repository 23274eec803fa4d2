// The commands as users get them. They are built before any test that imports this module. A process that compiles
// the sources instead takes seconds to start.

import { join } from 'node:path';
import { library, root } from './builds.ts';

/** The path of `swarmlab`. Run it with `process.execPath`. */
export const cli = join(root, library.folder, 'cli.js');

/** The path of `lab`, the client of `swarmlab serve`. */
export const labClient = join(root, library.folder, 'serve/lab-client.js');
