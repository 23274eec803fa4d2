// Builds the commands for the tests that run them as processes.

import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { buildFolder } from './built.ts';

export async function setup(): Promise<void> {
  await build({
    root: fileURLToPath(new URL('..', import.meta.url)),
    logLevel: 'error',
    // Benchmarks and mutants have their own builds in subfolders.
    build: { outDir: buildFolder, emptyOutDir: false, license: false },
  });
}
