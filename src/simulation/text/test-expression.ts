// The expressions of `test` and `[`.

import { compare } from './text.ts';

/** What the shell adds: files, numbers and the wording of errors. */
export interface TestDialect {
  readonly unary: (operator: string, operand: string) => boolean;
  readonly binary: (left: string, operator: string, right: string) => boolean;
  /** @param problem as bash words it */
  readonly failure: (
    problem: 'unary operator expected' | 'too many arguments' | 'argument expected' | "`)' expected",
    word: string,
  ) => Error;
}

/** For each comparison, the orders in which it holds. Those with a dash compare integers. */
const comparisons: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '=': '=',
    '==': '=',
    '!=': '<>',
    '<': '<',
    '>': '>',
    '-eq': '=',
    '-ne': '<>',
    '-lt': '<',
    '-le': '<=',
    '-gt': '>',
    '-ge': '>=',
  }),
);

const binary: ReadonlySet<string> = new Set([...comparisons.keys(), '-nt', '-ot', '-ef']);

export function isBinaryOperator(word: string): boolean {
  return binary.has(word);
}

/** Undefined for an operator that compares neither strings nor integers. */
export function compareWords(
  left: string,
  operator: string,
  right: string,
  integer: (text: string) => bigint,
): boolean | undefined {
  const orders = comparisons.get(operator);
  if (orders === undefined) return undefined;
  const order = operator.startsWith('-') ? compare(integer(left), integer(right)) : compare(left, right);
  return orders.includes('<=>'.charAt(order + 1));
}

export function evaluateTest(words: readonly string[], dialect: TestDialect): boolean {
  return new TestExpression(dialect, words).evaluate();
}

/** Evaluates the arguments of `test`, whose meaning depends on their number. */
class TestExpression {
  readonly #dialect: TestDialect;
  readonly #words: readonly string[];
  #next = 0;

  constructor(dialect: TestDialect, words: readonly string[]) {
    this.#dialect = dialect;
    this.#words = words;
  }

  evaluate(): boolean {
    const [first = '', second = '', third = ''] = this.#words;
    switch (this.#words.length) {
      case 0:
        return false;
      case 1:
        return first !== '';
      case 2:
        if (first === '!') return second === '';
        if (!/^-[a-zA-Z]$/.test(first)) throw this.#dialect.failure('unary operator expected', first);
        return this.#dialect.unary(first, second);
      case 3:
        if (binary.has(second)) return this.#dialect.binary(first, second, third);
        if (second === '-a') return first !== '' && third !== '';
        if (second === '-o') return first !== '' || third !== '';
    }
    const result = this.#or();
    if (this.#next < this.#words.length)
      throw this.#dialect.failure('too many arguments', this.#words[this.#next] ?? '');
    return result;
  }

  #accept(word: string): boolean {
    if (this.#words[this.#next] !== word) return false;
    this.#next += 1;
    return true;
  }

  #or(): boolean {
    let result = this.#and();
    while (this.#accept('-o')) result = this.#and() || result;
    return result;
  }

  #and(): boolean {
    let result = this.#primary();
    while (this.#accept('-a')) result = this.#primary() && result;
    return result;
  }

  #primary(): boolean {
    const [first, second = '', third] = this.#words.slice(this.#next);
    if (first === undefined) throw this.#dialect.failure('argument expected', '');
    if (third !== undefined && binary.has(second)) {
      this.#next += 3;
      return this.#dialect.binary(first, second, third);
    }
    if (this.#accept('!')) return !this.#primary();
    if (this.#accept('(')) {
      const result = this.#or();
      if (!this.#accept(')')) throw this.#dialect.failure("`)' expected", '');
      return result;
    }
    if (/^-[a-zA-Z]$/.test(first) && this.#next + 1 < this.#words.length) {
      this.#next += 2;
      return this.#dialect.unary(first, second);
    }
    this.#next += 1;
    return first !== '';
  }
}
