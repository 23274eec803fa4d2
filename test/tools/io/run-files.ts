// Runs each given file as `swarmlab run --quiet` would, so that many failures need only one process.

import { runCommand } from '../../../src/apps/cli/run/run.ts';

for (const file of process.argv.slice(2)) {
  const code = await runCommand(file, { seed: '1', quiet: true });
  process.stderr.write(`exit code ${code}\n`);
}
