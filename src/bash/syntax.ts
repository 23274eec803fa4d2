// Scripts as trees. just-bash reads them; what it has no word for, `select`, is read as a `for` with a mark on its variable.

import { parse, type ScriptNode, type StatementNode, serialize, type WordNode } from 'just-bash';

export type { ScriptNode, StatementNode, WordNode };
export type PipelineNode = StatementNode['pipelines'][number];
export type CommandNode = PipelineNode['commands'][number];
export type Command<Type extends CommandNode['type']> = Extract<CommandNode, { type: Type }>;
export type Redirection = Command<'SimpleCommand'>['redirections'][number];
export type Assignment = Command<'SimpleCommand'>['assignments'][number];
export type Condition = Command<'ConditionalCommand'>['expression'];
export type Part = WordNode['parts'][number];
export type PartOf<Type extends Part['type']> = Extract<Part, { type: Type }>;

/** Before the variable of a `for` that was a `select`. */
export const selectMark = '__select__';

/** What is no bash, in its words. */
export class SyntaxProblem extends Error {
  override readonly name = 'SyntaxProblem';
  readonly line: number;
  /** There is no more of the text, and there would have to be. */
  readonly atEnd: boolean;

  constructor(message: string, line: number, atEnd: boolean) {
    super(message);
    this.line = line;
    this.atEnd = atEnd;
  }
}

/** @throws SyntaxProblem */
export function read(text: string): ScriptNode {
  // What Windows ends lines with.
  let source = text.replaceAll('\r\n', '\n');
  // The parser never comes to the end of such a word, which is none of bash.
  if (/\}\S*\$\{\[/.test(source)) throw new SyntaxProblem('bad substitution', 1, false);
  for (;;) {
    try {
      return parse(source);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const marked = withoutSelect(source, error.message) ?? withoutLoneGroup(source, error.message);
      if (marked === undefined) throw problem(error.message, source);
      source = marked;
    }
  }
}

/** The text with the `select` that the message complains of as a `for`; undefined when it is about something else. */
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

/** The text with quotes around nothing before the `!(` that the parser takes for no word; undefined when it complains of something else. */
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

function problem(message: string, source: string): SyntaxProblem {
  const last = source.split('\n').length + (source.endsWith('\n') ? 0 : 1);
  const [, row, column, said = message] =
    /^(?:Parse error at |line )(\d+)(?::(\d+))?: (.*)$/s.exec(message) ?? [];
  const line = Number(row ?? last);
  if (/got EOF|unexpected end of/i.test(said)) {
    return new SyntaxProblem('syntax error: unexpected end of file', last, true);
  }
  const [, token] = /got (\w+)/.exec(said) ?? [];
  if (token !== undefined) {
    return new SyntaxProblem(`syntax error near unexpected token \`${token.toLowerCase()}'`, line, false);
  }
  // A body that is to come: the complaint is about the word after it, which is not there.
  const rest = source
    .split('\n')
    .slice(line - 1)
    .join('\n')
    .slice(Number(column ?? 1) - 1);
  const isAtEnd = column !== undefined && rest.trim() === '';
  return new SyntaxProblem(said, line, isAtEnd || /unexpected EOF|unterminated/i.test(said));
}

/** The delimiter of a here-document that the text leaves open; undefined if there is none, or if the text does not parse. */
export function openHeredoc(text: string): string | undefined {
  if (!text.includes('<<')) return undefined;
  try {
    return openHeredocIn(read(`${text}\n`));
  } catch (error) {
    if (error instanceof SyntaxProblem) return undefined;
    throw error;
  }
}

function openHeredocIn(node: unknown): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  if ('terminated' in node && node.terminated === false && 'delimiter' in node) return String(node.delimiter);
  return Object.values(node)
    .map(openHeredocIn)
    .find((delimiter) => delimiter !== undefined);
}

const texts = new Map<string, WordNode>();

/** A text in which variables and commands are expanded, and quotes are characters: what here-documents and arithmetic have. */
export function readText(text: string): WordNode {
  const known = texts.get(text);
  if (known !== undefined) return known;
  const [statement] = parse(`: <<__text__\n${text}\n__text__`).statements;
  const [command] = statement?.pipelines[0]?.commands ?? [];
  const target = command?.type === 'SimpleCommand' ? command.redirections[0]?.target : undefined;
  if (target?.type !== 'HereDoc') throw new SyntaxProblem('bad substitution', 1, false);
  const parts = [...target.content.parts];
  const last = parts.pop();
  // The line break is the one before the end of the here-document.
  if (last?.type === 'Literal') parts.push({ ...last, value: last.value.replace(/\n$/, '') });
  const word: WordNode = { type: 'Word', parts };
  if (texts.size > mostTexts) texts.clear();
  texts.set(text, word);
  return word;
}

/** Texts that are kept as they were read: loops read the same ones again. */
const mostTexts = 1_000;

/** A command as it could be typed. */
export function sourceOf(statement: StatementNode): string {
  return serialize({ type: 'Script', statements: [{ ...statement, background: false }] }).trim();
}

export function commandText(command: CommandNode): string {
  const pipelines = [{ type: 'Pipeline' as const, commands: [command], negated: false }];
  return sourceOf({ type: 'Statement', pipelines, operators: [], background: false });
}

/** The text of `((a - b))`, which the parser takes for a command `a` in two subshells; undefined for what is none. */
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
