// `unset`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import type { Shell } from '../shell.ts';
import { keyOf, splitSubscript } from '../variable-access.ts';
import { isName, ShellArray } from '../variables.ts';
import { builtinOptions } from './arguments.ts';

export function* unset(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'fvn');
  let status = 0;
  for (const word of rest) {
    const isVariable = shell.variables.own(splitSubscript(word)[0]) !== undefined;
    if (letters.has('f') || (letters.size === 0 && !isVariable)) {
      shell.functions.delete(word);
      continue;
    }
    const problem = yield* unsetVariable(shell, letters.has('n') ? word : shell.variables.resolve(word));
    if (problem === undefined) continue;
    yield* shell.printError(`unset: ${problem}`);
    status = 1;
  }
  return status;
}

/** @returns an error message if it fails */
function* unsetVariable(shell: Shell, word: string): Fiber<string | undefined> {
  const [name, subscript] = splitSubscript(word);
  if (!isName(name)) return `\`${word}': not a valid identifier`;
  const variable = subscript === undefined ? shell.variables.own(name) : shell.variables.find(name);
  if (variable === undefined) return undefined;
  if (variable.readonly) return `${name}: cannot unset: readonly variable`;
  const { value } = variable;
  if (subscript === undefined || !(value instanceof ShellArray)) {
    if ((yield* keyOf(shell, undefined, subscript ?? '0')) !== '0') return `${name}: not an array variable`;
    shell.variables.unset(name);
  } else if (/^[@*]$/.test(subscript) && !value.isAssociative) variable.value = new ShellArray(false);
  else {
    const key = yield* keyOf(shell, value, subscript);
    if (key === undefined) return `[${subscript}]: bad array subscript`;
    value.delete(key);
  }
  return undefined;
}
