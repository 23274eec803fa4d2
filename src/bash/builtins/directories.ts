// The working directory: `cd`, `pwd`, `pushd`, `popd` and `dirs`.

import type { Fiber } from '../../engine/fiber.ts';
import { whyNoFolder } from '../files.ts';
import type { Shell } from '../shell.ts';

function* changeDirectory(shell: Shell, word: string, name: string): Fiber<boolean> {
  const path = shell.path(word);
  const node = shell.files.find(path);
  if (node?.kind !== 'folder') {
    yield* shell.complain(`${name}: ${word}: ${whyNoFolder(node)}`);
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
    yield* shell.complain('cd: too many arguments');
    return 1;
  }
  if (word !== '-') return Number(!(yield* changeDirectory(shell, word || '.', 'cd')));
  const before = shell.variables.text('OLDPWD');
  if (before === undefined) {
    yield* shell.complain('cd: OLDPWD not set');
    return 1;
  }
  if (!(yield* changeDirectory(shell, before, 'cd'))) return 1;
  yield* shell.write(1, `${shell.cwd}\n`);
  return 0;
}

export function* pwd(shell: Shell, args: readonly string[]): Fiber<number> {
  yield* shell.write(1, `${args.includes('-P') ? (shell.files.real(shell.cwd) ?? shell.cwd) : shell.cwd}\n`);
  return 0;
}

export function* dirs(shell: Shell): Fiber<number> {
  yield* shell.write(1, `${[shell.cwd, ...shell.places].join(' ')}\n`);
  return 0;
}

export function* pushd(shell: Shell, [word]: readonly string[]): Fiber<number> {
  const target = word ?? shell.places[0];
  if (target === undefined) {
    yield* shell.complain('pushd: no other directory');
    return 1;
  }
  const before = shell.cwd;
  if (!(yield* changeDirectory(shell, target, 'pushd'))) return 1;
  if (word === undefined) shell.places.shift();
  shell.places.unshift(before);
  return yield* dirs(shell);
}

export function* popd(shell: Shell): Fiber<number> {
  const target = shell.places.shift();
  if (target === undefined) {
    yield* shell.complain('popd: directory stack empty');
    return 1;
  }
  return (yield* changeDirectory(shell, target, 'popd')) ? yield* dirs(shell) : 1;
}
