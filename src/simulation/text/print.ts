// The output of `echo` and `printf`, for the simulated bash and for the shell in containers.

import { readEscapes } from './escapes.ts';
import {
  type Conversion,
  conversionOf,
  conversionPattern,
  type Fraction,
  formatNumber,
  pad,
  scale,
  withBits,
} from './format.ts';
import { fromBytes, toBytes } from './text.ts';

/**
 * @param readsEscapes whether `echo` interprets backslash escapes even without `-e`
 * @param literalEscapes the characters that form no escape, so that a backslash before them is printed
 */
export function echoText(args: readonly string[], readsEscapes = false, literalEscapes = ''): string {
  const count = [...args, ''].findIndex((arg) => !/^-[neE]+$/.test(arg));
  const flags = (readsEscapes ? 'e' : '') + args.slice(0, count).join('');
  const line = args.slice(count).join(' ');
  const kept = line.replace(/\\(.)/gs, (pair, next) => (literalEscapes.includes(next) ? `\\${pair}` : pair));
  const { text, isEnd } = /e[^E]*$/.test(flags) ? readEscapes(kept, '\\0') : { text: line, isEnd: false };
  return isEnd || flags.includes('n') ? text : `${text}\n`;
}

/** Where the `printf` of bash and that of BusyBox differ. */
export interface PrintfDialect {
  /** The significant bits of a floating-point number. */
  readonly bits: number;
  /** Whether `\c` in the format ends the output, as it does in the argument of `%b`. */
  readonly stopsInFormat: boolean;
  /** Reports an argument that is not a number, and returns the text to use. @param start its numeric prefix */
  readonly onInvalidNumber: (word: string, start: string) => string;
  /** Reports an invalid conversion, after which nothing is printed. @param rest the format from its `%` on */
  readonly onInvalidFormat: (rest: string) => void;
  /** Converts an argument by a type that C does not have, such as `q` or `(%F)T`. Undefined for an invalid type. */
  readonly convert?: (type: string, word: string) => string | undefined;
}

const directive = new RegExp(conversionPattern.source.replace('([a-zA-Z%])', '(\\([^)]*\\)T|.?)'), 'gs');
const integerPattern = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)/i;
const realPattern =
  /^\s*([-+]?)(?:(0x[\da-f]+)|(?=\.?\d)(\d*)\.?(\d*)(?:e([-+]?\d{1,4}))?|(inf(?:inity)?|nan))/i;

class Printer {
  text = '';
  /** The arguments that remain, the next one last. */
  readonly rest: string[];
  readonly #dialect: PrintfDialect;

  constructor(args: readonly string[], dialect: PrintfDialect) {
    this.rest = args.toReversed();
    this.#dialect = dialect;
  }

  /** @returns false if the output has ended */
  print(format: string): boolean {
    let at = 0;
    for (const match of format.matchAll(directive)) {
      if (!this.#literal(format.slice(at, match.index))) return false;
      at = match.index + match[0].length;
      if (match[0] === '%%') this.text += '%';
      else if (
        !this.#convert(
          conversionOf(match, () => Number(this.#integer(true))),
          format.slice(match.index),
        )
      )
        return false;
    }
    return this.#literal(format.slice(at));
  }

  #literal(part: string): boolean {
    const kept = this.#dialect.stopsInFormat
      ? part
      : part.replace(/\\./gs, (each) => (each === '\\c' ? '\\\\c' : each));
    const { text, isEnd } = readEscapes(kept, '\\');
    this.text += text;
    return !isEnd;
  }

  #convert(conversion: Conversion, source: string): boolean {
    const { type, precision } = conversion;
    if (/^[diouxXeEfFgG]$/.test(type)) {
      this.text += formatNumber(
        /[efg]/i.test(type) ? this.#real() : this.#integer(/[di]/.test(type)),
        conversion,
      );
      return true;
    }
    const word = this.rest.pop() ?? '';
    const { text, isEnd } =
      type === 'b'
        ? readEscapes(word, '\\0')
        : {
            text: type === 's' ? word : type === 'c' ? word || '\0' : this.#dialect.convert?.(type, word),
            isEnd: false,
          };
    if (text === undefined) this.#dialect.onInvalidFormat(source);
    // Widths and precisions count bytes.
    else this.text += fromBytes(pad(toBytes(text).slice(0, type === 'c' ? 1 : precision), conversion));
    return text !== undefined && !isEnd;
  }

  /** Takes a numeric argument, and returns the groups of its pattern. `'a` is the code of a character. */
  #number(pattern: RegExp): readonly (string | undefined)[] {
    const given = this.rest.pop() ?? '';
    const word = /^["']/.test(given) ? String(given.codePointAt(1) ?? 0) : given;
    const start = pattern.exec(word)?.[0] ?? '';
    return pattern.exec(start === word ? word : this.#dialect.onInvalidNumber(word, start))?.slice(1) ?? [];
  }

  /** Takes an integer argument. A value that does not fit into 64 bits becomes the nearest one that does. */
  #integer(isSigned: boolean): bigint {
    const [sign, digits = '0'] = this.#number(integerPattern);
    const size = BigInt(digits.replace(/^0(?=\d)/, '0o'));
    const limit = isSigned ? 2n ** 63n - (sign === '-' ? 0n : 1n) : 2n ** 64n - 1n;
    if (!isSigned && size > limit) return limit;
    return (size < limit ? size : limit) * (sign === '-' ? -1n : 1n);
  }

  #real(): number | Fraction {
    const [sign = '', hex, whole = '', decimals = '', exponent = 0, name] = this.#number(realPattern);
    if (name !== undefined) return /nan/i.test(name) ? Number.NaN : Number(`${sign}Infinity`);
    const digits = { isNegative: sign === '-', numerator: BigInt(hex ?? whole + decimals), denominator: 1n };
    return withBits(scale(digits, 10n, Number(exponent) - decimals.length), this.#dialect.bits);
  }
}

/** Returns the output of `printf`, which reuses the format while arguments remain. @throws ToolFailure */
export function printfText(format: string, args: readonly string[], dialect: PrintfDialect): string {
  const printer = new Printer(args, dialect);
  while (printer.print(format) && printer.rest.length > 0 && printer.rest.length < args.length);
  return printer.text;
}
