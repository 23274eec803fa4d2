// Pathname expansion.

import { Matcher } from '../../simulation/text/matcher/matcher.ts';
import { isPattern, regexOf, unescaped } from '../../simulation/text/pattern.ts';
import { absolute, type FileTree } from './files.ts';

/** Expands a glob to sorted paths. Hidden files match only a pattern that starts with a dot. */
export function expandGlob(
  pattern: string,
  cwd: string,
  files: FileTree,
  options: ReadonlySet<string>,
): string[] {
  const [start = ''] = /^\/*/.exec(pattern) ?? [];
  const parts = pattern.slice(start.length).split(/\/+/);
  let found = [start];
  for (const [i, part] of parts.entries()) {
    const isLast = i === parts.length - 1;
    // `**/` also matches no folder at all.
    const kept = part === '**' && options.has('globstar') ? found : [];
    found = found.flatMap((base) => below(base, part, cwd, files, options));
    if (!isLast) {
      found = found
        .filter((path) => files.find(absolute(path, cwd))?.kind === 'folder')
        .map((path) => `${path}/`);
    }
    found = [...new Set([...kept, ...found])];
  }
  return found.filter((path) => path !== '').sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

/** No wildcard matches a slash. */
export function matchesPath(path: string, pattern: string): boolean {
  return new Matcher(`^(?:${regexOf(pattern, '[^/]')})$`).test(path);
}

function below(
  base: string,
  part: string,
  cwd: string,
  files: FileTree,
  options: ReadonlySet<string>,
): readonly string[] {
  if (part === '') return [base];
  if (part === '**' && options.has('globstar')) return descendants(base, cwd, files);
  if (!isPattern(part)) {
    const path = base + unescaped(part);
    return files.find(absolute(path, cwd), false) === undefined ? [] : [path];
  }
  const folder = files.find(absolute(base, cwd));
  if (folder?.kind !== 'folder') return [];
  const regex = new Matcher(`^(?:${regexOf(part)})$`, options.has('nocaseglob') ? 'i' : '');
  const seesHidden = part.startsWith('.') || options.has('dotglob');
  const dots = part.startsWith('.') && !options.has('globskipdots') ? ['.', '..'] : [];
  return [...dots, ...folder.entries.keys()]
    .filter((name) => (seesHidden || !name.startsWith('.')) && regex.test(name))
    .map((name) => base + name);
}

/** All paths below a folder, except hidden ones. */
function descendants(base: string, cwd: string, files: FileTree): readonly string[] {
  const folder = files.find(absolute(base, cwd));
  if (folder?.kind !== 'folder') return [];
  const inner = [...folder.entries].flatMap(([name, node]) => {
    if (name.startsWith('.')) return [];
    return node.kind === 'folder'
      ? [base + name, ...descendants(`${base}${name}/`, cwd, files)]
      : [base + name];
  });
  return inner.filter((path) => path !== '');
}
