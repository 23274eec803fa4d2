// Parses a jq program, and checks that every name in it is defined.

import type { Omission } from '../../../../simulation/model/not-simulated.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { Scanner } from '../../../../simulation/text/text.ts';
import { JqError, type Json, unquote } from './json.ts';
import type { Definition, Filter, Pattern } from './syntax.ts';

const compileError = 3;
const tokenPattern =
  /[$@.]?[A-Za-z_]\w*|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|\?\/\/|\/\/=?|\.\.|[-+*/%|<>=!]=|[\s\S]|$/y;
const assignments = ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='];
/** Binary operators below `|` and `,`, from the lowest precedence to the highest. */
const levels: readonly (readonly string[])[] = [
  ['//'],
  assignments,
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];
const constants: ReadonlyMap<string, Json> = new Map(
  Object.entries({ null: null, true: true, false: false }),
);

const identity: Filter = { kind: 'identity' };
const literal = (value: Json): Filter => ({ kind: 'literal', value });
const call = (name: string): Filter => ({ kind: 'call', name, args: [] });
const binary = (operator: string, left: Filter, right: Filter): Filter => ({
  kind: 'binary',
  operator,
  left,
  right,
});
const indexed = (target: Filter, key: Filter, isOptional = false, isInBrackets = false): Filter => ({
  kind: 'index',
  target,
  key,
  isOptional,
  isInBrackets,
});

export class Parser extends Scanner {
  /** The functions and variables that the program refers to. */
  readonly used = new Set<string>();
  /** The names that are in scope. */
  readonly #names: string[];

  constructor(text: string, names: Iterable<string>) {
    super(text);
    this.#names = [...names];
  }

  program(): Filter {
    try {
      const filter = this.#token === '' ? identity : this.#pipe();
      this.#expect('');
      return filter;
    } catch (error) {
      throw error instanceof JqError ? this.#error(error.message) : error;
    }
  }

  definitions(): readonly Definition[] {
    const definitions: Definition[] = [];
    while (this.#accept('def')) definitions.push(this.#definition());
    this.#expect('');
    return definitions;
  }

  get #token(): string {
    this.take(/(?:\s|#.*)*/y);
    return this.peek(tokenPattern) ?? '';
  }

  #accept(...tokens: readonly string[]): string | undefined {
    const token = this.#token;
    if (!tokens.includes(token)) return undefined;
    this.at += token.length;
    return token;
  }

  #expect(token: string): void {
    if (this.#accept(token) === undefined) throw this.#error();
  }

  /** Takes the next token, which must match. */
  #word(pattern: RegExp): string {
    const token = this.#token;
    if (!pattern.test(token)) throw this.#error();
    this.at += token.length;
    return token;
  }

  #error(
    message = `syntax error, unexpected ${this.#token === '' ? 'end of file' : `'${this.#token}'`}`,
    omission?: Omission,
  ): ToolFailure {
    const line = this.text.slice(0, this.at).split('\n').length;
    return new ToolFailure(`error: ${message} at <top-level>, line ${line}`, compileError, omission);
  }

  #known(name: string): string {
    this.used.add(name);
    if (this.#names.includes(name)) return name;
    if (name.startsWith('$')) throw this.#error(`${name} is not defined`);
    const what = `${name} is not defined, or is not supported in swarmlab`;
    throw this.#error(`${what},`, { what });
  }

  #scoped<R>(names: readonly string[], parse: () => R): R {
    const { length } = this.#names;
    this.#names.push(...names);
    const result = parse();
    this.#names.length = length;
    return result;
  }

  #pipeUntil(closer: string): Filter {
    const filter = this.#pipe();
    this.#expect(closer);
    return filter;
  }

  #pipe(): Filter {
    let left = this.#binary(0);
    while (this.#accept(',')) left = binary(',', left, this.#binary(0));
    return this.#accept('|') ? binary('|', left, this.#pipe()) : left;
  }

  #binary(level: number): Filter {
    const operators = levels[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (
      let operator = this.#accept(...operators);
      operator !== undefined;
      operator = this.#accept(...operators)
    ) {
      left = binary(operator, left, this.#binary(operator === '//' ? level : level + 1));
    }
    return left;
  }

  #unary(): Filter {
    if (this.#accept('-')) return binary('-', literal(0), this.#unary());
    const source = this.#postfix();
    if (!this.#accept('as')) return source;
    const patterns = [this.#pattern([])];
    while (this.#accept('?//')) patterns.push(this.#pattern([]));
    this.#expect('|');
    return {
      kind: 'bind',
      source,
      patterns,
      body: this.#scoped(namesIn(patterns.flat()), () => this.#pipe()),
    };
  }

  #postfix(): Filter {
    let filter = this.#primary();
    const isOptional = (): boolean => this.take(/\s*\?/y) !== undefined;
    for (;;) {
      if (/^\.[A-Za-z_]/.test(this.#token))
        filter = indexed(filter, literal(this.#word(/./).slice(1)), isOptional());
      else if (this.take(/\.\s*(?=")/y)) filter = indexed(filter, this.#string(), isOptional());
      else if (this.take(/\.?\[\s*\]/y))
        filter = { kind: 'iterate', target: filter, isOptional: isOptional() };
      else if (this.take(/\.?\[/y)) filter = indexed(filter, this.#subscript(), isOptional(), true);
      else if (isOptional()) filter = { kind: 'try', body: filter, handler: call('empty/0') };
      else return filter;
    }
  }

  /** After `[`: an index or a slice. */
  #subscript(): Filter {
    const start = this.#token === ':' ? literal(null) : this.#pipe();
    if (this.#accept(']')) return start;
    this.#expect(':');
    const end = this.#accept(']') ? literal(null) : this.#pipeUntil(']');
    return {
      kind: 'object',
      members: [
        [literal('start'), start],
        [literal('end'), end],
      ],
    };
  }

  #primary(): Filter {
    const token = this.#token;
    if (this.peek(/\.[A-Za-z_"]/y)) return identity;
    if (token === '"') return this.#string();
    this.#word(/^(?:[$@]?\w|[.([{])/);
    if (/^\.?\d/.test(token)) return literal(Number(token));
    if (token.startsWith('$')) return call(this.#known(token));
    if (token.startsWith('@')) {
      const format = this.#known(`${token}/0`);
      return this.#token === '"' ? this.#string(format) : call(format);
    }
    switch (token) {
      case '.':
        return identity;
      case '..':
        return call('recurse/0');
      case '(':
        return this.#pipeUntil(')');
      case '[':
        return this.#accept(']') ? literal([]) : { kind: 'array', items: this.#pipeUntil(']') };
      case '{':
        return { kind: 'object', members: this.#list('}', () => this.#member()) };
      case 'if':
        return this.#conditional();
      case 'try':
        return {
          kind: 'try',
          body: this.#postfix(),
          handler: this.#accept('catch') ? this.#postfix() : call('empty/0'),
        };
      case 'reduce':
      case 'foreach':
        return this.#fold(token);
      case 'def':
        return this.#scoped([], () => ({
          kind: 'define',
          definition: this.#definition(),
          rest: this.#pipe(),
        }));
      case 'label': {
        const name = `label ${this.#word(/^\$\w/)}`;
        this.#expect('|');
        return { kind: 'label', name, body: this.#scoped([name], () => this.#pipe()) };
      }
      case 'break':
        return { kind: 'break', name: this.#known(`label ${this.#word(/^\$\w/)}`) };
      default:
        return constants.has(token) ? literal(constants.get(token) ?? null) : this.#call(token);
    }
  }

  #call(name: string): Filter {
    const args: Filter[] = [];
    if (this.#accept('(')) {
      do args.push(this.#pipe());
      while (this.#accept(';'));
      this.#expect(')');
    }
    return { kind: 'call', name: this.#known(`${name}/${args.length}`), args };
  }

  /** Items with commas between them, up to a closing bracket. */
  #list<T>(closer: string, item: (position: number) => T): readonly T[] {
    const items: T[] = [];
    while (!this.#accept(closer)) {
      items.push(item(items.length));
      if (this.#token !== closer) this.#expect(',');
    }
    return items;
  }

  /** @param format the function that converts interpolated values */
  #string(format = '@text/0'): Filter {
    const piece = (): Filter => literal(unquote(this.take(/(?:[^"\\]|\\[^(])*/y) ?? ''));
    this.#expect('"');
    let filter = piece();
    while (this.take(/\\\(/y)) {
      filter = binary('+', binary('+', filter, binary('|', this.#pipeUntil(')'), call(format))), piece());
    }
    this.#expect('"');
    return filter;
  }

  #key(): Filter {
    if (this.#token === '"') return this.#string();
    return this.#accept('(') ? this.#pipeUntil(')') : literal(this.#word(/^[A-Za-z_]/));
  }

  #member(): readonly [Filter, Filter] {
    const variable = this.#token.startsWith('$') ? this.#known(this.#word(/./)) : undefined;
    const key = variable === undefined ? this.#key() : call(variable);
    if (!this.#accept(':'))
      return variable === undefined ? [key, indexed(identity, key)] : [literal(variable.slice(1)), key];
    let value = this.#binary(0);
    while (this.#accept('|')) value = binary('|', value, this.#binary(0));
    return [key, value];
  }

  #conditional(): Filter {
    const [test, yes] = [this.#pipeUntil('then'), this.#pipe()];
    const word = this.#word(/^(?:elif|else|end)$/);
    const no = word === 'elif' ? this.#conditional() : word === 'else' ? this.#pipeUntil('end') : identity;
    return { kind: 'if', test, yes, no };
  }

  #fold(keyword: string): Filter {
    const source = this.#postfix();
    this.#expect('as');
    const pattern = this.#pattern([]);
    this.#expect('(');
    const start = this.#pipeUntil(';');
    return this.#scoped(namesIn(pattern), () => {
      const update = this.#pipe();
      const extract = keyword === 'reduce' ? undefined : this.#accept(';') ? this.#pipe() : identity;
      this.#expect(')');
      return { kind: 'fold', source, pattern, start, update, extract };
    });
  }

  #pattern(keys: readonly Filter[]): Pattern {
    if (this.#accept('['))
      return this.#list(']', (position) => this.#pattern([...keys, literal(position)])).flat();
    if (!this.#accept('{')) return [{ name: this.#word(/^\$\w/), keys }];
    return this.#list('}', () => {
      if (this.#token.startsWith('$')) return this.#pattern([...keys, literal(this.#token.slice(1))]);
      const key = this.#key();
      this.#expect(':');
      return this.#pattern([...keys, key]);
    }).flat();
  }

  /** After `def`. Adds the function to the current scope. */
  #definition(): Definition {
    const word = this.#word(/^[A-Za-z_]/);
    const given: string[] = [];
    if (this.#accept('(')) {
      do given.push(this.#word(/^\$?[A-Za-z_]/));
      while (this.#accept(';'));
      this.#expect(')');
    }
    this.#expect(':');
    const name = `${word}/${given.length}`;
    const asFunction = (parameter: string): string => `${parameter.replace('$', '')}/0`;
    const [parameters, variables] = [given.map(asFunction), given.filter((each) => each.startsWith('$'))];
    this.#names.push(name);
    // `def f($a): ...` is short for `def f(a): a as $a | ...`.
    const body = variables.reduceRight<Filter>(
      (inner, variable) => ({
        kind: 'bind',
        source: call(asFunction(variable)),
        patterns: [[{ name: variable, keys: [] }]],
        body: inner,
      }),
      this.#scoped([...parameters, ...variables], () => this.#pipeUntil(';')),
    );
    return { name, parameters, body };
  }
}

function namesIn(pattern: Pattern): readonly string[] {
  return pattern.map(({ name }) => name);
}
