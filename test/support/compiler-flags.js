// Tunes V8 for tests. They reach so much code that it never stops optimizing, which takes a fifth of the CPU time
// with the default flags.

import process from 'node:process';
import { setFlagsFromString } from 'node:v8';

setFlagsFromString('--no-turbo-inlining');
// A later test will run the same code again.
setFlagsFromString('--no-flush-bytecode');

// Node.js 20 has no middle tier, and would use its expensive compiler too early. Later versions lack some of these flags.
if (process.versions.node.startsWith('20.')) {
  setFlagsFromString('--interrupt-budget=300000');
  for (const phase of ['splitting', 'escape', 'loop-peeling']) setFlagsFromString(`--no-turbo-${phase}`);
}
