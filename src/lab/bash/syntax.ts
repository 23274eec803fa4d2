// Parses scripts with just-bash. It does not support `select`, which is parsed as a `for` with a marked
// variable.

import { parse, type ScriptNode, type StatementNode, serialize, type WordNode } from 'just-bash';
import { restoreArrays, withArrayMarks, withoutArrayMarks } from './array-arguments.ts';
import { correctHeredocs, expandableParts } from './here-documents.ts';
import { correctLines } from './line-numbers.ts';
import { correctWords, quoteGuard } from './words.ts';

export type { ScriptNode, StatementNode, WordNode };
export type PipelineNode = StatementNode['pipelines'][number];
export type CommandNode = PipelineNode['commands'][number];
export type Command<Type extends CommandNode['type']> = Extract<CommandNode, { type: Type }>;
export type Redirection = Command<'SimpleCommand'>['redirections'][number];
export type Assignment = Command<'SimpleCommand'>['assignments'][number];
export type Condition = Command<'ConditionalCommand'>['expression'];
export type Part = WordNode['parts'][number];
export type PartOf<Type extends Part['type']> = Extract<Part, { type: Type }>;

/** The prefix of the variable of a `for` that was a `select`. */
export const selectMark = '__select__';

/** A syntax error, worded as in bash. */
export class ShellSyntaxError extends Error {
  override readonly name = 'ShellSyntaxError';
  readonly line: number;
  /** The input ended in the middle of a command. */
  readonly atEnd: boolean;

  constructor(message: string, line: number, atEnd: boolean) {
    super(message);
    this.line = line;
    this.atEnd = atEnd;
  }
}

/** @throws ShellSyntaxError */
export function parseBash(text: string): ScriptNode {
  // Normalise Windows line endings.
  const source = text.replaceAll('\r\n', '\n');
  const script = parseSource(source);
  if (source.includes('<<')) correctHeredocs(script, source, parseSource, parseExpandableText);
  return script;
}

/** In characters. */
const minLongScript = 10_000;
let lastLongScript: { readonly text: string; readonly script: ScriptNode } | undefined;

/**
 * As `parseBash`, for callers that leave the tree as it is. A long script that calls itself, as an exported test does
 * for each command of its workload, is parsed once.
 * @throws ShellSyntaxError
 */
export function parseScript(text: string): ScriptNode {
  if (text.length < minLongScript) return parseBash(text);
  if (lastLongScript?.text !== text) lastLongScript = { text, script: parseBash(text) };
  return lastLongScript.script;
}

function parseSource(original: string): ScriptNode {
  let source = withArrayMarks(original);
  const hasArrays = source !== original;
  // The parser loops forever on such a word, which is invalid in bash too.
  if (/\}\S*\$\{\[/.test(source)) throw new ShellSyntaxError('bad substitution', 1, false);
  const guarded = source.match(guards)
    ? source
    : source.replace(beforeBraces, braceGuard).replace(/\$'/g, (start) => start + quoteGuard);
  const isGuarded = guarded !== source;
  const unmarked = (each: string): string => withoutArrayMarks(isGuarded ? each.replace(guards, '') : each);
  source = guarded;
  for (;;) {
    try {
      const script = parse(source);
      correctLines(script, source);
      if (/\$'|=~|\[.*\\/.test(source)) correctWords(script);
      if (hasArrays) restoreArrays(script, original, parseIfValid);
      if (hasArrays || isGuarded) changeStrings(script, unmarked);
      return script;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const marked =
        withoutSelect(source, error.message) ??
        withoutLoneGroup(source, error.message) ??
        withoutFalseAssignment(source, error.message);
      if (marked === undefined) throw problem(unmarked(error.message), source);
      source = marked;
    }
  }
}

function parseIfValid(text: string): ScriptNode | undefined {
  try {
    return parseBash(text);
  } catch (error) {
    if (error instanceof ShellSyntaxError) return undefined;
    throw error;
  }
}

/**
 * In a word that begins with a brace, the parser ignores quotes and backslashes. So such a word gets a character in front,
 * which is taken out of the tree again, also where it was in a string and no word.
 */
const braceGuard = '\ufdd0';
const guards = new RegExp(`[${braceGuard}${quoteGuard}]`, 'g');
const beforeBraces = /(?<=^|[\s;&|(<>`])(?=\{(?!\\\n)[^\s;&|<>]{0,200}[\\"'$`])/g;

function changeStrings(node: object, change: (text: string) => string): void {
  for (const [key, value] of Object.entries(node)) {
    if (typeof value === 'string') Reflect.set(node, key, change(value));
    else if (typeof value === 'object' && value !== null) changeStrings(value, change);
  }
}

/** Rewrites the `select` that a parser error points at to a `for`; undefined for any other error. */
function withoutSelect(source: string, message: string): string | undefined {
  const [, row, column] = /error at (\d+):(\d+): .*`select'/.exec(message) ?? [];
  if (row === undefined) return undefined;
  const lines = source.split('\n');
  const line = lines[Number(row) - 1] ?? '';
  const at = Number(column) - 1;
  const changed = line.slice(at).replace(/^select(\s+)/, `for$1${selectMark}`);
  if (changed === line.slice(at)) return undefined;
  lines[Number(row) - 1] = line.slice(0, at) + changed;
  return lines.join('\n');
}

/** Inserts `''` before a `!(` that the parser does not accept as a word; undefined for any other error. */
function withoutLoneGroup(source: string, message: string): string | undefined {
  const [, row, column] = /error at (\d+):(\d+): .*(?:`\('|got LPAREN)/.exec(message) ?? [];
  const lines = source.split('\n');
  const line = lines[Number(row) - 1];
  const at = Number(column) - 2;
  if (line === undefined || line.slice(at, at + 2) !== '!(' || /["'\w]/.test(line.charAt(at - 1)))
    return undefined;
  lines[Number(row) - 1] = `${line.slice(0, at)}''${line.slice(at)}`;
  return lines.join('\n');
}

/**
 * Inserts `''` before a word such as `a=1` after `for x in`, `case` or `<<<`, which the parser takes for an assignment;
 * undefined for any other error.
 */
function withoutFalseAssignment(source: string, message: string): string | undefined {
  const [, row, column] =
    /error at (\d+):(\d+): Expected (?:DO, got ASSIGNMENT_WORD|word after 'case'|redirection target)/.exec(
      message,
    ) ?? [];
  const lines = source.split('\n');
  const line = lines[Number(row) - 1];
  const at = Number(column) - 1;
  if (line === undefined || !/^\w+(?:\[.*\])?\+?=/.test(line.slice(at))) return undefined;
  lines[Number(row) - 1] = `${line.slice(0, at)}''${line.slice(at)}`;
  return lines.join('\n');
}

function problem(message: string, source: string): ShellSyntaxError {
  const last = source.split('\n').length + (source.endsWith('\n') ? 0 : 1);
  const [, row, column, detail = message] =
    /^(?:Parse error at |line )(\d+)(?::(\d+))?: (.*)$/s.exec(message) ?? [];
  const line = Number(row ?? last);
  if (/got EOF|unexpected end of/i.test(detail)) {
    return new ShellSyntaxError('syntax error: unexpected end of file', last, true);
  }
  const [, token] = /got (\w+)/.exec(detail) ?? [];
  if (token !== undefined) {
    return new ShellSyntaxError(`syntax error near unexpected token \`${token.toLowerCase()}'`, line, false);
  }
  // If nothing follows the error's position, the command's body is still to come.
  const rest = source
    .split('\n')
    .slice(line - 1)
    .join('\n')
    .slice(Number(column ?? 1) - 1);
  const isAtEnd = column !== undefined && rest.trim() === '';
  if (isAtEnd && detail === 'Expected redirection target')
    return new ShellSyntaxError("syntax error near unexpected token `newline'", line, false);
  return new ShellSyntaxError(detail, line, isAtEnd || /unexpected EOF|unterminated/i.test(detail));
}

/** The delimiter of a here-document that the text leaves open; undefined if there is none, or if the text does not parse. */
export function openHeredoc(text: string): string | undefined {
  return text.includes('<<') ? openHeredocIn(parseIfValid(`${text}\n`)) : undefined;
}

function openHeredocIn(node: unknown): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  if ('terminated' in node && node.terminated === false && 'delimiter' in node) return String(node.delimiter);
  return Object.values(node)
    .map(openHeredocIn)
    .find((delimiter) => delimiter !== undefined);
}

const parsedTexts = new Map<string, WordNode>();

/**
 * Parses text as in a here-document or in arithmetic: variables and commands are expanded, and quotes are
 * literal.
 */
export function parseExpandableText(text: string): WordNode {
  const known = parsedTexts.get(text);
  if (known !== undefined) return known;
  const word: WordNode = { type: 'Word', parts: expandableParts(text, parseIfValid) };
  if (parsedTexts.size > maxParsedTexts) parsedTexts.clear();
  parsedTexts.set(text, word);
  return word;
}

/** The size of the parse cache. Loops parse the same texts repeatedly. */
const maxParsedTexts = 1_000;

/** The source text of a statement. */
export function sourceOf(statement: StatementNode): string {
  return serialize({ type: 'Script', statements: [{ ...statement, background: false }] }).trim();
}

export function commandText(command: CommandNode): string {
  const pipelines = [{ type: 'Pipeline' as const, commands: [command], negated: false }];
  return sourceOf({ type: 'Statement', pipelines, operators: [], background: false });
}

/**
 * The text of `((a - b))`, which the parser mistakes for a command in two subshells; undefined for a real
 * subshell.
 */
export function misreadArithmetic({ body }: Command<'Subshell'>): string | undefined {
  const [inner] = body[0]?.pipelines[0]?.commands ?? [];
  if (body.length !== 1 || inner?.type !== 'Subshell') return undefined;
  const [command] = inner.body[0]?.pipelines[0]?.commands ?? [];
  if (command?.type !== 'SimpleCommand') return undefined;
  const [sign] = command.args[0]?.parts ?? [];
  if (sign?.type !== 'Literal' || sign.value !== '-') return undefined;
  return serialize({ type: 'Script', statements: inner.body }).trim();
}

export function literal(value: string): WordNode {
  return { type: 'Word', parts: [{ type: 'Literal', value }] };
}
