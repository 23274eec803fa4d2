// Installs a build of swarmlab in a folder, with what the examples of the manual need.

import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { quoted } from '../../src/lab/base/shell-words.ts';
import { root } from '../support/builds.ts';
import { nodeFlags } from '../support/node-flags.ts';
import { firstSeed } from '../support/tiers.ts';

/** Returns the file's path. */
export function writeIn(folder: string, name: string, text: string, mode = 0o644): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
  return path;
}

/** @param cli the `cli.js` of a build, whose folder is beside its `package.json` */
export function install(folder: string, cli: string): void {
  writeIn(
    folder,
    'node_modules/.bin/swarmlab',
    `#!/bin/sh\nexec node ${[...nodeFlags, cli].map(quoted).join(' ')} "$@"\n`,
    0o755,
  );
  const installed = join(folder, 'node_modules');
  mkdirSync(join(installed, 'swarmlab'));
  copyFileSync(join(dirname(cli), '../package.json'), join(installed, 'swarmlab/package.json'));
  symlinkSync(dirname(cli), join(installed, 'swarmlab/dist'), 'junction');
  for (const name of ['dockerode', 'fast-check', 'vitest', '@types', '.bin/vitest', '.bin/tsx', '.bin/tsc'])
    symlinkSync(join(root, 'node_modules', name), join(installed, name), 'junction');
  // vitest would compile a linked package again, and the time limits of examples suit only an idle computer.
  // The helper for `await using` has no file, so Node.js cannot load it.
  copyFileSync(join(root, 'test/support/without-time-limits.ts'), join(folder, 'without-time-limits.ts'));
  writeIn(
    folder,
    'vitest.config.js',
    `import { withoutTimeLimits } from './without-time-limits.ts';
      const server = { deps: { external: [/\\.js$/], inline: [/@oxc-project/] } };
      export default { plugins: [withoutTimeLimits], test: { server, setupFiles: ['./seed.js'], testTimeout: 0 } };`,
  );
  writeIn(folder, 'seed.js', `import * as fc from 'fast-check'; fc.configureGlobal({ seed: ${firstSeed} });`);
  writeIn(folder, 'package.json', '{ "type": "module", "scripts": { "start": "swarmlab" } }\n');
}

/** The environment of a command in such a folder. */
export function environmentIn(folder: string): NodeJS.ProcessEnv {
  return {
    PATH: [join(folder, 'node_modules/.bin'), dirname(process.execPath), process.env.PATH].join(delimiter),
    HOME: folder,
    TMPDIR: folder,
    LANG: 'C.UTF-8',
    NO_COLOR: '1',
    npm_config_offline: 'true',
    npm_config_update_notifier: 'false',
  };
}
