// Expands the words of a command: variables, arithmetic, field splitting and file name patterns.

import { ArithmeticError, evaluate } from '../../text/arithmetic.ts';
import { escaped, isPattern, matchesShellPattern, stripPattern, unescaped } from '../../text/pattern.ts';
import { maxTextLength } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Shell } from '../state.ts';
import type { System } from '../system.ts';
import { type Part, ShellError, type Word } from './syntax.ts';

function getVariable(system: System, shell: Shell, name: string): string | undefined {
  if (/^\d+$/.test(name)) return name === '0' ? shell.name : shell.args[Number(name) - 1];
  switch (name) {
    case '?':
      return String(shell.status);
    case '$':
      return String(shell.pid);
    case '!':
      return shell.lastJob === 0 ? undefined : String(shell.lastJob);
    case '#':
      return String(shell.args.length);
    case '@':
    case '*':
      return shell.args.join(' ');
    case 'RANDOM':
      return String(system.host.random(2 ** 15));
    default:
      return system.proc.env.get(name) ?? shell.variables.get(name);
  }
}

export function setVariable({ proc: { env } }: System, shell: Shell, name: string, value: string): void {
  if (name === 'IFS') throw new NotSimulated("the shell's IFS");
  (env.has(name) ? env : shell.variables).set(name, value);
}

/** Expands a word without splitting it, as in an assignment. */
export function expandText(system: System, shell: Shell, word: Word): string {
  return limited(word.map((part) => expandPart(system, shell, part)).join(''));
}

/** Expands a word to a pattern, in which quoted characters are literal. */
export function expandPattern(system: System, shell: Shell, word: Word): string {
  return word.map((part) => asPattern(expandPart(system, shell, part), part.quoted)).join('');
}

/** Expands words to the arguments of a command. */
export function expandWords(system: System, shell: Shell, words: readonly Word[]): string[] {
  return words.flatMap((word) => fieldsOf(system, shell, word)).flatMap((field) => matchFiles(system, field));
}

/** The fields of a word, as patterns. */
function fieldsOf(system: System, shell: Shell, word: Word): readonly string[] {
  const fields: string[] = [];
  let current: string | undefined;
  for (const [at, part] of word.entries()) {
    const isHome = at === 0 && part.kind === 'text' && !part.quoted && part.text === '~';
    const isArguments = part.kind === 'variable' && part.name === '@' && part.operator === '' && part.quoted;
    const value = isHome ? (system.proc.env.get('HOME') ?? '~') : limited(expandPart(system, shell, part));
    const isSplit = !part.quoted && part.kind !== 'text';
    const pieces = isArguments ? shell.args : isSplit ? value.split(/[ \t\n]+/) : [value];
    for (const [index, piece] of pieces.entries()) {
      if (index > 0 && current !== undefined) fields.push(current);
      if (index > 0) current = undefined;
      if (piece !== '' || part.quoted) current = (current ?? '') + asPattern(piece, part.quoted);
    }
  }
  return current === undefined ? fields : [...fields, current];
}

function asPattern(text: string, quoted: boolean): string {
  return quoted ? escaped(text) : text.replace(/[\\()]/g, '\\$&');
}

/** Expands a pattern in the last component of a path. */
function matchFiles(system: System, field: string): readonly string[] {
  const text = unescaped(field);
  // A lone `[` is the name of a command.
  if (!isPattern(field) || !/[*?]|\[.+\]/.test(field) || text.includes('://')) return [text];
  const at = field.lastIndexOf('/') + 1;
  const [folder, pattern] = [field.slice(0, at), field.slice(at)];
  if (isPattern(folder)) throw new NotSimulated(`the pattern ${text}`);
  const path = system.path(unescaped(folder));
  const found = system.files
    .list(path)
    .filter(
      (name) => (!name.startsWith('.') || pattern.startsWith('.')) && matchesShellPattern(name, pattern),
    );
  if (pattern === '*') system.files.listedWhole.add(path);
  return found.length === 0 ? [text] : found.map((name) => unescaped(folder) + name);
}

function expandPart(system: System, shell: Shell, part: Part): string {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'output':
      return shell.outputs[part.index] ?? '';
    case 'arithmetic':
      return calculate(system, shell, expandText(system, shell, part.word));
    case 'variable':
      return expandVariable(system, shell, part);
  }
}

function calculate(system: System, shell: Shell, expression: string): string {
  try {
    const value = evaluate(expression, {
      get: (name) => getVariable(system, shell, name) ?? '',
      set: (name, _subscript, text) => setVariable(system, shell, name, text),
    });
    return String(value);
  } catch (error) {
    if (!(error instanceof ArithmeticError)) throw error;
    throw new ShellError(
      error.message.includes('division by 0') ? 'divide by zero' : 'arithmetic syntax error',
    );
  }
}

function expandVariable(
  system: System,
  shell: Shell,
  { name, operator, word }: Extract<Part, { readonly kind: 'variable' }>,
): string {
  const value = getVariable(system, shell, name);
  const isSet = operator.startsWith(':') ? Boolean(value) : value !== undefined;
  const operand = (): string => expandText(system, shell, word);
  if (operator.endsWith('+')) return isSet ? operand() : '';
  if (/[-=?]$/.test(operator) && !isSet) {
    const text = operand();
    if (operator.endsWith('?')) {
      throw new ShellError(`${name}: ${text || `parameter not set${operator === ':?' ? ' or null' : ''}`}`);
    }
    if (operator.endsWith('=')) setVariable(system, shell, name, text);
    return text;
  }
  if (value === undefined && shell.options.has('nounset')) throw new ShellError(`${name}: parameter not set`);
  if (operator === 'length') return String([...(value ?? '')].length);
  if (!/[#%]/.test(operator)) return value ?? '';
  const side = operator.startsWith('#') ? 'prefix' : 'suffix';
  return stripPattern(value ?? '', expandPattern(system, shell, word), side, operator.length === 2);
}

function limited(text: string): string {
  if (text.length > maxTextLength) throw new NotSimulated('a word of more than 16 MB');
  return text;
}
