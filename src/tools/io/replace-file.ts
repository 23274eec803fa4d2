// Replaces a real file whole or not at all.

import { randomInt } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  lstatSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import process from 'node:process';

const maxAttempts = 50;
/** The longest pause between two attempts, in milliseconds. */
const maxPause = 40;

/**
 * Writes a temporary file beside the target, and renames it. An existing file keeps its mode and owner, and a
 * symbolic link stays a link.
 * @param newMode the mode of a file that does not exist yet, before the umask
 * @param isPrivate whether to take all access from users other than the owner, also for an existing file
 */
export function replaceFile(
  path: string,
  content: string | Uint8Array,
  newMode = 0o666,
  isPrivate = false,
): void {
  const existing = statSync(path, { throwIfNoEntry: false });
  const target = linkTarget(path);
  const temporary = join(dirname(target), `.swarmlab-${process.pid}-${process.hrtime.bigint()}`);
  const mode = (existing?.mode ?? newMode) & (isPrivate ? ~0o077 : ~0);
  try {
    writeFileSync(temporary, content, { flag: 'wx', flush: true, mode });
    if (existing !== undefined) copyAccess({ ...existing, mode }, temporary);
    retryWhileInUse(() => renameSync(temporary, target));
  } catch (error) {
    // A single file that is mounted into a container can only be written in place.
    if (errorCode(error) !== 'EBUSY') throw error;
    writeFileSync(target, content);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** Follows symbolic links, also to a file that does not exist yet. The caller has ruled out a loop with `statSync`. */
export function linkTarget(path: string): string {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return linkTarget(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

function copyAccess({ mode, uid, gid }: Pick<Stats, 'mode' | 'uid' | 'gid'>, path: string): void {
  try {
    chmodSync(path, mode);
    chownSync(path, uid, gid);
  } catch {
    // Only root may give a file away, and some file systems have no modes.
  }
}

/**
 * Windows refuses with EPERM to replace a file that another process has open, and to read the status of a file that is
 * being deleted. Both end soon, so this function tries again for about a second.
 */
export function retryWhileInUse<R>(access: () => R): R {
  for (let attempt = 1; ; attempt++) {
    try {
      return access();
    } catch (error) {
      if (errorCode(error) !== 'EPERM' || attempt === maxAttempts) throw error;
    }
    pause();
  }
}

/** Blocks for a random time, so that two processes do not stay in step. */
export function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, randomInt(1, maxPause));
}

/** The name of a system error, such as `EACCES`. */
export function errorCode(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}
