// Assignments: `x=1`, `x+=2`, `a=(1 2 [5]=6)`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Argument } from './array-arguments.ts';
import { fieldsOf, textOf } from './expand.ts';
import type { Shell } from './shell.ts';
import type { Assignment, Part, WordNode } from './syntax.ts';
import { keyOf, setVariable } from './variable-access.ts';
import { assign, ShellArray, type Variable, withCaseAttribute } from './variables.ts';

/**
 * @param variable the target, if it is not the variable that the name resolves to
 * @throws ShellError
 */
export function* assignTo(
  shell: Shell,
  { name, value, append, array }: Assignment,
  variable?: Variable,
): Fiber<void> {
  if (array === null) {
    const text = value === null ? '' : yield* textOf(shell, value);
    return yield* setVariable(shell, name, text, { append, ...(variable && { variable }) });
  }
  const target = variable ?? shell.variables.findOrCreate(name);
  const { value: before } = target;
  const isTable = before instanceof ShellArray && before.isAssociative;
  const items = append ? itemsOf(before) : new ShellArray(isTable);
  let next = isTable ? 0 : items.end;
  const pairs: string[] = [];
  // The words may refer to the array itself, so it changes only after all are expanded.
  const added: (readonly [key: string, value: string])[] = [];
  for (const word of array) {
    const keyed = keyedWord(word);
    if (keyed !== undefined) {
      const key = isTable
        ? yield* textOf(shell, keyed.key)
        : yield* keyOf(shell, name, yield* textOf(shell, keyed.key));
      added.push([key, yield* textOf(shell, keyed.value)]);
      next = Number(key) + 1;
      continue;
    }
    for (const field of yield* fieldsOf(shell, [word])) {
      if (isTable) pairs.push(field);
      else added.push([String(next++), field]);
    }
  }
  // An associative array without subscripts: keys and values alternate.
  for (let i = 0; i < pairs.length; i += 2) added.push([pairs[i] ?? '', pairs[i + 1] ?? '']);
  assign(name, target, items);
  for (const [key, value] of added) items.set(key, withCaseAttribute(value, target));
}

function itemsOf(value: Variable['value']): ShellArray {
  return value instanceof ShellArray ? value : ShellArray.list(value ? [value] : []);
}

/** Splits an array element `[key]=value` into two words; undefined for any other word. */
function keyedWord({ parts }: WordNode): { readonly key: WordNode; readonly value: WordNode } | undefined {
  const plain = parts.map(
    (part): Part => (part.type === 'Glob' ? { type: 'Literal', value: part.pattern } : part),
  );
  const [first] = plain;
  if (first?.type !== 'Literal' || !first.value.startsWith('[')) return undefined;
  const whole = mergeLiterals(plain);
  const at = whole.findIndex((part) => part.type === 'Literal' && part.value.includes(']='));
  const end = whole[at];
  if (end?.type !== 'Literal') return undefined;
  const cut = end.value.indexOf(']=');
  const key: Part[] = [...whole.slice(0, at), { type: 'Literal', value: end.value.slice(0, cut) }];
  const [open] = key;
  if (open?.type === 'Literal') key[0] = { type: 'Literal', value: open.value.slice(1) };
  const value: Part[] = [{ type: 'Literal', value: end.value.slice(cut + 2) }, ...whole.slice(at + 1)];
  return { key: { type: 'Word', parts: key }, value: { type: 'Word', parts: value } };
}

/** Merges adjacent literals. */
function mergeLiterals(parts: readonly Part[]): readonly Part[] {
  const found: Part[] = [];
  for (const part of parts) {
    const last = found.at(-1);
    if (part.type === 'Literal' && last?.type === 'Literal') {
      found[found.length - 1] = { type: 'Literal', value: last.value + part.value };
    } else found.push(part);
  }
  return found;
}

/** Parses an argument of `declare` or `export`, such as `x=1` or `a=(1 2)`; undefined for a bare name. */
export function assignmentIn({ parts, assignment }: Argument): Assignment | undefined {
  if (assignment !== undefined) return assignment;
  const [first, ...others] = mergeLiterals(
    parts.map((part): Part => (part.type === 'Glob' ? { type: 'Literal', value: part.pattern } : part)),
  );
  if (first?.type !== 'Literal') return undefined;
  const [start, name = '', plus] = /^([A-Za-z_]\w*(?:\[[^\]]*\])?)(\+?)=/.exec(first.value) ?? [];
  if (start === undefined) return undefined;
  const rest: readonly Part[] = [{ type: 'Literal', value: first.value.slice(start.length) }, ...others];
  return {
    type: 'Assignment',
    name,
    append: plus === '+',
    value: { type: 'Word', parts: [...rest] },
    array: null,
  };
}
