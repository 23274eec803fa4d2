// A temporary project, which is the current folder while the tests of a file run.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';

/** A path may lead up to two folders out of it. */
export function inFolderWith(files: Readonly<Record<string, string>>): void {
  const [before, root] = [process.cwd(), mkdtempSync(join(tmpdir(), 'swarmlab-project-'))];
  const folder = join(root, 'repository', 'tests');
  beforeAll(() => {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    process.chdir(folder);
  });
  afterAll(() => {
    process.chdir(before);
    rmSync(root, { recursive: true });
  });
}

/** The error of a promise that has to reject. */
export function errorOf(promise: Promise<unknown>): Promise<Error> {
  return promise.then(
    () => Promise.reject(new Error('it has passed')),
    (error) => error,
  );
}
