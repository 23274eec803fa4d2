// Lets one process at a time read and replace a file that several may write.
//
// A process creates a claim, an empty file with a unique name, and then lists the folder. If it sees no other claim, it
// holds the lock: a process that claims later will see this one. Otherwise it withdraws its claim, and tries again.
// The package proper-lockfile adds listeners for signals, with which Ctrl-C would not end the process at once.

import { randomUUID } from 'node:crypto';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { linkTarget, pause, retryWhileInUse } from './replace-file.ts';

const prefix = '.swarmlab-lock-';
/** A claim older than this many milliseconds belongs to a killed process: a lock lasts for one read and one write. */
const maxClaimAge = 10_000;

/** Blocks until no other process holds the lock of the file's folder. `action` must not take a lock itself. */
export function withFileLock<R>(path: string, action: () => R): R {
  const folder = dirname(linkTarget(path));
  for (;;) {
    const claim = join(folder, prefix + randomUUID());
    writeFileSync(claim, '', { flag: 'wx' });
    try {
      if (!hasRival(claim)) return action();
    } finally {
      rmSync(claim, { force: true });
    }
    pause();
  }
}

function hasRival(claim: string): boolean {
  const folder = dirname(claim);
  // Take the time from the claim, because the clock of a file server may differ from this process's clock.
  const now = statSync(claim).mtimeMs;
  const others = readdirSync(folder).flatMap((name) => (name.startsWith(prefix) ? join(folder, name) : []));
  return others.some((other) => {
    const stats =
      other === claim ? undefined : retryWhileInUse(() => statSync(other, { throwIfNoEntry: false }));
    if (stats === undefined) return false;
    if (Math.abs(now - stats.mtimeMs) < maxClaimAge) return true;
    try {
      rmSync(other, { force: true });
    } catch {
      // In a shared folder, only the owner of a stale claim may remove it.
    }
    return false;
  });
}
