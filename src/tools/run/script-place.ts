// Decides which folder a script sees as `/lab` when the user starts it from a folder above it (the start folder), as in
// `swarmlab run deploy/test.sh`. If the script needs only the files beside it, its own folder becomes `/lab`. If it
// refers to a path outside its own folder, the start folder does.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { type Folder, Inaccessible } from '../../lab/bash/files.ts';
import type { Script } from './script-workload.ts';

/** Matches code that leaves the script's folder: `..` in a path, a nested `dirname`, or git's `--show-toplevel`. */
const climbsUp = /(?<![\w.}])\.\.(?![\w.$])|dirname\W+dirname|dirname\W+\w*(?:DIR|dir)\b|--show-toplevel/;
/** Matches a script that computes its own folder, and so does not need to be started there. */
const findsItself = /dirname\W+(?:0|BASH_SOURCE)\b/;
/** Matches a word with a dot or a slash, or the argument of a `cd`. The group is the first component of the path. */
const relativePath =
  /(?<![\w./$}]|[^:]-)(?!-)(?:\.\/|\$\{?PWD\}?\/|\$\(pwd\)\/)?([\w-]*\.[\w.-]+|[\w-]+(?=\/)|(?<=(?:\bcd |\.\/)["']?)[\w-]+)/g;
/** The largest file beside a script that is searched for paths, in bytes. */
const maxHelperSize = 100_000;

/**
 * @param steps the components of the script's path, relative to the start folder
 * @returns undefined if the script needs only its own folder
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

/** The texts of the files that are beside the script, match `kind`, and are mentioned in its code. */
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
