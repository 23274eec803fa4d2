// Shell options, positional parameters and aliases: `set`, `shopt`, `shift`, `getopts`, `alias`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { optionLetters } from '../parameters.ts';
import { quotedWord, quoteIfNeeded } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { setVariable } from '../variable-access.ts';

const longOptions: ReadonlySet<string> = new Set([
  ...optionLetters.values(),
  ...[
    'pipefail',
    'posix',
    'vi',
    'emacs',
    'history',
    'histexpand',
    'ignoreeof',
    'monitor',
    'notify',
    'physical',
  ],
]);

export function* set(shell: Shell, args: readonly string[]): Fiber<number> {
  if (args.length === 0) {
    for (const [name, { value }] of shell.variables.all) {
      if (typeof value === 'string') yield* shell.write(1, `${name}=${quoteIfNeeded(value)}\n`);
    }
    return 0;
  }
  const rest = [...args];
  while (/^[-+]\w+$/.test(rest[0] ?? '')) {
    const word = rest.shift() ?? '';
    const isOn = word.startsWith('-');
    for (const letter of word.slice(1)) {
      const option = letter === 'o' ? rest.shift() : optionLetters.get(letter);
      if (letter === 'o' && option === undefined) {
        yield* showOptions(shell, isOn);
        return 0;
      }
      if (option === undefined || !longOptions.has(option)) {
        yield* shell.printError(
          `set: ${option === undefined ? `-${letter}: invalid option` : `${option}: invalid option name`}`,
        );
        return 2;
      }
      change(shell, option, isOn);
    }
  }
  if (rest[0] === '--' || rest[0] === '-') shell.positional = rest.slice(1);
  else if (rest.length > 0) shell.positional = rest;
  return 0;
}

function change(shell: Shell, option: string, isOn: boolean): void {
  if (isOn) shell.options.add(option);
  else shell.options.delete(option);
}

function* showOptions(shell: Shell, asTable: boolean): Fiber<void> {
  for (const option of [...longOptions].sort((a, b) => (a < b ? -1 : 1))) {
    const isOn = shell.options.has(option);
    yield* shell.write(
      1,
      asTable ? `${option.padEnd(15)}\t${isOn ? 'on' : 'off'}\n` : `set ${isOn ? '-' : '+'}o ${option}\n`,
    );
  }
}

const shellOptions: ReadonlySet<string> = new Set(
  `autocd cdspell checkwinsize cmdhist dotglob expand_aliases extglob failglob globstar histappend inherit_errexit
  lastpipe nocaseglob nocasematch nullglob promptvars sourcepath xpg_echo huponexit execfail`.split(/\s+/),
);

export function* shopt(shell: Shell, args: readonly string[]): Fiber<number> {
  const letters = args.filter((arg) => /^-\w+$/.test(arg)).join('');
  const names = args.filter((arg) => !arg.startsWith('-'));
  const known = letters.includes('o') ? longOptions : shellOptions;
  for (const name of names) {
    if (known.has(name)) continue;
    yield* shell.printError(`shopt: ${name}: invalid shell option name`);
    return 1;
  }
  if (/[su]/.test(letters)) {
    for (const name of names) change(shell, name, letters.includes('s'));
    return 0;
  }
  const shown = names.length > 0 ? names : [...known].sort((a, b) => (a < b ? -1 : 1));
  if (!letters.includes('q')) {
    for (const name of shown)
      yield* shell.write(1, `${name.padEnd(15)}\t${shell.options.has(name) ? 'on' : 'off'}\n`);
  }
  return names.every((name) => shell.options.has(name)) ? 0 : 1;
}

export function* shift(shell: Shell, [count = '1']: readonly string[]): Fiber<number> {
  yield* [];
  if (Number(count) > shell.positional.length) return 1;
  shell.positional = shell.positional.slice(Number(count));
  return 0;
}

export function* getopts(
  shell: Shell,
  [letters = '', name = '', ...given]: readonly string[],
): Fiber<number> {
  const args = given.length > 0 ? given : shell.positional;
  const isSilent = letters.startsWith(':');
  let next = Number(shell.variables.text('OPTIND') ?? 1);
  if (next !== shell.optionWord) shell.optionLetter = 0;
  const word = args[next - 1] ?? '';
  const isOver = !/^-./.test(word) || word === '--';
  if (isOver) {
    if (word === '--') shell.variables.set('OPTIND', String(next + 1));
    shell.variables.set(name, '?');
    return 1;
  }
  const letter = word.charAt(shell.optionLetter + 1);
  const rest = word.slice(shell.optionLetter + 2);
  const at = letter === ':' ? -1 : letters.indexOf(letter, isSilent ? 1 : 0);
  const takesValue = at >= 0 && letters.charAt(at + 1) === ':';
  shell.variables.unset('OPTARG');
  let found = letter;
  if (at < 0) {
    found = '?';
    if (isSilent) shell.variables.set('OPTARG', letter);
    else yield* shell.write(2, `${shell.name}: illegal option -- ${letter}\n`);
  } else if (takesValue) {
    const value = rest !== '' ? rest : args[next];
    if (rest === '' && value !== undefined) next += 1;
    if (value !== undefined) shell.variables.set('OPTARG', value);
    else {
      found = isSilent ? ':' : '?';
      if (isSilent) shell.variables.set('OPTARG', letter);
      else yield* shell.write(2, `${shell.name}: option requires an argument -- ${letter}\n`);
    }
  }
  if (takesValue || rest === '') {
    next += 1;
    shell.optionLetter = 0;
  } else shell.optionLetter += 1;
  shell.optionWord = next;
  shell.variables.set('OPTIND', String(next));
  yield* setVariable(shell, name, found);
  return 0;
}

export function* alias(shell: Shell, args: readonly string[]): Fiber<number> {
  const names = args.length === 0 ? [...shell.aliases.keys()] : args;
  for (const word of names) {
    const at = word.indexOf('=');
    const text = shell.aliases.get(word);
    if (at > 0) shell.aliases.set(word.slice(0, at), word.slice(at + 1));
    else if (text !== undefined) yield* shell.write(1, `alias ${word}=${quotedWord(text)}\n`);
    else {
      yield* shell.printError(`alias: ${word}: not found`);
      return 1;
    }
  }
  return 0;
}

export function* unalias(shell: Shell, args: readonly string[]): Fiber<number> {
  yield* [];
  if (args[0] === '-a') shell.aliases.clear();
  for (const name of args) shell.aliases.delete(name);
  return 0;
}
