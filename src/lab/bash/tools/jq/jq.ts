// jq 1.6, with the additions of 1.7 that scripts use. This file handles the command line and the output.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { type ToolCall, tool } from '../tool.ts';
import { createEvaluator, Halt, type NamedFunctions } from './builtins.ts';
import { Inputs } from './inputs.ts';
import { isTruthy, JqError, type Json, parseAll, parseOne, stringify } from './json.ts';
import { fromValueFunctions } from './natives.ts';
import { Parser } from './parse.ts';

const bindingOptions = ['arg', 'argjson', 'slurpfile', 'rawfile'];

const table = `r,raw-output j,join-output c,compact-output n,null-input s,slurp R,raw-input S,sort-keys e,exit-status a,ascii-output
  M,monochrome-output f,from-file tab indent= unbuffered args jsonargs ${bindingOptions.map((name) => `${name}=`).join(' ')}`;

/** `--arg NAME VALUE` and its like have two values. This makes them two occurrences of the option. */
function withPairs(args: readonly string[]): readonly string[] {
  const rest = [...args];
  const result: string[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') return [...result, word, ...rest];
    if (!bindingOptions.some((name) => word === `--${name}`)) result.push(word);
    else if (rest.length < 2)
      throw new ToolFailure(`${word} takes two parameters (e.g. ${word} varname value)`);
    else result.push(...rest.splice(0, 2).map((value) => `${word}=${value}`));
  }
  return result;
}

function parsedArgument(option: string, parse: () => Json): Json {
  try {
    return parse();
  } catch (error) {
    throw error instanceof JqError ? new ToolFailure(`invalid JSON text passed to --${option}`) : error;
  }
}

function* namedArguments(call: ToolCall): Fiber<ReadonlyMap<string, Json>> {
  const named = new Map<string, Json>();
  const given = call.options.list.filter(({ name }) => bindingOptions.includes(name));
  for (const [i, { name: option, value = '' }] of given.entries()) {
    if (i % 2 === 0) continue;
    const text = option.endsWith('file') ? yield* call.read(value) : value;
    const parse = option === 'argjson' ? parseOne : option === 'slurpfile' ? parseAll : String;
    named.set(
      given[i - 1]?.value ?? '',
      parsedArgument(option, () => parse(text)),
    );
  }
  return named;
}

/** The functions and variables for the inputs and arguments of this run. */
function contextFunctions(
  inputs: Inputs,
  named: ReadonlyMap<string, Json>,
  positional: Json,
): NamedFunctions {
  function* remaining() {
    for (let value = inputs.take(); value !== undefined; value = inputs.take()) yield { value };
  }
  const functions = fromValueFunctions({
    $ARGS: () =>
      new Map([
        ['positional', positional],
        ['named', named],
      ]),
    ...Object.fromEntries([...named].map(([name, value]) => [`$${name}`, () => value])),
    'input/0': () => {
      const [next] = remaining();
      if (next === undefined) throw new JqError('No more inputs');
      return next.value;
    },
    'input_filename/0': () => inputs.file ?? '<stdin>',
  });
  return [...functions, ['inputs/0', remaining]];
}

function printer({ options }: ToolCall): (value: Json) => string {
  const width = options.integer('indent') ?? 2;
  if (width > 7) throw new ToolFailure('Cannot indent more than 7 characters');
  const indent = options.has('c') ? '' : options.has('tab') ? '\t' : ' '.repeat(width);
  const style = { indent, sortsKeys: options.has('S'), isAscii: options.has('a') };
  const isRaw = options.has('r', 'j') && !style.isAscii;
  const end = options.has('j') ? '' : '\n';
  return (value) => (isRaw && typeof value === 'string' ? value : stringify(value, style)) + end;
}

export const jq = tool(
  'jq',
  { options: table, rewrite: withPairs, errorStatus: 2, version: 'jq-1.6' },
  function* (call) {
    const { options } = call;
    const [source = '.', ...rest] = call.operands;
    const mode = options.last('args', 'jsonargs');
    const positional =
      mode === undefined
        ? []
        : rest.map((text) => parsedArgument(mode, () => (mode === 'args' ? text : parseOne(text))));
    const inputs = new Inputs(call, mode === undefined ? rest : []);
    const context = contextFunctions(inputs, yield* namedArguments(call), positional);
    const evaluator = createEvaluator(call, 'jq', context);
    const parser = new Parser(options.has('f') ? yield* call.read(source) : source, evaluator.names);
    const filter = parser.program();
    const show = printer(call);
    // A filter cannot wait for input, so what it may ask for is read first.
    const asksForInput = parser.used.has('input/0') || parser.used.has('inputs/0');
    if (asksForInput || (options.has('s') && !options.has('n'))) yield* inputs.readAll();
    let status = 0;
    let input = options.has('n') ? null : yield* inputs.next();
    for (; input !== undefined; input = options.has('n') ? undefined : yield* inputs.next()) {
      try {
        status = options.has('e') ? 4 : 0;
        for (const value of evaluator.results(filter, input)) {
          yield* call.output.write(show(value));
          if (options.has('e')) status = isTruthy(value) ? 0 : 1;
        }
      } catch (error) {
        if (error instanceof Halt) return;
        if (!(error instanceof JqError)) throw error;
        call.errors.print(`jq: error (at ${inputs.file ?? '<stdin>'}): ${error.message}\n`);
        status = 5;
      }
    }
    call.status ||= status;
  },
);
