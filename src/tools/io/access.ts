// What this process may do with a real file.

import { accessSync, constants } from 'node:fs';

const modes = { read: constants.R_OK, write: constants.W_OK, execute: constants.X_OK };

/** Unlike the mode of the file, this also shows a file system that is read-only or mounted with `noexec`. */
export function mayAccess(path: string, purpose: keyof typeof modes): boolean {
  try {
    accessSync(path, modes[purpose]);
    return true;
  } catch {
    return false;
  }
}
