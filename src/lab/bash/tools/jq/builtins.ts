// Puts the built-in functions together for one run of `jq` or `yq`.

import { microsecondsPerSecond, requireUtc } from '../../../../simulation/text/calendar.ts';
import type { ToolCall } from '../tool.ts';
import { type Dialect, Evaluator, type JqFunction } from './evaluate.ts';
import { type Json, stringify } from './json.ts';
import { mathFunctions } from './math.ts';
import { asNumber, coreFunctions, fromValueFunctions } from './natives.ts';
import { Parser } from './parse.ts';
import { prelude } from './prelude.ts';
import { stringFunctions } from './strings.ts';
import type { Definition } from './syntax.ts';

export type NamedFunctions = readonly (readonly [name: string, run: JqFunction])[];

/** Thrown by `halt` and `halt_error`, which have set the exit code. */
export class Halt extends Error {}

/** The functions that reach the process: its environment, clock, error stream and exit code. */
function processFunctions(call: ToolCall): NamedFunctions {
  const { errors, env, shell } = call;
  const toErrors = (value: Json, text: string): Json => {
    errors.print(text);
    return value;
  };
  const halt = (status: number): never => {
    call.status = status & 0xff;
    throw new Halt();
  };
  return fromValueFunctions({
    'env/0': () => env,
    $ENV: () => env,
    'now/0': () => shell.now() / microsecondsPerSecond,
    '_require_utc/0': (value) => {
      requireUtc(env);
      return value;
    },
    'debug/0': (value) => toErrors(value, `${stringify(['DEBUG:', value])}\n`),
    'stderr/0': (value) => toErrors(value, stringify(value)),
    'halt/0': () => halt(0),
    'halt_error/1': (value, status) => {
      errors.print(typeof value === 'string' ? value : `${stringify(value)}\n`);
      return halt(asNumber(status));
    },
  });
}

/** Parsed on first use. */
let definitions: readonly Definition[] | undefined;

/** @param own the functions and variables that only this tool has */
export function createEvaluator(call: ToolCall, dialect: Dialect, own: NamedFunctions): Evaluator {
  const natives = new Map([
    ...coreFunctions,
    ...mathFunctions,
    ...stringFunctions,
    ...processFunctions(call),
    ...own,
  ]);
  natives.set('builtins/0', () => [{ value: [...evaluator.names].filter((name) => /^[a-z]/i.test(name)) }]);
  definitions ??= new Parser(prelude, natives.keys()).definitions();
  const evaluator = new Evaluator(natives, definitions, dialect);
  return evaluator;
}
