// Whether `dist/` was built from the files as they are now.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const inputs = ['src', 'bundling', 'package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts'];

/** The build gives `dist/cli.js` the time at which it began. */
export function isBuildCurrent(root) {
  const built = statSync(join(root, 'dist/cli.js'), { throwIfNoEntry: false });
  return built !== undefined && !inputs.some((name) => hasChanged(join(root, name), built.mtimeMs));
}

/** Unlike `mtime`, `ctime` also shows a file that was replaced by an older one. A folder's shows a removal. */
function hasChanged(path, since) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return false;
  if (stats.ctimeMs > since) return true;
  return stats.isDirectory() && readdirSync(path).some((name) => hasChanged(join(path, name), since));
}
