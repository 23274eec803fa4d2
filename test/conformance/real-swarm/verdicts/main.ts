// Writes the drawn tests into a folder, or sums up their recordings. See README.md.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawTests, rigScript } from './draw.ts';
import { summary } from './recordings.ts';

const [verb, folder] = process.argv.slice(2);
if (verb === 'write' && folder !== undefined) {
  mkdirSync(folder, { recursive: true });
  for (const [test, { text }] of await drawTests()) {
    writeFileSync(join(folder, `${test.name}.export.sh`), text);
    writeFileSync(join(folder, `${test.name}.rig.sh`), rigScript(test));
    process.stdout.write(`${test.name}\n`);
  }
} else if (verb === 'summary') process.stdout.write(`${summary().join('\n')}\n`);
else {
  process.stderr.write('Usage: main.ts write FOLDER | summary\n');
  process.exitCode = 2;
}
