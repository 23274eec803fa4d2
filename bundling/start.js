// `npm start`: runs the build while it is current, and the sources otherwise. Loading those takes several seconds.

import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { isBuildCurrent } from './current-build.js';

if (isBuildCurrent(fileURLToPath(new URL('..', import.meta.url)))) await import('../dist/cli.js');
else {
  await import('tsx');
  // Child processes start with these flags, and load the sources too.
  process.execArgv.push('--import', import.meta.resolve('tsx'));
  await import('../src/cli.ts');
}
