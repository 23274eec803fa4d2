// The source files of a scenario, found without running it. The `metafile` of esbuild would not do: it costs each
// command a tenth of a second, and it lacks the files of `import type`, which the hashes in stored shards include.

import { readFileSync, statSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { fileText } from '../../lab/base/file-text.ts';
import { warnOfEncoding } from './output.ts';

const relativeImport = /\b(?:from|import|require)\s*\(?\s*['"](\.\.?\/[^'"]+)['"]/g;

/** The absolute paths of a module and of the modules that it imports by relative paths. */
export function modulesOf(file: string): ReadonlySet<string> {
  const paths = new Set([resolve(file)]);
  for (const path of paths) {
    for (const [, specifier = ''] of readFileSync(path, 'latin1').matchAll(relativeImport)) {
      const base = resolve(dirname(path), specifier);
      const others = ['.ts', '.js', '/index.ts', '/index.js'].map((ending) => base + ending);
      const found = [base, base.replace(/js$/, 'ts'), ...others].find(isFile);
      if (found !== undefined) paths.add(found);
    }
  }
  return paths;
}

/** Node.js silently replaces the bytes that are not UTF-8. */
export function warnOfModuleEncodings(file: string): void {
  try {
    for (const path of modulesOf(file)) warnOfEncoding(relative('.', path), fileText(readFileSync(path)));
  } catch {
    // The loader reports a file that cannot be read.
  }
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
