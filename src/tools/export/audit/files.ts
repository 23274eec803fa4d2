// The files that a workload names, writes and runs. Paths are absolute, as `resolved` makes them.

import { decodeFile } from '../../../lab/base/file-text.ts';
import { scriptFolder } from '../../../lab/base/script-folder.ts';
import { FileSystemError, type FileTree } from '../../../lab/bash/files.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { type Context, onMachine, Unsafe } from './context.ts';
import {
  anyName,
  homeFolder,
  isWithin,
  ownProcess,
  plain,
  resolved,
  scratchFolder,
  shown,
  startFolder,
  temporaryFolder,
} from './values.ts';

const wildcard = new RegExp(`[*?[(${anyName}${ownProcess}].*`, 's');

export class ScratchFiles {
  readonly #originals: Pick<FileTree, 'find' | 'read'>;
  /** What the scratch folder starts with, by relative path. A `folder` is made empty. */
  readonly copies = new Map<string, 'copy' | 'folder'>();
  /** The files whose content the audit relies on, by relative path. Undefined for one that must not exist. */
  readonly checked = new Map<string, string | undefined>();
  /** The scripts whose copies have to lose their carriage returns or byte order mark, by relative path. */
  readonly windowsScripts = new Set<string>();
  /** What the workload may have put into each path: the texts, with undefined for an unknown one. */
  readonly #written = new Map<string, Set<string | undefined>>();

  /** @param originals has the folder of the script */
  constructor(originals: Pick<FileTree, 'find' | 'read'>) {
    this.#originals = originals;
  }

  /** Puts a file into the scratch folder, if the script's folder has it. @param isWhole also the content of a folder */
  include(path: string, isWhole = false): void {
    const kind = this.#kindOf(path);
    if (kind === undefined || this.copies.get(relative(path)) === 'copy') return;
    this.copies.set(relative(path), kind === 'folder' && !isWhole ? 'folder' : 'copy');
  }

  /** Whether `cd` cannot fail. */
  isFolder(path: string): boolean {
    const isThere =
      [scratchFolder, homeFolder, temporaryFolder].includes(path) || this.#kindOf(path) === 'folder';
    return isThere && this.#writesTo(path).length === 0;
  }

  /** @param text the new content; empty for a removal */
  write(path: string, text?: string): void {
    this.#written.set(path, (this.#written.get(path) ?? new Set<string | undefined>()).add(text));
  }

  /** The texts that a file may have, or undefined if they are not known. The runner checks that it is unchanged. */
  textsOf(path: string | undefined): readonly string[] | undefined {
    if (path === undefined || !isWithin(scratchFolder, path) || wildcard.test(path)) return undefined;
    const written = this.#writesTo(path);
    if (written.includes(undefined) || this.#kindOf(path) === 'folder') return undefined;
    return attempt(FileSystemError, () => {
      const text = this.#kindOf(path) && this.#originals.read(original(path));
      if (isWithin(startFolder, path)) this.checked.set(relative(path), text);
      this.include(path);
      return [text && decodeFile(text), ...written].flatMap((each) => each || []);
    });
  }

  /** Notes that a text of `textsOf` is run. The real bash has to read it as swarmlab's does. @throws Unsafe */
  markAsScript(text: string): void {
    for (const [path, saved] of this.checked) {
      if (saved === undefined || decodeFile(saved) !== text) continue;
      if (saved.replace(/^\ufeff/, '') !== text)
        throw new Unsafe(`bash cannot read ${path}: save it as UTF-8, with LF or CRLF line endings`);
      if (/^\ufeff|\r\n/.test(saved)) this.windowsScripts.add(path);
    }
  }

  #writesTo(path: string): readonly (string | undefined)[] {
    return [...this.#written].flatMap(([target, texts]) => {
      const isHit = wildcard.test(target)
        ? path.startsWith(target.replace(wildcard, ''))
        : isWithin(target, path);
      return isHit ? [...texts] : [];
    });
  }

  #kindOf(path: string): string | undefined {
    return isWithin(startFolder, path) ? this.#originals.find(original(path))?.kind : undefined;
  }
}

function original(path: string): string {
  return scriptFolder + path.slice(startFolder.length);
}

export function relative(path: string): string {
  return path.slice(startFolder.length + 1) || '.';
}

/** The path in each folder that the script may be in. */
export function pathsOf(path: string, { variables }: Context): readonly (string | undefined)[] {
  return variables.get('PWD').map((folder) => resolved(folder, path));
}

export function includeWhole(path: string, context: Context): void {
  for (const each of pathsOf(path, context)) if (each !== undefined) context.files.include(each, true);
}

/** @throws Unsafe unless the path is in the scratch folder */
export function requireInScratch(path: string, context: Context): readonly string[] {
  return (path === '' ? [] : pathsOf(path, context)).map((each) => {
    if (each !== undefined && isWithin(scratchFolder, each)) return each;
    const problem =
      each === undefined
        ? 'is not known before the script runs'
        : `${shown(path)} can be outside the scratch folder`;
    throw new Unsafe(
      `its path ${problem}: use a relative path, a pattern or \`mktemp\`, or ${onMachine(context)}`,
    );
  });
}

/** @param text what is written, if that is known. @throws Unsafe */
export function checkWrite(path: string, context: Context, text?: string): void {
  if (/^\/dev\/(?:null|stdout|stderr|tty|fd\/[12])$/.test(path)) return;
  for (const each of requireInScratch(path, context)) {
    context.files.write(each, text);
    context.files.include(each.replace(/\/[^/]*$/, ''));
  }
}

/** Any argument may name a file, also as in `--file=NAME` or `@NAME`. */
export function includeNamed(argument: string, context: Context): void {
  for (const path of pathsOf(plain(argument).replace(/^-.*?=|^@/, ''), context))
    if (path !== undefined) context.files.include(path);
}
