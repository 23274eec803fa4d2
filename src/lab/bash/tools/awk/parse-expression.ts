// Parses the expressions of awk.

import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import { takeCharacterEscape } from '../../../../simulation/text/regex.ts';
import { Scanner } from '../../../../simulation/text/text.ts';
import { builtinArities, type Expression, isTarget, type Target } from './syntax.ts';

const space = /(?:[ \t\r]|\\\r?\n|#.*)*/y;
const tokenPattern =
  /[A-Za-z_]\w*|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|\*\*=?|\+\+|--|&&|\|\||>>|!~|[-+*/%^<>=!]=|[\s\S]|$/y;
const keywords =
  /^(?:BEGIN|END|break|continue|delete|do|else|exit|for|func|function|if|in|next|nextfile|printf?|return|while)$/;
/** Names with a meaning in gawk. Treating them as plain variables or functions would give wrong results. */
const gawkOnly =
  /^(?:ARGIND|BEGINFILE|ENDFILE|FIELDWIDTHS|FPAT|PROCINFO|and|atan2|compl|cos|exp|isarray|log|lshift|or|patsplit|rshift|sin|switch|typeof|xor)$/;

/** Binary operators that associate to the left, from the lowest precedence to the highest. */
const levels: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['in'],
  ['~', '!~'],
  ['<', '<=', '==', '!=', '>=', '>'],
  ['|'],
  [' '],
  ['+', '-'],
  ['*', '/', '%'],
];
export const concatenationLevel = levels.findIndex((operators) => operators.includes(' '));

/** Resolves the escape sequences of a string literal, or of a value on the command line. */
export function unescaped(text: string): string {
  const scanner = new Scanner(text);
  let result = '';
  while (!scanner.isAtEnd) {
    if (scanner.take(/\\\n/y)) continue;
    result +=
      scanner.take(/[^\\]{1,4096}/y) ??
      (scanner.take(/\\(?=.)/y) && takeCharacterEscape(scanner, 'awk')) ??
      scanner.next();
  }
  return result;
}

export class ExpressionParser extends Scanner {
  /** The names of the user's functions that are called. */
  protected readonly called = new Set<string>();
  /** In the arguments of `print`, `>` and `|` redirect. */
  protected isInPrint = false;

  /** The next token; empty at the end. */
  protected get token(): string {
    this.take(space);
    return this.peek(tokenPattern) ?? '';
  }

  /** Takes the next token if it is one of these. */
  protected accept(...tokens: readonly string[]): string | undefined {
    const { token } = this;
    if (!tokens.includes(token)) return undefined;
    this.at += token.length;
    return token;
  }

  protected expect(token: string): void {
    if (this.accept(token) === undefined) throw this.syntaxError();
  }

  protected skipNewlines(): void {
    while (this.accept('\n'));
  }

  protected syntaxError(): ToolFailure {
    const line = this.text.slice(0, this.at).split('\n').length;
    const place = this.token.trim() === '' ? 'the end of the line' : `'${this.token}'`;
    return new ToolFailure(`line ${line}: syntax error at ${place}`, 1);
  }

  protected name(): string {
    const { token } = this;
    if (gawkOnly.test(token)) throw unsupported(`'${token}'`);
    if (!/^[A-Za-z_]/.test(token) || keywords.test(token)) throw this.syntaxError();
    this.at += token.length;
    return token;
  }

  protected list(): Expression[] {
    const items = [this.expression()];
    while (this.accept(',')) {
      this.skipNewlines();
      items.push(this.expression());
    }
    return items;
  }

  /** A list up to a closing bracket. */
  protected enclosed(closer: string): readonly Expression[] {
    const { isInPrint } = this;
    this.isInPrint = false;
    const items = this.token === closer ? [] : this.list();
    this.expect(closer);
    this.isInPrint = isInPrint;
    return items;
  }

  protected expression(): Expression {
    const test = this.binary(0);
    if (!this.accept('?')) return test;
    this.skipNewlines();
    const yes = this.expression();
    this.expect(':');
    this.skipNewlines();
    return { kind: 'conditional', test, yes, no: this.expression() };
  }

  protected binary(level: number): Expression {
    const operators = levels[level]?.filter((each) => !this.isInPrint || (each !== '>' && each !== '|'));
    if (operators === undefined) return this.#unary();
    let left = this.binary(level + 1);
    for (;;) {
      const operator =
        level === concatenationLevel && this.#startsOperand() ? ' ' : this.accept(...operators);
      if (operator === undefined) return left;
      if (operator === '&&' || operator === '||') this.skipNewlines();
      if (operator === 'in')
        left = { kind: 'in', keys: left.kind === 'group' ? left.items : [left], name: this.name() };
      else if (operator === '|') {
        this.expect('getline');
        left = { kind: 'getline', target: this.#getlineTarget(), source: { mode: '|', name: left } };
      } else left = { kind: 'binary', operator, left, right: this.binary(level + 1) };
    }
  }

  #startsOperand(): boolean {
    return /^(?:[\w"$(]|\.\d|!$|\+\+|--)/.test(this.token) && !keywords.test(this.token);
  }

  #unary(): Expression {
    const operator = this.accept('!', '-', '+');
    if (operator !== undefined) return { kind: 'unary', operator, operand: this.#unary() };
    const left = this.#postfix();
    return this.accept('^', '**') ? { kind: 'binary', operator: '^', left, right: this.#unary() } : left;
  }

  #postfix(): Expression {
    const target = this.#primary();
    if (!isTarget(target)) return target;
    const step = this.accept('++', '--');
    if (step !== undefined) return { kind: 'increment', by: step === '++' ? 1 : -1, isPrefix: false, target };
    const operator = this.accept('=', '+=', '-=', '*=', '/=', '%=', '^=', '**=')
      ?.slice(0, -1)
      .replace('**', '^');
    if (operator === undefined) return target;
    this.skipNewlines();
    return { kind: 'assign', operator, target, value: this.expression() };
  }

  #target(): Target {
    const target = this.#primary();
    if (!isTarget(target)) throw this.syntaxError();
    return target;
  }

  #getlineTarget(): Target | undefined {
    return /^[A-Za-z_$]/.test(this.token) && !keywords.test(this.token) ? this.#target() : undefined;
  }

  #primary(): Expression {
    const { token } = this;
    const literal = this.take(
      /"(?:\\[\s\S]|[^"\\\n])*"|\/(?:\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\\n])*\]|[^/\\\n])*\//y,
    );
    if (literal?.startsWith('"')) return { kind: 'constant', value: unescaped(literal.slice(1, -1)) };
    if (literal !== undefined) return { kind: 'regex', pattern: literal.slice(1, -1) };
    if (/^0[0-7]+$/.test(token)) return { kind: 'constant', value: Number(`0o${this.accept(token)}`) };
    if (/^\.?\d/.test(token))
      return { kind: 'constant', value: Number(this.take(/0x[\da-f]+/iy) ?? this.accept(token)) };
    if (this.accept('$')) return { kind: 'field', index: this.#primary() };
    if (this.accept('++', '--')) {
      return { kind: 'increment', by: token === '++' ? 1 : -1, isPrefix: true, target: this.#target() };
    }
    if (this.accept('(')) {
      if (this.token === ')') throw this.syntaxError();
      return { kind: 'group', items: this.enclosed(')') };
    }
    if (this.accept('getline')) {
      const target = this.#getlineTarget();
      return {
        kind: 'getline',
        target,
        source: this.accept('<') ? { mode: '<', name: this.#primary() } : undefined,
      };
    }
    const name = this.name();
    const arity = builtinArities.get(name);
    if (arity !== undefined) {
      const args = this.accept('(') ? this.enclosed(')') : [];
      if (args.length >= arity[0] && args.length <= arity[1]) return { kind: 'call', name, args };
      throw new ToolFailure(`${args.length} is invalid as number of arguments for ${name}`, 1);
    }
    if (this.take(/\(/y)) {
      this.called.add(name);
      return { kind: 'call', name, args: this.enclosed(')') };
    }
    if (!this.accept('[')) return { kind: 'variable', name };
    const keys = this.enclosed(']');
    if (this.token === '[') throw unsupported('an array of arrays');
    return { kind: 'element', name, keys };
  }
}
