// Writes the drawn tests into a folder, or sums up their recordings. See README.md.

import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { drawInto } from './draw.ts';
import { faultKinds } from './projects.ts';
import { summary } from './recordings.ts';

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const [verb, folder, ...kinds] = process.argv.slice(2);
if (verb === 'write' && folder !== undefined) {
  mkdirSync(folder, { recursive: true });
  drawInto(resolve(folder), kinds.length > 0 ? kinds : faultKinds, print);
} else if (verb === 'summary') summary().forEach(print);
else {
  process.stderr.write('Usage: main.ts write FOLDER [KIND...] | summary\n');
  process.exitCode = 2;
}
