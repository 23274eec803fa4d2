// Where a script runs that is started from a folder above it. One that needs only the files beside it has its own
// folder as `/lab`, from wherever it is started. One that names something outside gets the start folder there.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { type Folder, Inaccessible } from '../../lab/bash/files.ts';
import type { Script } from './script-workload.ts';

/** `..` in a path, the folder of a folder, or the root of the repository. */
const climbsUp = /(?<![\w.}])\.\.(?![\w.$])|dirname\W+dirname|dirname\W+\w*(?:DIR|dir)\b|--show-toplevel/;
/** A script that computes its own folder does not rely on starting there. */
const findsItself = /dirname\W+(?:0|BASH_SOURCE)\b/;
/** A word with a dot or a slash, or the folder of a `cd`. The group is its first step. */
const relativePath =
  /(?<![\w./$}]|[^:]-)(?!-)(?:\.\/|\$\{?PWD\}?\/|\$\(pwd\)\/)?([\w-]*\.[\w.-]+|[\w-]+(?=\/)|(?<=(?:\bcd |\.\/)["']?)[\w-]+)/g;
/** The largest file beside a script that is searched for paths, in bytes. */
const maxHelperSize = 100_000;

/**
 * @param steps the script's path in the start folder
 * @returns undefined if its own folder is enough
 */
export function placeBelow(start: Folder, steps: readonly string[], script: string): Script['place'] {
  const own = folderAt(start, steps.slice(0, -1));
  if (own === undefined || own === start) return undefined;
  const path = steps.join('/');
  const code = withoutComments(script).replaceAll(path, '');
  if (/(?<![\w.])\/lab\b/.test(code)) return undefined;
  const scripts = [code, ...helpersOf(code, own, /\.(?:ba)?sh$/)].join('\n').replaceAll(path, '');
  const names = Array.from(scripts.matchAll(relativePath), ([, name = '']) => name).filter(
    (name) => name !== steps.at(-1),
  );
  const needsStart = names.some((name) => start.entries.has(name) && !own.entries.has(name));
  const needsOwn = names.some((name) => own.entries.has(name) && !start.entries.has(name));
  if (needsStart && (!needsOwn || findsItself.test(code))) return { folder: scriptFolder, path };
  if (![scripts, ...helpersOf(code, own, /\.ya?ml$/)].some((text) => climbsUp.test(text))) return undefined;
  return {
    folder: scriptFolder,
    path: `${scriptFolder}/${path}`,
    cwd: [scriptFolder, ...steps.slice(0, -1)].join('/'),
  };
}

function folderAt(start: Folder, [first, ...rest]: readonly string[]): Folder | undefined {
  if (first === undefined) return start;
  const next = start.entries.get(first);
  return next?.kind === 'folder' ? folderAt(next, rest) : undefined;
}

/** The texts of the files of one kind that are beside a script, and that it names. */
function helpersOf(code: string, own: Folder, kind: RegExp): readonly string[] {
  return [...own.entries].flatMap(([name, node]) => {
    if (node.kind !== 'file' || node instanceof Inaccessible || !kind.test(name) || !code.includes(name))
      return [];
    return node.size > maxHelperSize ? [] : withoutComments(node.text);
  });
}

function withoutComments(text: string): string {
  return text.replace(/(?:^|\s)#.*/g, '');
}
