// The parts of their input that `head`, `tail` and `dd` select.

import { type Options, parseSize } from './options.ts';
import { fromBytes, toBytes, wholeLines } from './text.ts';

export interface Amount {
  readonly sign: string;
  readonly count: number;
  readonly inBytes: boolean;
}

/** The value of `-n` or `-c`. */
export function amountOf(options: Options): Amount {
  const unit = options.last('n', 'c') ?? 'n';
  const [, sign = '', size = ''] = /^\s*([-+]?)(.*)$/s.exec(options.value(unit) ?? '10') ?? [];
  return { sign, count: parseSize(size, unit === 'n' ? 'lines' : 'bytes'), inBytes: unit === 'c' };
}

/** Rewrites the old form of a count, `-5`, which is only valid as the first argument. */
export function withCount(form: RegExp): (args: readonly string[]) => readonly string[] {
  return (args) => args.map((arg, i) => (i === 0 && form.test(arg) ? `-n${arg.replace(/^-/, '')}` : arg));
}

/** Splits a text after its first `count` lines or bytes, and says how many of them the first part has. */
export function splitFromStart(
  text: string,
  { count, inBytes }: Omit<Amount, 'sign'>,
): readonly [first: string, rest: string, count: number] {
  if (!inBytes) {
    const lines = wholeLines(text);
    const first = lines.splice(0, count);
    return [first.join(''), lines.join(''), first.length];
  }
  // No character is shorter than a byte. One more keeps a surrogate pair whole.
  const end = (text.codePointAt(count - 1) ?? 0) > 0xffff ? count + 1 : count;
  const bytes = toBytes(text.slice(0, end));
  const first = bytes.slice(0, count);
  return [fromBytes(first), fromBytes(bytes.slice(count)) + text.slice(end), first.length];
}

/** Splits a text before its last `count` lines or bytes. */
export function splitFromEnd(text: string, { count, inBytes }: Amount): readonly [string, string] {
  if (inBytes) {
    const bytes = toBytes(text);
    const at = Math.max(0, bytes.length - count);
    return [fromBytes(bytes.slice(0, at)), fromBytes(bytes.slice(at))];
  }
  const lines = wholeLines(text);
  const last = lines.splice(Math.max(0, lines.length - count));
  return [lines.join(''), last.join('')];
}
