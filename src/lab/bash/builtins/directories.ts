// The working directory: `cd`, `pwd`, `pushd`, `popd` and `dirs`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { notAFolderMessage } from '../files.ts';
import type { Shell } from '../shell.ts';

function* changeDirectory(shell: Shell, word: string, name: string): Fiber<boolean> {
  const path = shell.path(word);
  const node = shell.files.find(path);
  if (node?.kind !== 'folder') {
    yield* shell.printError(`${name}: ${word}: ${notAFolderMessage(node)}`);
    return false;
  }
  shell.variables.set('OLDPWD', shell.cwd);
  shell.cwd = path;
  shell.variables.set('PWD', path);
  return true;
}

export function* cd(shell: Shell, args: readonly string[]): Fiber<number> {
  const words = args.filter((arg) => !/^-[LPe]+$|^--$/.test(arg));
  const [word = shell.variables.text('HOME') ?? '/root', ...more] = words;
  if (more.length > 0) {
    yield* shell.printError('cd: too many arguments');
    return 1;
  }
  if (word !== '-') return Number(!(yield* changeDirectory(shell, word || '.', 'cd')));
  const before = shell.variables.text('OLDPWD');
  if (before === undefined) {
    yield* shell.printError('cd: OLDPWD not set');
    return 1;
  }
  if (!(yield* changeDirectory(shell, before, 'cd'))) return 1;
  yield* shell.write(1, `${shell.cwd}\n`);
  return 0;
}

export function* pwd(shell: Shell, args: readonly string[]): Fiber<number> {
  yield* shell.write(
    1,
    `${args.includes('-P') ? (shell.files.realPath(shell.cwd) ?? shell.cwd) : shell.cwd}\n`,
  );
  return 0;
}

export function* dirs(shell: Shell): Fiber<number> {
  yield* shell.write(1, `${[shell.cwd, ...shell.directoryStack].join(' ')}\n`);
  return 0;
}

export function* pushd(shell: Shell, [word]: readonly string[]): Fiber<number> {
  const target = word ?? shell.directoryStack[0];
  if (target === undefined) {
    yield* shell.printError('pushd: no other directory');
    return 1;
  }
  const before = shell.cwd;
  if (!(yield* changeDirectory(shell, target, 'pushd'))) return 1;
  if (word === undefined) shell.directoryStack.shift();
  shell.directoryStack.unshift(before);
  return yield* dirs(shell);
}

export function* popd(shell: Shell): Fiber<number> {
  const target = shell.directoryStack.shift();
  if (target === undefined) {
    yield* shell.printError('popd: directory stack empty');
    return 1;
  }
  return (yield* changeDirectory(shell, target, 'popd')) ? yield* dirs(shell) : 1;
}
