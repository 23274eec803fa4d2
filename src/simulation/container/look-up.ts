// Finds the program that a command names.

import { absolute } from '../text/path.ts';
import { allows, type FileSystem } from './files.ts';
import { hasProgram, isCommonProgram, programFolder } from './image-contents.ts';
import type { User } from './state.ts';

export type Executable =
  /** A program that the image has, or may have. */
  | { readonly kind: 'program'; readonly name: string }
  /** A file of the container: a config, a secret, or what a command wrote. */
  | { readonly kind: 'script'; readonly content: string }
  | { readonly kind: 'missing' | 'folder' | 'forbidden' };

export function lookUp(files: FileSystem, command: string, cwd: string, user: User): Executable {
  const { image, lacks } = files.layout;
  const paths = command.includes('/')
    ? [absolute(command, cwd)]
    : ['/usr/local/bin', '/usr/bin', '/bin'].map((folder) => `${folder}/${command}`);
  for (const path of paths) {
    const entry = files.findKnown(path);
    if (entry === undefined) continue;
    if (entry.kind === 'folder') return { kind: 'folder' };
    return allows(entry, user, 'x') ? { kind: 'script', content: entry.content } : { kind: 'forbidden' };
  }
  const name = command.replace(programFolder, '');
  const exists =
    image === undefined ? lacks !== 'programs' || isCommonProgram(name) : hasProgram(image, name);
  return exists ? { kind: 'program', name } : { kind: 'missing' };
}
