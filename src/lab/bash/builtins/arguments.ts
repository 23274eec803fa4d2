// Checks the arguments of builtins. Each function throws a BuiltinError with the message of bash.

import { BuiltinError } from '../errors.ts';
import { parseShortOptions, type ShortOptions } from '../short-options.ts';
import { isAssignable } from '../variable-access.ts';

export function builtinOptions(args: readonly string[], withValue: string, switches: string): ShortOptions {
  if (/^--./s.test(args[0] ?? '')) throw new BuiltinError('--: invalid option', 2);
  const options = parseShortOptions(args, withValue, switches);
  if (options.unknown !== undefined) throw new BuiltinError(`${options.unknown}: invalid option`, 2);
  return options;
}

export function checkAssignable(name: string, status = 1): void {
  if (!isAssignable(name)) throw new BuiltinError(`\`${name}': not a valid identifier`, status);
}

export function isInteger(text: string): boolean {
  return /^\s*[-+]?\d+\s*$/.test(text);
}

/** @returns undefined for an option that was not given */
export function countOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!isInteger(text) || Number(text) < 0) throw new BuiltinError(`${text}: invalid number`);
  return Number(text);
}
