// Word expansion: braces, tildes, parameters, commands and arithmetic, then field splitting and globbing.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { escaped, isPattern } from '../../simulation/text/pattern.ts';
import { ShellError } from './errors.ts';
import { expandGlob, matchesPath } from './glob.ts';
import { checkSize } from './memory.ts';
import { expandParameter } from './parameters.ts';
import { rejoined } from './parser/braces.ts';
import type { Shell } from './shell.ts';
import { substituteCommand, substituteProcess } from './substitute.ts';
import type { Part, PartOf, Range, WordNode } from './syntax.ts';
import { expandArithmetic } from './variable-access.ts';
import { sizeOfText } from './variables.ts';

/** A part of an expanded word, or `next` for a field boundary. */
export type Piece =
  | {
      readonly text: string;
      /** Quoted text is not globbed, and forms a field even if it is empty. */
      readonly isQuoted: boolean;
      /** Whether field splitting applies. */
      readonly splits: boolean;
      /** For a separator between the items of a list: its text where nothing is split. */
      readonly joint?: string;
    }
  | 'next';

export function quoted(text: string): Piece {
  return { text, isQuoted: true, splits: false };
}

/** Fully expands words to the arguments of a command. */
export function* fieldsOf(shell: Shell, words: readonly WordNode[]): Fiber<string[]> {
  const fields: string[] = [];
  let size = 0;
  for (const word of words) {
    for (const single of wordsOf(shell, word)) {
      for (const { text, pattern } of split(yield* piecesOf(shell, single), separators(shell))) {
        for (const name of fileNames(shell, text, pattern)) {
          size += sizeOfText(name);
          checkSize(size);
          fields.push(name);
        }
      }
    }
  }
  return fields;
}

/** Expands a word to one string, without field splitting or globbing. */
export function* textOf(shell: Shell, word: WordNode): Fiber<string> {
  let text = '';
  for (const piece of yield* piecesOf(shell, word))
    text += piece === 'next' ? ' ' : (piece.joint ?? piece.text);
  return text;
}

/** Expands a word to a pattern in which quoted characters are literal. */
export function* patternOf(shell: Shell, word: WordNode, quote = escaped): Fiber<string> {
  let pattern = '';
  for (const piece of yield* piecesOf(shell, word)) {
    pattern += piece === 'next' ? ' ' : piece.isQuoted ? quote(piece.text) : piece.text;
  }
  return pattern;
}

export function* piecesOf(shell: Shell, { parts }: WordNode, isQuoted = false): Fiber<Piece[]> {
  const pieces: Piece[] = [];
  let size = 0;
  for (const part of parts) {
    for (const piece of yield* expandPart(shell, part, isQuoted)) {
      pieces.push(piece);
      if (piece === 'next') continue;
      checkSize(size);
      size += sizeOfText(piece.text);
      shell.produce(piece.text);
    }
  }
  return pieces;
}

function* expandPart(shell: Shell, part: Part, isQuoted: boolean): Fiber<readonly Piece[]> {
  const found = (text: string): readonly Piece[] => [{ text, isQuoted, splits: !isQuoted }];
  switch (part.type) {
    case 'Literal':
      return [{ text: part.value, isQuoted, splits: false }];
    case 'SingleQuoted':
    case 'Escaped':
      return [quoted(part.value)];
    case 'DoubleQuoted':
      // `""` is an empty field, but `"$@"` without items is no field.
      return part.parts.length === 0
        ? [quoted('')]
        : yield* piecesOf(shell, { type: 'Word', parts: part.parts }, true);
    case 'BadSubstitution':
      throw new ShellError(`${part.text}: bad substitution`);
    case 'ParameterExpansion':
      return yield* expandParameter(shell, part, isQuoted);
    case 'CommandSubstitution':
      return found(yield* substituteCommand(shell, part.body));
    case 'ArithmeticExpansion':
      return found(String(yield* expandArithmetic(shell, part.expression.text)));
    case 'ProcessSubstitution':
      return [quoted(yield* substituteProcess(shell, part))];
    case 'TildeExpansion':
      return [quoted(homeOf(shell, part))];
    case 'BraceExpansion':
      // Braces are literal where a word expands to one string.
      return [{ text: bracesText(part), isQuoted, splits: false }];
  }
}

function homeOf(shell: Shell, { user }: PartOf<'TildeExpansion'>): string {
  if (user === null) return shell.variables.text('HOME') ?? '/root';
  if (user === '+') return shell.cwd;
  if (user === '-') return shell.variables.text('OLDPWD') ?? '~-';
  return user === 'root' ? '/root' : `/home/${user}`;
}

// Braces.

/** Brace expansion. */
export function wordsOf(shell: Shell, word: WordNode): readonly WordNode[] {
  if (!shell.options.has('braceexpand') || !word.parts.some(({ type }) => type === 'BraceExpansion'))
    return [word];
  return expandBraces(word).map(({ parts }) => rejoined(parts));
}

function expandBraces(word: WordNode): readonly WordNode[] {
  const at = word.parts.findIndex(({ type }) => type === 'BraceExpansion');
  const part = word.parts[at];
  if (part?.type !== 'BraceExpansion') return [word];
  const before = word.parts.slice(0, at);
  const rest = expandBraces({ type: 'Word', parts: word.parts.slice(at + 1) });
  const items = part.items.flatMap((item): readonly (readonly Part[])[] =>
    item.type === 'Word'
      ? expandBraces(item.word).map(({ parts }) => parts)
      : rangeOf(item).map((value) => [{ type: 'Literal', value }]),
  );
  checkCount(items.length * rest.length);
  return items.flatMap((parts) =>
    rest.map((end): WordNode => ({ type: 'Word', parts: [...before, ...parts, ...end.parts] })),
  );
}

/** The maximum number of words from a brace expansion. */
const maxWords = 1_000_000;

/** @throws ShellError with the message of bash */
function checkCount(count: number): void {
  if (count > maxWords) {
    throw new ShellError(`brace expansion: failed to allocate memory for ${count} elements`);
  }
}

/** `{1..3}`, `{01..10..3}`, `{a..e}`. */
function rangeOf({ start, end, step }: Range): readonly string[] {
  const hasLetters = /[a-z]/i.test(start);
  const number = (text: string): number => (hasLetters ? text.charCodeAt(0) : Number(text));
  const [from, to] = [number(start), number(end)];
  const count = Math.floor(Math.abs(to - from) / step) + 1;
  checkCount(count);
  const isPadded = /^-?0\d/.test(start) || /^-?0\d/.test(end);
  const width = isPadded ? Math.max(start.length, end.length) : 0;
  return Array.from({ length: count }, (_, i) => {
    const value = from < to ? from + i * step : from - i * step;
    if (hasLetters) return String.fromCharCode(value);
    return value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0');
  });
}

function bracesText({ items }: PartOf<'BraceExpansion'>): string {
  const [first] = items;
  if (first?.type === 'Range') {
    const step = first.step === 1 ? '' : `..${first.step}`;
    return `{${first.start}..${first.end}${step}}`;
  }
  const texts = items.map((item) =>
    item.type === 'Word' ? item.word.parts.map((part) => ('value' in part ? part.value : '')).join('') : '',
  );
  return `{${texts.join(',')}}`;
}

// Fields.

interface Field {
  readonly text: string;
  /** The field as a glob pattern. */
  readonly pattern: string;
}

/** The field separators: `IFS`. */
export function separators(shell: Shell): string {
  return shell.variables.text('IFS') ?? ' \t\n';
}

function split(pieces: readonly Piece[], ifs: string): readonly Field[] {
  const fields: Field[] = [];
  let field: { text: string; pattern: string } | undefined;
  const finish = (): void => {
    if (field !== undefined) checkSize(fields.push(field) * sizeOfText(''));
    field = undefined;
  };
  const add = (text: string, isQuoted: boolean): void => {
    field ??= { text: '', pattern: '' };
    field.text += text;
    field.pattern += isQuoted ? escaped(text) : text;
  };
  const blank = [...ifs].filter((letter) => /[ \t\n]/.test(letter)).join('');
  for (const piece of pieces) {
    if (piece === 'next' || (piece.joint !== undefined && ifs === '')) finish();
    else if (!piece.splits || ifs === '') {
      if (piece.isQuoted || piece.text !== '') add(piece.text, piece.isQuoted);
    } else {
      for (const part of fieldsIn(piece.text, ifs, blank)) {
        if (part === 'blank') finish();
        else if (part === 'separator') {
          // Two adjacent separators enclose an empty field.
          field ??= { text: '', pattern: '' };
          finish();
        } else add(part.text, false);
      }
    }
  }
  finish();
  return fields;
}

/** Splits text at separators. Whitespace around a non-whitespace separator is part of it. */
function* fieldsIn(
  text: string,
  ifs: string,
  blank: string,
): Generator<{ readonly text: string } | 'blank' | 'separator'> {
  let begin = 0;
  for (let at = 0; at < text.length; at++) {
    if (!ifs.includes(text.charAt(at))) continue;
    if (at > begin) yield { text: text.slice(begin, at) };
    let isSeparator = false;
    while (at < text.length && ifs.includes(text.charAt(at))) {
      if (!blank.includes(text.charAt(at))) {
        if (isSeparator) break;
        isSeparator = true;
      }
      at += 1;
    }
    yield isSeparator ? 'separator' : 'blank';
    begin = at;
    at -= 1;
  }
  if (begin < text.length) yield { text: text.slice(begin) };
}

function fileNames(shell: Shell, text: string, pattern: string): readonly string[] {
  const { options, files, cwd } = shell;
  if (options.has('noglob') || !isPattern(pattern)) return [text];
  const ignored = shell.variables.text('GLOBIGNORE')?.match(/(?:\[:\w+:\]|[^:])+/g) ?? [];
  const found = expandGlob(
    pattern,
    cwd,
    files,
    ignored.length > 0 ? new Set([...options, 'dotglob']) : options,
  ).filter((path) => !ignored.some((each) => matchesPath(path, each)));
  if (found.length === 0 && options.has('failglob')) throw new ShellError(`no match: ${text}`);
  return found.length > 0 || options.has('nullglob') ? found : [text];
}
