// What a file that is to be run is. Part of the rim: reads its first bytes.

import { closeSync, openSync, readSync } from 'node:fs';

/** By its name, or by what it begins with: `#!` and a shell, or the brace of a plan or of what docker prints. */
export function kindOf(file: string): 'script' | 'plan' | 'scenario' {
  const beginning = firstBytes(file);
  if (/\.(?:sh|bash)$/.test(file) || /^#!.*\b(?:ba|da|k|z)?sh\b/.test(beginning)) return 'script';
  return /\.json$/.test(file) || /^\s*(?:\[\s*)*\{\s*"/.test(beginning) ? 'plan' : 'scenario';
}

function firstBytes(file: string): string {
  try {
    const descriptor = openSync(file, 'r');
    const bytes = Buffer.alloc(128);
    const length = readSync(descriptor, bytes);
    closeSync(descriptor);
    // Some editors write UTF-16.
    return bytes
      .toString('utf8', 0, length)
      .replace(/\0/g, '')
      .replace(/^[\ufeff\ufffd]+/, '');
  } catch {
    // Whoever reads it says what is wrong.
    return '';
  }
}
