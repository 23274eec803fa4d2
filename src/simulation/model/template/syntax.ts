// Parses the subset of Go's template language that template.ts evaluates. Errors are those of text/template.

import { ParseFailure } from '../failure.ts';
import { lex } from './lexer.ts';

/** `at` is the position of `source` in the template. */
export type Expression =
  | { readonly kind: 'literal'; readonly value: string }
  | { readonly kind: 'field'; readonly at: number; readonly source: string }
  | {
      readonly kind: 'call';
      readonly at: number;
      readonly source: string;
      readonly name: string;
      readonly args: readonly Expression[];
    };

interface Conditional {
  readonly kind: 'if';
  readonly condition: Expression;
  readonly body: Part[];
  readonly otherwise: Part[];
}

/** Literal text, or an action. */
export type Part = string | Expression | Conditional;

type Functions = Pick<ReadonlySet<string>, 'has'>;

/** An action: its trim marks and what is between them. Braces in a string do not end it. */
const action = /\{\{(- )?\s*((?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^"`])*?|.*?)\s*( -)?\}\}/gs;
const token = /"(?:[^"\\]|\\.)*"|`[^`]*`|[()]|[^\s()]+/g;
const fieldChain = /^(?:\.|(?:\.[\p{L}_][\p{L}\p{Nd}_]*)+)$/u;

const simulatedFunctions: readonly string[] = ['eq', 'ne', 'index'];
/** Go's other keywords and functions, and SwarmKit's `join`. */
const otherWords: readonly string[] =
  `block break continue define else end false if nil range template true with
  and call ge gt html join js le len lt not or print printf println slice urlquery`.split(/\s+/);

/**
 * @param functions the functions that this template may call besides Go's own
 * @throws ParseFailure
 */
export function parseTemplate(text: string, functions: Functions): readonly Part[] {
  const root: Part[] = [];
  /** The open conditionals, innermost last, each with the list that its `end` returns to. */
  const open: { readonly node: Conditional; readonly outer: Part[] }[] = [];
  let parts = root;
  let end = 0;
  let trims = false;
  const last = lex(text).at(-1);
  /** Go parses while it lexes, so an error in an earlier action comes first. */
  const checkTokensUpTo = (position: number): void => {
    if (last?.kind === 'error' && last.at <= position) throw failure(text, last.at, last.text);
  };
  for (const match of text.matchAll(action)) {
    const [whole, trimsBefore, content = '', trimsAfter] = match;
    const before = text.slice(end, match.index);
    const literal = trims ? before.trimStart() : before;
    parts.push(trimsBefore === undefined ? literal : literal.trimEnd());
    end = match.index + whole.length;
    trims = trimsAfter !== undefined;
    checkTokensUpTo(end - 1);

    const at = match.index + whole.indexOf(content, 2);
    const [keyword = ''] = /^(?:(?:else\s+)?if\b\s*|else$|end$)/.exec(content) ?? [];
    let outer = parts;
    if (keyword.startsWith('e')) {
      const inner = open.at(-1);
      if (inner === undefined)
        throw failure(text, at, `unexpected {{${keyword === 'end' ? 'end' : 'else'}}}`);
      if (keyword !== 'end' && parts !== inner.node.body)
        throw failure(text, at, 'expected end; found {{else}}');
      outer = inner.outer;
      parts = keyword === 'end' ? outer : inner.node.otherwise;
      // `else if` shares its `end` with the conditional that it continues.
      if (keyword !== 'else') open.pop();
      if (keyword === 'else' || keyword === 'end') continue;
    }
    const source = content.slice(keyword.length);
    if (source === '') throw failure(text, at, `missing value for ${keyword === '' ? 'command' : 'if'}`);
    const expression = parseExpression(text, at + keyword.length, source, functions);
    if (keyword === '') parts.push(expression);
    else {
      const node: Conditional = { kind: 'if', condition: expression, body: [], otherwise: [] };
      parts.push(node);
      open.push({ node, outer });
      parts = node.body;
    }
  }
  const rest = text.slice(end);
  checkTokensUpTo(text.length);
  if (open.length > 0) throw failure(text, text.length, 'unexpected EOF');
  return [...root, trims ? rest.trimStart() : rest];
}

function parseExpression(text: string, start: number, source: string, functions: Functions): Expression {
  const tokens = [...source.matchAll(token)].map((match) => ({ word: match[0], at: start + match.index }));
  const isFunction = (word: string): boolean => simulatedFunctions.includes(word) || functions.has(word);
  const unknown = tokens.find(
    ({ word }) => /^[a-z_]\w*$/i.test(word) && !isFunction(word) && !otherWords.includes(word),
  );
  if (unknown !== undefined) throw failure(text, unknown.at, `function "${unknown.word}" not defined`);

  const operand = (): Expression => {
    const { word, at } = tokens.shift() ?? { word: '', at: start };
    if (fieldChain.test(word)) return { kind: 'field', at, source: word };
    if (/^(["`]).*\1$/s.test(word)) return { kind: 'literal', value: unquoted(word) };
    const inner = word === '(' ? command() : undefined;
    if (inner === undefined || tokens.shift()?.word !== ')') throw notSimulated(text, start, source);
    return inner;
  };
  const command = (): Expression => {
    const [first] = tokens;
    if (first === undefined || !isFunction(first.word)) return operand();
    tokens.shift();
    const args: Expression[] = [];
    while (tokens.length > 0 && tokens[0]?.word !== ')') args.push(operand());
    const call = text.slice(first.at, tokens[0]?.at ?? start + source.length);
    return { kind: 'call', at: first.at, source: call, name: first.word, args };
  };
  const expression = command();
  if (tokens.length > 0) throw notSimulated(text, start, source);
  return expression;
}

export function notSimulated(text: string, at: number, source: string): ParseFailure {
  return failure(
    text,
    at,
    `only fields, if, eq, ne and index .Service.Labels are simulated, not {{${source}}}`,
  );
}

function failure(text: string, at: number, reason: string): ParseFailure {
  return new ParseFailure(`template: expansion:${lineOf(text, at)}: ${reason}`);
}

/** The text of a Go string literal. */
function unquoted(text: string): string {
  return text.slice(1, -1).replace(/\\(.)/g, text.startsWith('"') ? '$1' : '\\$1');
}

export function lineOf(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}
