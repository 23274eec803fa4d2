// Finds usage errors in a `lab` command line: bad flags, or a wrong number of arguments.

import type { Flag } from '../../simulation/docker/command-line/flag.ts';
import type { ParsedArgs } from '../../simulation/docker/command-line/parse.ts';
import type { ErrorFact, Expectation } from '../base/error-fact.ts';
import { nearestWord } from '../base/validate.ts';
import type { LabCommand } from './command.ts';

export interface UsageProblem {
  readonly message: string;
  readonly fact: ErrorFact;
}

export function usageProblemOf(command: LabCommand, { failure, args }: ParsedArgs): UsageProblem | undefined {
  return failure === undefined
    ? arityProblem(command, args.length)
    : flagProblem(failure, command.flags ?? []);
}

function arityProblem({ arity }: LabCommand, count: number): UsageProblem | undefined {
  if (arity === undefined || (count >= arity.min && count <= arity.max)) return undefined;
  const isTooFew = count < arity.min;
  const limit = isTooFew ? arity.min : arity.max;
  const bound = arity.min === arity.max ? '' : isTooFew ? 'at least ' : 'at most ';
  return {
    message: `expected ${bound}${limit} ${limit === 1 ? 'argument' : 'arguments'}, got ${count}`,
    fact: { kind: isTooFew ? 'too few arguments' : 'too many arguments', limit, count },
  };
}

/** @param message the error from Docker's flag parser, which provides no structured data */
function flagProblem(message: string, flags: readonly Flag[]): UsageProblem {
  // `invalid argument "x" for "-n, --last" flag: must be ...` gives `x`, `--last` and `must be ...`.
  const [, value, flag, reason = ''] =
    /^invalid argument "(.*)" for ".*(--\S+)" flag: (.*)/s.exec(message) ?? [];
  if (value !== undefined)
    return { message, fact: { kind: 'invalid value', value, flag, expected: expectationIn(reason) } };
  // The parser's other messages end with the flag.
  const name = message.slice(message.lastIndexOf(' ') + 1);
  if (message.startsWith('flag needs')) return { message, fact: { kind: 'flag without value', name } };
  const names = flags.map((each) => each.name);
  const nearest = message.startsWith('unknown flag') ? nearestWord(name.slice(2), names) : undefined;
  const meant = nearest && `--${nearest}`;
  return {
    message: meant ? `${message} (did you mean ${meant}?)` : message,
    fact: { kind: 'unknown flag', name, meant },
  };
}

/** @param reason the error message from one of the flag types in flag-types.ts */
function expectationIn(reason: string): Expectation | undefined {
  const [, min, max] = /^must be .* from (\d+) to (\d+)/.exec(reason) ?? [];
  if (min !== undefined && max !== undefined) return { min, max };
  const [, example] = /such as ([^\s,]+)/.exec(reason) ?? [];
  if (example !== undefined) return { example };
  const [, choices] = /^must be (\S+(?:, \S+)* or \S+)$/.exec(reason) ?? [];
  return choices === undefined ? undefined : { choices: choices.split(/, | or /) };
}
