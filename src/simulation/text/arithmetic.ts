// Shell arithmetic: 64-bit integers, variables by name, and assignments.

export class ArithmeticError extends Error {
  override readonly name = 'ArithmeticError';
}

/** Access to variables. The implementation evaluates the subscript. */
export interface VariableAccess {
  readonly get: (name: string, subscript: string | undefined) => string;
  readonly set: (name: string, subscript: string | undefined, value: string) => void;
}

/** Binary operators from lowest to highest precedence, one level per row. */
const levels: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<=', '>=', '<', '>'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
  ['**'],
];

const tokens =
  /\s*(?:([1-9]\d*#[\w@]+|0[xX][\da-fA-F]+|\d+)|([A-Za-z_]\w*)|(<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|[-+*/%&|^<>=!~?:,()]))/y;

interface Token {
  readonly kind: 'number' | 'name' | 'sign';
  readonly text: string;
  readonly at: number;
  /** The text in brackets after a name. It may be any key of an associative array. */
  readonly subscript: string | undefined;
}

/** A variable, or an item of an array. */
interface Target {
  readonly name: string;
  readonly subscript: string | undefined;
}

/** The maximum recursion depth for variables whose values are expressions. */
const maxDepth = 64;

/** @throws ArithmeticError */
export function evaluate(text: string, names: VariableAccess, depth = 0): bigint {
  if (depth > maxDepth)
    throw new ArithmeticError(`${text}: expression recursion level exceeded (error token is "${text}")`);
  if (/^\s*$/.test(text)) return 0n;
  return new Evaluator(text, names, depth).run();
}

/** A token cache. Loops evaluate the same expressions repeatedly. */
const tokenCache = new Map<string, readonly Token[]>();
const maxCached = 1_000;

class Evaluator {
  readonly #text: string;
  readonly #names: VariableAccess;
  readonly #depth: number;
  readonly #tokens: readonly Token[];
  #next = 0;
  /** Positive in a short-circuited branch, where assignments and division by zero have no effect. */
  #skipping = 0;

  constructor(text: string, names: VariableAccess, depth: number) {
    this.#text = text;
    this.#names = names;
    this.#depth = depth;
    const known = tokenCache.get(text);
    this.#tokens = known ?? this.#scan();
    if (known !== undefined) return;
    if (tokenCache.size > maxCached) tokenCache.clear();
    tokenCache.set(text, this.#tokens);
  }

  #scan(): readonly Token[] {
    const found: Token[] = [];
    tokens.lastIndex = 0;
    const text = this.#text.trimEnd();
    while (tokens.lastIndex < text.length) {
      const at = tokens.lastIndex;
      const match = tokens.exec(text);
      if (match === null) throw this.#problem('syntax error: operand expected', at);
      const [, number, name, sign] = match;
      const kind = number !== undefined ? 'number' : name !== undefined ? 'name' : 'sign';
      const subscript = kind === 'name' ? this.#subscriptAt(tokens.lastIndex) : undefined;
      if (subscript !== undefined) tokens.lastIndex += subscript.length + 2;
      // After an operand that is no variable, `--` and `++` are two signs, as in `1--2`.
      const last = found.at(-1);
      const isSplit = (sign === '--' || sign === '++') && (last?.kind === 'number' || last?.text === ')');
      if (isSplit) tokens.lastIndex -= 1;
      found.push({ kind, text: isSplit ? sign.charAt(0) : (number ?? name ?? sign ?? ''), at, subscript });
    }
    return found;
  }

  #subscriptAt(start: number): string | undefined {
    if (this.#text[start] !== '[') return undefined;
    let depth = 0;
    for (let at = start; at < this.#text.length; at++) {
      if (this.#text[at] === '[') depth += 1;
      if (this.#text[at] === ']') depth -= 1;
      if (depth === 0) return this.#text.slice(start + 1, at);
    }
    throw this.#problem('bad array subscript', start);
  }

  #problem(what: string, at = this.#tokens[this.#next]?.at ?? this.#text.length): ArithmeticError {
    const rest = this.#text.slice(at).trimStart();
    return new ArithmeticError(`${this.#text.trimStart()}: ${what} (error token is "${rest}")`);
  }

  run(): bigint {
    const value = this.#list();
    if (this.#next < this.#tokens.length) throw this.#problem('syntax error in expression');
    return value;
  }

  #peek(...signs: readonly string[]): boolean {
    const token = this.#tokens[this.#next];
    return token?.kind === 'sign' && signs.includes(token.text);
  }

  #accept(...signs: readonly string[]): string | undefined {
    if (!this.#peek(...signs)) return undefined;
    this.#next += 1;
    return this.#tokens[this.#next - 1]?.text;
  }

  #expect(sign: string): void {
    if (this.#accept(sign) === undefined) throw this.#problem(`missing \`${sign}'`);
  }

  #list(): bigint {
    let value = this.#assignment();
    while (this.#accept(',') !== undefined) value = this.#assignment();
    return value;
  }

  #assignment(): bigint {
    const begin = this.#next;
    const target = this.#tokens[begin]?.kind === 'name' ? this.#name() : undefined;
    const sign = target && this.#accept('=', '+=', '-=', '*=', '/=', '%=', '<<=', '>>=', '&=', '^=', '|=');
    if (target === undefined || sign === undefined) {
      this.#next = begin;
      return this.#ternary();
    }
    const value = this.#assignment();
    return this.#assign(
      target,
      sign === '=' ? value : this.#apply(sign.slice(0, -1), this.#read(target), value),
    );
  }

  #ternary(): bigint {
    const condition = this.#binary(0);
    if (this.#accept('?') === undefined) return condition;
    const yes = this.#unless(condition === 0n, () => this.#assignment());
    this.#expect(':');
    const no = this.#unless(condition !== 0n, () => this.#assignment());
    return condition === 0n ? no : yes;
  }

  #unless(skipped: boolean, read: () => bigint): bigint {
    if (skipped) this.#skipping += 1;
    const value = read();
    if (skipped) this.#skipping -= 1;
    return value;
  }

  #binary(level: number): bigint {
    const signs = levels[level];
    if (signs === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (let sign = this.#accept(...signs); sign !== undefined; sign = this.#accept(...signs)) {
      const isDecided = (sign === '&&' && left === 0n) || (sign === '||' && left !== 0n);
      // `**` is right-associative.
      const right = this.#unless(isDecided, () => this.#binary(sign === '**' ? level : level + 1));
      left = this.#apply(sign, left, right);
    }
    return left;
  }

  #apply(sign: string, a: bigint, b: bigint): bigint {
    const truth = (is: boolean): bigint => (is ? 1n : 0n);
    switch (sign) {
      case '+':
        return wrapped(a + b);
      case '-':
        return wrapped(a - b);
      case '*':
        return wrapped(a * b);
      case '/':
      case '%':
        if (b === 0n && this.#skipping > 0) return 0n;
        if (b === 0n) throw this.#problem('division by 0', this.#tokens[this.#next - 1]?.at);
        return wrapped(sign === '/' ? a / b : a % b);
      case '**':
        if (b < 0n) throw this.#problem('exponent less than 0', this.#tokens[this.#next - 1]?.at);
        return power(a, b);
      case '<<':
        return wrapped(a << (b & 63n));
      case '>>':
        return wrapped(a >> (b & 63n));
      case '<':
        return truth(a < b);
      case '>':
        return truth(a > b);
      case '<=':
        return truth(a <= b);
      case '>=':
        return truth(a >= b);
      case '==':
        return truth(a === b);
      case '!=':
        return truth(a !== b);
      case '&':
        return a & b;
      case '^':
        return a ^ b;
      case '|':
        return a | b;
      case '&&':
        return truth(a !== 0n && b !== 0n);
      default:
        return truth(a !== 0n || b !== 0n);
    }
  }

  #unary(): bigint {
    const sign = this.#accept('+', '-', '!', '~', '++', '--');
    switch (sign) {
      case undefined:
        return this.#operand();
      case '++':
      case '--': {
        // Without a variable, these are two unary signs that cancel out.
        if (this.#tokens[this.#next]?.kind !== 'name') return this.#unary();
        const target = this.#name();
        return this.#assign(target, this.#read(target) + (sign === '++' ? 1n : -1n));
      }
      case '+':
        return this.#unary();
      case '-':
        return wrapped(-this.#unary());
      case '!':
        return this.#unary() === 0n ? 1n : 0n;
      default:
        return ~this.#unary();
    }
  }

  #operand(): bigint {
    const token = this.#tokens[this.#next];
    if (token?.kind === 'number') {
      this.#next += 1;
      return this.#number(token);
    }
    if (token?.kind === 'name') {
      const target = this.#name();
      const value = this.#read(target);
      const sign = this.#accept('++', '--');
      if (sign !== undefined) this.#assign(target, value + (sign === '++' ? 1n : -1n));
      return value;
    }
    if (this.#accept('(') === undefined) throw this.#problem('syntax error: operand expected');
    const value = this.#list();
    this.#expect(')');
    return value;
  }

  #number({ text, at }: Token): bigint {
    const [, base, digits = ''] = /^(\d+)#(.*)$/.exec(text) ?? [];
    if (base !== undefined) return this.#inBase(Number(base), digits, at);
    if (/^0[xX]/.test(text)) return wrapped(BigInt(text));
    if (!/^0\d/.test(text)) return wrapped(BigInt(text));
    if (/[89]/.test(text)) throw this.#problem('value too great for base', at);
    return wrapped(BigInt(`0o${text}`));
  }

  #inBase(base: number, digits: string, at: number): bigint {
    if (base < 2 || base > 64) throw this.#problem('invalid arithmetic base', at);
    const known = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';
    let value = 0n;
    for (const digit of base <= 36 ? digits.toLowerCase() : digits) {
      const digitValue = known.indexOf(digit);
      if (digitValue < 0 || digitValue >= base) throw this.#problem('value too great for base', at);
      value = value * BigInt(base) + BigInt(digitValue);
    }
    return wrapped(value);
  }

  /** Parses a variable name with an optional subscript. */
  #name(): Target {
    const token = this.#tokens[this.#next];
    this.#next += 1;
    return { name: token?.text ?? '', subscript: token?.subscript };
  }

  #read({ name, subscript }: Target): bigint {
    if (this.#skipping > 0) return 0n;
    const text = this.#names.get(name, subscript);
    return /^-?(?:0|[1-9]\d{0,17})$/.test(text) ? BigInt(text) : evaluate(text, this.#names, this.#depth + 1);
  }

  #assign({ name, subscript }: Target, value: bigint): bigint {
    const result = wrapped(value);
    if (this.#skipping === 0) this.#names.set(name, subscript, String(result));
    return result;
  }
}

function wrapped(value: bigint): bigint {
  return BigInt.asIntN(64, value);
}

function power(base: bigint, exponent: bigint): bigint {
  let value = 1n;
  let factor = base;
  for (let left = exponent; left > 0n; left >>= 1n) {
    if (left & 1n) value = wrapped(value * factor);
    factor = wrapped(factor * factor);
  }
  return value;
}
