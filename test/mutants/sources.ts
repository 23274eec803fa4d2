// The project's files. Those in `src/` are read once, so editing them does not disturb a run in progress.

import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../..');

/** File contents by path, relative to the project root. */
export type Files = ReadonlyMap<string, string>;

/** The TypeScript files below a folder, sorted by path. */
export function readFolder(folder: string): Files {
  const paths = readdirSync(join(root, folder), { encoding: 'utf8', recursive: true })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(folder, name).replaceAll('\\', '/'))
    .sort();
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}

export const sources = readFolder('src');

/** @throws Error if there is no such file */
export function sourceOf(file: string): string {
  const source = sources.get(file);
  if (source === undefined) throw new Error(`there is no source file ${file}`);
  return source;
}

/** SHA-256 of a string, or of the JSON of another value, in hexadecimal. */
export function hashOf(value: string | object): string {
  return createHash('sha256')
    .update(typeof value === 'string' ? value : JSON.stringify(value))
    .digest('hex');
}

/** A new folder for temporary files. It is below the project root, so that code in it can resolve packages. */
export function makeBuildFolder(): string {
  const parent = join(root, 'build/mutants');
  mkdirSync(parent, { recursive: true });
  return mkdtempSync(join(parent, 'run-'));
}
