// Tracks the files that an exported workload names, writes and runs, for the audit that decides whether it is safe on a
// real computer. The workload runs there in a scratch folder. Paths are absolute, as `resolved` makes them.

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
  /** The initial content of the scratch folder, by relative path. A `folder` is created empty. */
  readonly copies = new Map<string, 'copy' | 'folder'>();
  /** The contents that the audit relies on, by relative path. Undefined means that the file must not exist. */
  readonly checked = new Map<string, string | undefined>();
  /** The scripts whose copies have to lose their carriage returns or byte order mark, by relative path. */
  readonly windowsScripts = new Set<string>();
  /** The texts that the workload may have written to each path. Undefined stands for an unknown text. */
  readonly #written = new Map<string, Set<string | undefined>>();

  /** @param originals the file tree that contains the script's folder */
  constructor(originals: Pick<FileTree, 'find' | 'read'>) {
    this.#originals = originals;
  }

  /** Adds a path to the scratch folder if the script's folder has it. @param isWhole also copy a folder's content */
  include(path: string, isWhole = false): void {
    const kind = this.#kindOf(path);
    if (kind === undefined || this.copies.get(relative(path)) === 'copy') return;
    this.copies.set(relative(path), kind === 'folder' && !isWhole ? 'folder' : 'copy');
  }

  /** Whether the path is certainly a folder, so that `cd` cannot fail. */
  isFolder(path: string): boolean {
    const isThere =
      [scratchFolder, homeFolder, temporaryFolder].includes(path) || this.#kindOf(path) === 'folder';
    return isThere && this.#writesTo(path).length === 0;
  }

  /** Records a write. @param text the new content: empty for a removal, undefined if it is unknown */
  write(path: string, text?: string): void {
    this.#written.set(path, (this.#written.get(path) ?? new Set<string | undefined>()).add(text));
  }

  /** The texts that a file may have, or undefined if unknown. The runner checks that the original is unchanged. */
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

  /** Notes that a text from `textsOf` is run as a script. @throws Unsafe if a real bash would read it differently */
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

/** Resolves a path against each folder that may be the script's current folder. */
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

/** Checks and records a write. @param text the content, if it is known. @throws Unsafe */
export function checkWrite(path: string, context: Context, text?: string): void {
  if (/^\/dev\/(?:null|stdout|stderr|tty|fd\/[12])$/.test(path)) return;
  for (const each of requireInScratch(path, context)) {
    context.files.write(each, text);
    context.files.include(each.replace(/\/[^/]*$/, ''));
  }
}

/** Adds the file that an argument may name, also as in `--file=NAME` or `@NAME`, to the scratch folder. */
export function includeNamed(argument: string, context: Context): void {
  for (const path of pathsOf(plain(argument).replace(/^-.*?=|^@/, ''), context))
    if (path !== undefined) context.files.include(path);
}
