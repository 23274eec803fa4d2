// `seq`.

import { ToolFailure } from './failure.ts';
import { conversionPattern, formatOne } from './format.ts';
import type { Options } from './options.ts';

/** A negative number is an operand, not an option. */
export function withNegativeOperands(args: readonly string[]): readonly string[] {
  const isValue = (i: number): boolean => /^-(?:w?[fs]|-format|-separator)$/.test(args[i - 1] ?? '');
  const first = args.findIndex((arg, i) => !isValue(i) && /^(?:--$|-?[\d.])/.test(arg));
  return first < 0 || args[first] === '--' ? args : args.toSpliced(first, 0, '--');
}

/** The output: each number with the separator before it, and then the newline. */
export function* sequenceOf(options: Options): Generator<string> {
  const { operands } = options;
  const invalid = operands.find((text) => !/^\s*[-+]?(?:\d+\.?\d*|\.\d+)$/.test(text));
  if (invalid !== undefined) throw new ToolFailure(`invalid floating point argument: '${invalid}'`);
  const [first = '1', step = '1'] = operands.slice(0, -1);
  const last = operands.at(-1) ?? '';
  const decimalsOf = (text: string): number => text.split('.')[1]?.length ?? 0;
  // Counts in units of the last decimal, so that no rounding error adds up.
  const places = Math.max(...operands.map(decimalsOf));
  const scaled = (text: string): bigint =>
    BigInt(text.replace('.', '') + '0'.repeat(places - decimalsOf(text)));
  const [from, by, to] = [scaled(first), scaled(step), scaled(last)];
  if (by === 0n) throw new ToolFailure(`invalid Zero increment value: '${step}'`);
  const decimals = Math.max(decimalsOf(first), decimalsOf(step));
  const widthOf = (text: string): number =>
    (text.split('.')[0] || '0').length + (decimals > 0 ? decimals + 1 : 0);
  const width = options.has('w') ? Math.max(widthOf(first), widthOf(last)) : 0;
  const format = options.value('f') ?? `%0${width}.${decimals}f`;
  const types = [...format.matchAll(conversionPattern)].map((match) => match[4]).join('');
  if (!/^%*[efg]%*$/i.test(types))
    throw new ToolFailure(`format '${format}' needs one %e, %f or %g directive`);
  const isPlain = format === '%00.0f' && places === 0;
  let separator: string | undefined;
  for (let value = from; by > 0 ? value <= to : value >= to; value += by) {
    yield (separator ?? '') + (isPlain ? String(value) : formatOne(format, Number(`${value}e-${places}`)));
    separator ??= options.value('s') ?? '\n';
  }
  if (separator !== undefined) yield '\n';
}
