// Writes the type declarations of the package to `dist`. The compiler emits one for every source file; only those
// that the declarations of the entry points import, directly or not, are shipped. A shipped declaration cannot import
// a bundled library, so a declaration that does is marked `@internal`.

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import process from 'node:process';
import manifest from '../package.json' with { type: 'json' };

const emitted = resolve('build/declarations');

function tsc(...args: readonly string[]): string {
  return execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', ...args], { encoding: 'utf8' });
}

rmSync(emitted, { recursive: true, force: true });
// `npm run typecheck` checks the types.
tsc('--project', 'src', '--outDir', emitted, '--noCheck');
// `swarmlab/raft` is the one entry point whose source is not directly in `src`.
mkdirSync(join(emitted, 'raft'));
writeFileSync(join(emitted, 'raft/index.d.ts'), "export * from '../simulation/raft/index.js';\n");
const entries = Object.values(manifest.exports).map(({ types }) => join(emitted, relative('dist', types)));
const imported = tsc('--ignoreConfig', '--listFilesOnly', '--module', 'nodenext', ...entries).split(/\r?\n/);
for (const path of imported.map((file) => relative(emitted, file))) {
  if (path.startsWith('..')) continue;
  mkdirSync(dirname(join('dist', path)), { recursive: true });
  copyFileSync(join(emitted, path), join('dist', path));
}
rmSync(emitted, { recursive: true });
process.stdout.write(`Built swarmlab ${manifest.version} in dist/. Try it with: npm start\n`);
