// The working directory: `cd`, `pwd`, `pushd`, `popd` and `dirs`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { BuiltinError } from '../errors.ts';
import { absolute, notAFolderMessage } from '../files.ts';
import type { Shell } from '../shell.ts';
import { builtinOptions } from './arguments.ts';

/** Every folder on the way must exist. @param isPhysical resolve links before `..` */
function changeDirectory(shell: Shell, word: string, isPhysical = shell.options.has('physical')): void {
  const { files, variables } = shell;
  let path = word.startsWith('/') ? '/' : shell.cwd;
  if (isPhysical) path = files.realPath(path) ?? path;
  for (const part of word.split('/')) {
    path = absolute(part || '.', path);
    const node = files.find(path);
    if (node?.kind !== 'folder') throw new BuiltinError(`${word}: ${notAFolderMessage(node)}`);
    if (isPhysical) path = files.realPath(path) ?? path;
  }
  variables.set('OLDPWD', shell.cwd);
  shell.cwd = path;
  variables.set('PWD', path);
}

function required(shell: Shell, name: string): string {
  const value = shell.variables.text(name);
  if (value === undefined) throw new BuiltinError(`${name} not set`);
  return value;
}

function findOnCdPath(shell: Shell, word: string): string | undefined {
  if (/^\.{0,2}(?:\/|$)/.test(word)) return undefined;
  const folders = shell.variables.text('CDPATH')?.split(':');
  const found = folders?.find(
    (folder) => shell.files.find(shell.path(`${folder || '.'}/${word}`))?.kind === 'folder',
  );
  return found ? `${found}/${word}` : undefined;
}

export function* cd(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'LPe');
  if (rest.length > 1) throw new BuiltinError('too many arguments');
  const [word = required(shell, 'HOME')] = rest;
  const other = word === '-' ? required(shell, 'OLDPWD') : findOnCdPath(shell, word);
  changeDirectory(shell, other ?? word, wantsPhysical(shell, letters));
  if (other !== undefined) yield* shell.write(1, `${shell.cwd}\n`);
  return 0;
}

function wantsPhysical(shell: Shell, letters: ReadonlySet<string>): boolean {
  return letters.has('P') || (shell.options.has('physical') && !letters.has('L'));
}

export function* pwd(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters } = builtinOptions(args, '', 'LP');
  const realPath = wantsPhysical(shell, letters) ? shell.files.realPath(shell.cwd) : undefined;
  yield* shell.write(1, `${realPath ?? shell.cwd}\n`);
  return 0;
}

export function* dirs(shell: Shell, args: readonly string[] = []): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'clpv');
  if (rest.length > 0) throw new BuiltinError(`${rest[0]}: invalid option`, 2);
  if (letters.has('c')) {
    shell.directoryStack.length = 0;
    return 0;
  }
  const home = letters.has('l') ? undefined : shell.variables.text('HOME');
  const paths = [shell.cwd, ...shell.directoryStack]
    .map((path) =>
      home && home !== '/' && `${path}/`.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path,
    )
    .map((path, i) => (letters.has('v') ? `${String(i).padStart(2)}  ${path}` : path));
  yield* shell.write(1, `${paths.join(letters.has('p') || letters.has('v') ? '\n' : ' ')}\n`);
  return 0;
}

export function* pushd(shell: Shell, args: readonly string[]): Fiber<number> {
  const [word, ...more] = builtinOptions(args, '', '').rest;
  if (more.length > 0) throw new BuiltinError('too many arguments');
  const target = word ?? shell.directoryStack[0];
  if (target === undefined) throw new BuiltinError('no other directory');
  const before = shell.cwd;
  changeDirectory(shell, target === '-' ? required(shell, 'OLDPWD') : target);
  if (word === undefined) shell.directoryStack.shift();
  shell.directoryStack.unshift(before);
  return yield* dirs(shell);
}

export function* popd(shell: Shell, args: readonly string[]): Fiber<number> {
  const [word] = builtinOptions(args, '', '').rest;
  if (word !== undefined) throw new BuiltinError(`${word}: invalid argument`, 2);
  const target = shell.directoryStack.shift();
  if (target === undefined) throw new BuiltinError('directory stack empty');
  changeDirectory(shell, target);
  return yield* dirs(shell);
}
