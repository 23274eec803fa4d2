// Saves the files that a failure report refers to, such as a replay script or an HTML page. They go into a
// private folder under the system's temporary folder, so that nothing is added to the user's project.

import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { masked, maskedPage } from './hiding/masks.ts';
import { outputKinds } from './output-kinds.ts';
import { replaceFile } from './replace-file.ts';

/**
 * Saves `text`, with hidden values masked (masks.ts), in a file named after the failed property.
 * @returns the path of the file
 * @throws Error if the file cannot be written
 */
export function saveTemporary(property: string, text: string, extension: 'html' | 'sh'): string {
  const folder = privateFolder();
  const content = extension === 'sh' ? masked(text, 'replay') : maskedPage(text);
  const path = join(folder, `${fileName(masked(property), content)}.${extension}`);
  replaceFile(path, content);
  removeOldPages(folder);
  return path;
}

/** @returns the `file:` URL of the saved page, which a terminal shows as a link */
export function savePage(property: string, html: string): string {
  return pathToFileURL(saveTemporary(property, html, 'html')).href;
}

/** Includes a hash of the content, so no other failure overwrites the file, and a repeat adds no new one. */
function fileName(property: string, content: string): string {
  const words = property.slice(0, 60).match(/[A-Za-z0-9]+/g) ?? ['property'];
  const hash = createHash('sha256').update(`${property}\n${content}`).digest('hex');
  return `${words.join('-')}-${hash.slice(0, 12)}`;
}

/** One week, in milliseconds. */
const maxPageAge = 7 * 24 * 60 * 60 * 1000;

/** A file counts as a page of swarmlab only if both its name and its content say so. */
function removeOldPages(folder: string): void {
  for (const name of readdirSync(folder).filter((each) => /^[A-Za-z0-9-]+-[0-9a-f]{12}\.html$/.test(each))) {
    const path = join(folder, name);
    try {
      const stats = lstatSync(path);
      const isOld = stats.isFile() && Date.now() - stats.mtimeMs > maxPageAge;
      if (isOld && outputKinds.html.content.test(readFileSync(path, 'utf8'))) rmSync(path);
    } catch {
      // A test in another process may have removed it first.
    }
  }
}

/** For each usual folder that is not private, the folder that this process has created in its place. */
const substitutes = new Map<string, string>();

/**
 * Returns a folder that only this user can read or write: usually `swarmlab-UID`. Another user may have taken
 * that name, or put a symbolic link there. A folder with a random suffix is then used instead.
 */
function privateFolder(): string {
  const usual = join(tmpdir(), `swarmlab-${process.getuid?.() ?? 'replays'}`);
  if (lstatSync(usual, { throwIfNoEntry: false }) === undefined)
    mkdirSync(usual, { recursive: true, mode: 0o700 });
  if (isPrivate(usual)) return usual;
  const known = substitutes.get(usual);
  const folder = known !== undefined && isPrivate(known) ? known : mkdtempSync(`${usual}-`);
  substitutes.set(usual, folder);
  return folder;
}

function isPrivate(folder: string): boolean {
  const stats = lstatSync(folder, { throwIfNoEntry: false });
  if (stats?.isDirectory() !== true) return false;
  // Windows has no user IDs, and gives each user a temporary folder of their own.
  return process.getuid === undefined || (stats.uid === process.getuid() && (stats.mode & 0o777) === 0o700);
}
