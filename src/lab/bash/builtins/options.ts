// Shell options, positional parameters and aliases: `set`, `shopt`, `shift`, `getopts`, `alias`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { settingsText } from '../declaration-text.ts';
import { BuiltinError } from '../errors.ts';
import { optionLetters, optionsNotSimulated, setOptions, shoptOptions } from '../option-names.ts';
import { singleQuoted } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { setVariable } from '../variable-access.ts';
import { builtinOptions, checkAssignable, isInteger } from './arguments.ts';

export function* set(shell: Shell, args: readonly string[]): Fiber<number> {
  if (args.length === 0) yield* shell.write(1, settingsText(shell.variables.all));
  const rest = [...args];
  while (/^(?:-\w+|\+\w*)$/.test(rest[0] ?? '')) {
    const word = rest.shift() ?? '';
    const isOn = word.startsWith('-');
    for (const letter of word.slice(1)) {
      const option = letter === 'o' ? rest.shift() : optionLetters.get(letter);
      if (letter === 'o' && option === undefined) return yield* shopt(shell, [isOn ? '-o' : '-op']);
      if (option === undefined) throw new BuiltinError(`-${letter}: invalid option`, 2);
      if (!setOptions.includes(option)) throw new BuiltinError(`${option}: invalid option name`, 2);
      yield* change(shell, option, isOn);
    }
  }
  const end = rest[0] === '--' || rest[0] === '-' ? rest.shift() : undefined;
  if (end === '-') for (const option of ['xtrace', 'verbose']) shell.options.delete(option);
  if (end === '--' || rest.length > 0) shell.positional = rest;
  return 0;
}

function* change(shell: Shell, option: string, isOn: boolean): Fiber<void> {
  if (isOn) shell.options.add(option);
  else shell.options.delete(option);
  if (isOn && optionsNotSimulated.includes(option))
    yield* shell.printError(shell.omit('bash', { what: `the option ${option} has no effect in swarmlab` }));
}

export function* shopt(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest: names } = builtinOptions(args, '', 'opqsu');
  const known = letters.has('o') ? setOptions : shoptOptions;
  if (names.length === 0) {
    const listed = known.filter((name) => !letters.has(shell.options.has(name) ? 'u' : 's'));
    yield* shell.write(1, listed.map((name) => optionLine(shell, name, letters)).join(''));
  }
  let status = 0;
  for (const name of names) {
    if (!known.includes(name)) {
      yield* shell.printError(`shopt: ${name}: invalid shell option name`);
      status = 1;
    } else if (letters.has('s') || letters.has('u')) yield* change(shell, name, letters.has('s'));
    else {
      yield* shell.write(1, optionLine(shell, name, letters));
      if (!shell.options.has(name)) status = 1;
    }
  }
  return status;
}

function optionLine({ options }: Shell, name: string, letters: ReadonlySet<string>): string {
  const isOn = options.has(name);
  if (letters.has('q')) return '';
  if (!letters.has('p')) return `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`;
  if (letters.has('o')) return `set ${isOn ? '-' : '+'}o ${name}\n`;
  return `shopt ${isOn ? '-s' : '-u'} ${name}\n`;
}

export function* shift(shell: Shell, [count = '1']: readonly string[]): Fiber<number> {
  yield* [];
  if (!isInteger(count)) throw new BuiltinError(`${count}: numeric argument required`);
  if (Number(count) < 0) throw new BuiltinError(`${count}: shift count out of range`);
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
  let next = Math.max(1, Number(shell.variables.text('OPTIND')) || 1);
  const word = args[next - 1] ?? '';
  if (shell.optionLetter + 1 >= word.length) shell.optionLetter = 0;
  shell.variables.unset('OPTARG');
  const isOver = !/^-./.test(word) || word === '--';
  if (isOver) {
    shell.variables.set('OPTIND', String(word === '--' ? next + 1 : Math.min(next, args.length + 1)));
    shell.variables.set(name, '?');
    return 1;
  }
  const letter = word.charAt(shell.optionLetter + 1);
  const rest = word.slice(shell.optionLetter + 2);
  const at = letter === ':' ? -1 : letters.indexOf(letter, isSilent ? 1 : 0);
  const takesValue = at >= 0 && letters.charAt(at + 1) === ':';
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
  shell.variables.set('OPTIND', String(next));
  checkAssignable(name);
  yield* setVariable(shell, name, found);
  return 0;
}

export function* alias(shell: Shell, args: readonly string[]): Fiber<number> {
  const { rest } = builtinOptions(args, '', 'p');
  const names = rest.length === 0 ? [...shell.aliases.keys()].sort((a, b) => (a < b ? -1 : 1)) : rest;
  for (const word of names) {
    const at = word.indexOf('=');
    const text = shell.aliases.get(word);
    if (at > 0) shell.aliases.set(word.slice(0, at), word.slice(at + 1));
    else if (text !== undefined) yield* shell.write(1, `alias ${word}=${singleQuoted(text)}\n`);
    else throw new BuiltinError(`${word}: not found`);
  }
  return 0;
}

export function* unalias(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'a');
  if (args.length === 0) throw new BuiltinError('usage: unalias [-a] name [name ...]', 2);
  if (letters.has('a')) shell.aliases.clear();
  const missing = rest.filter((name) => !shell.aliases.delete(name));
  for (const name of missing) yield* shell.printError(`unalias: ${name}: not found`);
  return Number(missing.length > 0);
}
