// Compares yq with the one of just-bash.

import { readFileSync } from 'node:fs';
import { Bash } from 'just-bash';
import { expect, test } from 'vitest';
import { runWith } from '../../../shell/run.ts';
import { files } from './files.ts';

const lines = readFileSync(new URL('lines.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');
const separator = '=====\n';

/** Each line runs in a copy of the files. */
const script = lines
  .map((line, i) => `cp -r /lab /tmp/${i}; cd /tmp/${i}; ${line}\necho "exit $?"; echo =====`)
  .join('\n');
const outputs = (await runWith(script, files)).out.split(separator);

test.each(lines.map((line, i) => [line, outputs[i]] as const))('%s', async (line, output) => {
  const inLab = Object.fromEntries(Object.entries(files).map(([name, text]) => [`/lab/${name}`, text]));
  const { stdout, exitCode } = await new Bash({ files: inLab, cwd: '/lab', defenseInDepth: false }).exec(
    line,
  );
  // On Windows, just-bash ends the lines of an INI file with CR LF. A simulation is the same everywhere.
  const expected = line.includes('-o ini') ? stdout.replaceAll('\r\n', '\n') : stdout;
  expect(output).toBe(`${expected}exit ${exitCode}\n`);
});
