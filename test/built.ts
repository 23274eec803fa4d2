// The commands as users get them, built once per test run. A process that compiles the sources instead takes
// seconds to start.

import { fileURLToPath } from 'node:url';

/** Directly below the root, like `dist`, because the command finds the tour relative to itself. */
export const buildFolder = fileURLToPath(new URL('../build/', import.meta.url));

/** The path of `swarmlab`. Run it with `process.execPath`. */
export const cli = `${buildFolder}cli.js`;

/** The path of `lab`, the client of `swarmlab serve`. */
export const labClient = `${buildFolder}serve/lab-client.js`;
