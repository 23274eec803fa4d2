// Assignments: `x=1`, `x+=2`, `a=(1 2 [5]=6)`. A value may refer to its variable, so it is expanded before
// anything changes.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ShellError } from './errors.ts';
import { fieldsOf, textOf } from './expand.ts';
import { quoteIfNeeded } from './quote.ts';
import type { Shell } from './shell.ts';
import type { Assignment, WordNode } from './syntax.ts';
import { combined, evaluateArithmetic, indexIn, isAssociative, setVariable } from './variable-access.ts';
import { assign, isName, itemsOf, ShellArray, type Variable, withCaseAttribute } from './variables.ts';

interface Element {
  readonly key?: string;
  readonly append?: boolean;
  readonly value: string;
}

export interface ExpandedAssignment {
  readonly name: string;
  readonly append: boolean;
  readonly value: string | readonly Element[];
}

export function* expandAssignment(
  shell: Shell,
  { name, append, value, array }: Assignment,
): Fiber<ExpandedAssignment> {
  if (value !== null) return { name, append, value: yield* textOf(shell, value) };
  return { name, append, value: yield* expandElements(shell, array ?? []) };
}

export function* expandElements(shell: Shell, words: readonly WordNode[]): Fiber<readonly Element[]> {
  const elements: Element[] = [];
  for (const word of words) {
    if (word.element === undefined) {
      for (const value of yield* fieldsOf(shell, [word])) elements.push({ value });
      continue;
    }
    const { key, append, value } = word.element;
    elements.push({ key: yield* textOf(shell, key), append, value: yield* textOf(shell, value) });
  }
  return elements;
}

/** A value as one string, such as `(a [3]=b)`. */
export function flattened({ value }: ExpandedAssignment): string {
  if (typeof value === 'string') return value;
  return `(${value.map((each) => (each.key === undefined ? each.value : `[${each.key}]=${each.value}`)).join(' ')})`;
}

/** Formats an assignment as `set -x` prints it. */
export function tracedText(assignment: ExpandedAssignment): string {
  const { name, append, value } = assignment;
  const text = typeof value === 'string' && value !== '' ? quoteIfNeeded(value) : flattened(assignment);
  return `${name}${append ? '+' : ''}=${text}`;
}

/** Returns the value that an assignment stores: the script's value, unless the user has overridden the variable. */
export function assignedValue({ system, frames, place }: Shell, name: string, value: string): string {
  const location = place && `${place.file}: line ${place.line}`;
  return system.givenVariables?.assigned(name, value, frames[0]?.name === 'source', location) ?? value;
}

/**
 * @param variable the target, if it is not the variable that the name resolves to
 * @throws ShellError
 */
export function* assignTo(
  shell: Shell,
  { name, value, append }: ExpandedAssignment,
  variable?: Variable,
): Fiber<void> {
  if (typeof value === 'string') {
    const stored = append ? value : assignedValue(shell, name, value);
    return yield* setVariable(shell, name, stored, { append, ...(variable && { variable }) });
  }
  if (!isName(name)) throw new ShellError(`${name}: cannot assign list to array member`);
  const target = variable ?? shell.variables.findOrCreate(name);
  const items = append ? itemsOf(target.value) : new ShellArray(isAssociative(target.value));
  assign(name, target, items);
  let next = items.end;
  for (const element of items.isAssociative ? withKeys(value) : value) {
    const key = keyOfElement(shell, items, element, next);
    if (!key) {
      yield* shell.printError(`${name}: ${element.key ?? element.value}: bad array subscript`);
      continue;
    }
    const newValue = combined(shell, target, element.append ? items.get(key) : undefined, element.value);
    items.set(key, withCaseAttribute(newValue, target));
    next = Number(key) + 1;
  }
}

function keyOfElement(shell: Shell, items: ShellArray, { key }: Element, next: number): string | undefined {
  if (items.isAssociative) return key;
  return key === undefined ? String(next) : indexIn(items, evaluateArithmetic(shell, key));
}

/** Without subscripts, the keys and values of an associative array alternate. */
function withKeys(elements: readonly Element[]): readonly Element[] {
  if (elements[0]?.key !== undefined) return elements;
  return elements.flatMap(({ value: key }, i) =>
    i % 2 === 0 ? { key, value: elements[i + 1]?.value ?? '' } : [],
  );
}
