// Reads the data that the page has when it runs as one file.

import { signal } from '@preact/signals';
import {
  type Archive,
  archiveOf,
  dataIds,
  decompress,
  type FileStart,
  type OwnFiles,
} from '../../one-file/format.ts';

/** Undefined in the served page. */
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

/** The served page downloads its own files. Rejects if that fails. */
export async function ownArchive(): Promise<Archive> {
  const text = embedded('archive');
  if (text !== undefined) return JSON.parse(text);
  return await archiveOf(async (path) => {
    const response = await fetch(path);
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return await response.text();
  });
}
