// Copies files into and out of a container, running or not (moby: daemon/archive_unix.go).

import { type Entry, FileError, type FileSystem, isWithin, parentOf } from '../container/files.ts';
import { NotSimulated } from '../container/not-simulated.ts';
import type { User } from '../container/state.ts';
import type { CallError } from '../model/messages.ts';
import { absolute } from '../text/path.ts';
import { fileSystemOf } from './commands/files.ts';
import { noteRefused } from './commands/start.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';

/** A file or a folder. Its `path` is relative to the path of the request. */
export type CopiedEntry = Entry & { readonly path: string };

/** `path` is as the client wrote it. With a trailing `/` or `/.` it must be a folder. */
export type CopyRequest =
  /** `stat` returns only the entry at the path, and `read` also returns the entries below it. */
  | { readonly kind: 'stat' | 'read'; readonly path: string }
  | {
      readonly kind: 'extract';
      readonly path: string;
      readonly entries: readonly CopiedEntry[];
      /** Whether a file may replace a folder, or a folder a file. */
      readonly replacesKind: boolean;
    };

const root: User = { uid: 0, gid: 0, name: 'root' };
const assumedFolder: Entry = { kind: 'folder', mode: 0o755, uid: 0, gid: 0 };

/** Handles a request of `docker cp`. Returns the entries that were read. A `NotFound` error has no message. */
export function copyFiles(
  context: AgentContext,
  container: Container,
  request: CopyRequest,
): { readonly entries: readonly CopiedEntry[] } | { readonly error: CallError } {
  const files = fileSystemOf(context, container, true);
  const path = absolute(request.path, '/');
  const needsFolder = /(?:^|\/)\.?$/.test(request.path);
  try {
    // A folder that the image may have is taken to exist, as it is when a command writes to it.
    const isAssumed = (needsFolder || request.kind === 'extract') && !files.isMissing(path);
    const entry = isAssumed ? (files.findKnown(path) ?? assumedFolder) : files.find(path);
    if (entry === undefined) return { error: { code: 'NotFound', message: '' } };
    if (needsFolder && entry.kind === 'file') throw new FileError(`lstat ${request.path}: not a directory`);
    if (request.kind === 'stat') return { entries: [{ ...entry, path: '' }] };
    if (request.kind !== 'extract') return { entries: readTree(files, path, '') };
    const message =
      entry.kind === 'file' ? 'extraction point is not a directory' : readOnlyError(files, path);
    if (message !== undefined) return { error: { code: 'InvalidArgument', message } };
    for (const each of request.entries) requireCopyable(files, absolute(each.path, path));
    for (const each of request.entries) extract(files, path, each, request.replacesKind);
    return { entries: [] };
  } catch (error) {
    if (error instanceof FileError) return { error: { code: 'Unknown', message: error.message } };
    if (!(error instanceof NotSimulated)) throw error;
    const what = `${error.message} is not simulated`;
    noteRefused(context, container, { what });
    return { error: { code: 'Unimplemented', message: what } };
  }
}

/** Rejects a tmpfs mount, a secret or a config: a real daemon copies the image's files below such a mount instead. */
function requireCopyable({ layout }: FileSystem, path: string): void {
  const isTmpfs = layout.mounts.some(({ target, isPublic }) => isPublic && isWithin(path, target));
  if (isTmpfs || layout.fixed.some((file) => file.path === path))
    throw new NotSimulated(`copying a tmpfs mount, a secret or a config, such as ${path},`);
}

function readTree(files: FileSystem, top: string, path: string): readonly CopiedEntry[] {
  const place = absolute(path, top);
  requireCopyable(files, place);
  const entry = files.find(place);
  if (entry === undefined) return [];
  if (entry.kind === 'folder') files.note('read folder', place);
  const names = entry.kind === 'folder' ? files.list(place) : [];
  const below = names.flatMap((name) => readTree(files, top, path === '' ? name : `${path}/${name}`));
  return [{ ...entry, path }, ...below];
}

function readOnlyError(files: FileSystem, path: string): string | undefined {
  if (files.writeError(path, root) === undefined) return undefined;
  const isMounted = files.layout.mounts.some(({ target }) => isWithin(path, target));
  return `${isMounted ? 'mounted volume' : 'container rootfs'} is marked read-only`;
}

function extract(files: FileSystem, top: string, entry: CopiedEntry, replacesKind: boolean): void {
  const path = absolute(entry.path, top);
  if (entry.kind === 'folder') files.note('write folder', path);
  if (path === top) return;
  const existing = files.findKnown(path);
  if (existing !== undefined && existing.kind !== entry.kind) {
    const [was, is] = entry.kind === 'file' ? ['', 'non-'] : ['non-', ''];
    if (!replacesKind)
      throw new FileError(`cannot overwrite ${was}directory "${path}" with ${is}directory "${top}"`);
    files.remove(path, root);
  }
  makeFolders(files, top, entry.kind === 'file' ? parentOf(path) : path);
  if (entry.kind === 'folder') return;
  files.write(path, entry.content, root);
  files.setAttributes(path, entry);
}

function makeFolders(files: FileSystem, top: string, path: string): void {
  if (path === top || files.findKnown(path) !== undefined) return;
  makeFolders(files, top, parentOf(path));
  files.makeFolder(path, root);
}
