// Derives calls from the valid arguments of a function: the valid ones, the wrong ones, and calls that plain JavaScript
// makes by accident, such as one with a number as a string.

import { inspect } from 'node:util';
import { choicesOf, wrongCalls } from '../lab/api/wrong-calls.ts';

/** An argument that only a build can make. The calls of both builds show it by the same name. */
export class Fixture {
  readonly name: string;
  readonly make: () => unknown;

  constructor(name: string, make: () => unknown) {
    this.name = name;
    this.make = make;
  }

  [inspect.custom](): string {
    return this.name;
  }
}

const isLiteral = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** The value to pass. It is a copy, because a function that takes a wrong argument may write to it. */
export function argumentOf(value: unknown): unknown {
  if (value instanceof Fixture) return value.make();
  if (Array.isArray(value)) return value.map(argumentOf);
  return isLiteral(value) ? { ...value } : value;
}

function spellingsOf(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [String(value)];
  if (typeof value === 'boolean') return [String(value), Number(value)];
  if (typeof value === 'string') return [[value]];
  if (Array.isArray(value)) return [new Set(value), value[0]];
  if (!isLiteral(value)) return [];
  const entries = Object.entries(value);
  return [
    { ...value, folder: 'reports' },
    ...entries.flatMap(([key, member]) => [
      Object.fromEntries(entries.filter(([other]) => other !== key)),
      ...[null, ...spellingsOf(member)].map((other) => ({ ...value, [key]: other })),
    ]),
  ];
}

/** The lists of arguments, by their text. */
export function callsOf(parameters: readonly unknown[]): ReadonlyMap<string, readonly unknown[]> {
  const choices = choicesOf(parameters);
  const valid = choices.map(([first]) => first);
  const calls = [
    valid,
    ...choices.flatMap((values, i) =>
      [...values, ...values.flatMap(spellingsOf)].map((value) => valid.with(i, value)),
    ),
    ...wrongCalls(parameters),
    // `Array.map` also passes an index and the array.
    [valid[0], 0, [valid[0]]],
    [...valid, 0],
  ];
  const show = (value: unknown): string => inspect(value, { depth: 4, breakLength: Infinity, compact: true });
  return new Map(calls.map((args) => [args.map(show).join(', '), args]));
}
