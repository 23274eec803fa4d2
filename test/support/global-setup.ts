// Brings the builds up to date that the selected tests need.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { type Build, builds, root, update } from './builds.ts';

/** The texts of the test files, and of the modules in `test/` that they import, directly or not. */
function textsOf(testFiles: readonly string[]): string[] {
  const files = new Set(testFiles);
  const texts: string[] = [];
  for (const file of files) {
    // It describes the builds, and so contains the text that asks for each.
    if (file === join(root, 'test/support/builds.ts')) continue;
    const text = readFileSync(file, 'utf8');
    texts.push(text);
    for (const [, specifier = ''] of text.matchAll(/'(\.\.?\/[^']+\.tsx?)'/g)) {
      const imported = join(dirname(file), specifier);
      if (imported.startsWith(join(root, 'test')) && existsSync(imported)) files.add(imported);
    }
  }
  return texts;
}

export function buildsFor(testFiles: readonly string[]): readonly Build[] {
  const texts = textsOf(testFiles);
  return builds.filter(({ neededBy }) => texts.some((text) => text.includes(neededBy)));
}

export function setup({ vitest }: TestProject): void {
  for (const build of buildsFor(vitest.state.getPaths())) update(build);
}
