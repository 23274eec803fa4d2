// Detects whether a file is a script, a plan or a scenario.

import { closeSync, openSync, readSync } from 'node:fs';
import { fileText } from '../../lab/base/file-text.ts';
import { bareJson } from '../../lab/base/json-text.ts';

/** Decides by the extension or the first bytes: a shell's shebang, or JSON (a plan, session or docker output). */
export function fileKindOf(file: string): 'script' | 'plan' | 'scenario' {
  const head = firstBytes(file);
  if (/\.(?:sh|bash)$/i.test(file) || /^#!.*\b(?:ba|da|k|z)?sh\b/.test(head)) return 'script';
  return /\.json$/.test(file) || /^\s*(?:\[\s*)*\{\s*"/.test(bareJson(head)) ? 'plan' : 'scenario';
}

function firstBytes(file: string): string {
  try {
    const descriptor = openSync(file, 'r');
    const bytes = Buffer.alloc(4_096);
    const length = readSync(descriptor, bytes);
    closeSync(descriptor);
    return fileText(bytes.subarray(0, length));
  } catch {
    // The runner reports the error.
    return '';
  }
}
