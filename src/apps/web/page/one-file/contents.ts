// Reads the data that is embedded in the page if the playground was saved as one HTML file (../../one-file/format.ts).

import { signal } from '@preact/signals';
import {
  type Archive,
  archiveOf,
  dataIds,
  decompress,
  type FileStart,
  type OwnFiles,
} from '../../one-file/format.ts';

/** The text of one embedded part. Undefined if the page comes from a server, or lacks that part. */
export function embedded(part: keyof typeof dataIds): string | undefined {
  return document.getElementById(dataIds[part])?.textContent ?? undefined;
}

export const ownFiles = signal<OwnFiles>({ lessons: [], scenarios: [] });

export async function readOwnFiles(): Promise<void> {
  const data = embedded('own');
  if (data !== undefined) ownFiles.value = JSON.parse(await decompress(data));
  else {
    const start = await fileStart();
    if (start !== undefined && 'world' in start && 'title' in start.world)
      ownFiles.value = { lessons: [], scenarios: [start.world] };
  }
}

export async function fileStart(): Promise<FileStart | undefined> {
  const data = embedded('start');
  return data === undefined ? undefined : JSON.parse(await decompress(data));
}

/** The page's own code as an archive. A served page downloads its files for this, and rejects if that fails. */
export async function ownArchive(): Promise<Archive> {
  const text = embedded('archive');
  if (text !== undefined) return JSON.parse(text);
  return await archiveOf(async (path) => {
    const response = await fetch(path);
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return await response.text();
  });
}
