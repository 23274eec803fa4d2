// `npm run regenerate -- docs [PAGE...]`: writes the generated pages, the playground's first frame, and the output of the examples in
// the given pages or in all.

import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { firstFramePath, firstFrameText } from '../apps/web/first-frame.ts';
import { commandsPage } from '../lab/commands/reference-page.ts';
import { library, update } from '../support/builds.ts';
import { cliPage } from './cli-page.ts';
import { examplePages, withCurrentOutput } from './examples.ts';

writeFileSync(firstFramePath, await firstFrameText());
update(library);
writeFileSync('docs/reference/cli.md', cliPage());
writeFileSync('docs/reference/commands.md', commandsPage());
const chosen = process.argv.slice(2);
for (const path of chosen.length > 0 ? chosen : examplePages) {
  try {
    writeFileSync(path, await withCurrentOutput(path, readFileSync(path, 'utf8')));
  } catch (error) {
    process.stderr.write(`${error}\n`);
    process.exitCode = 1;
  }
}
