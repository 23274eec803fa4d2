// Derives invalid calls from the valid arguments in signatures.ts.

import { Either, strangers } from './signatures.ts';

const typeOf = (value: unknown): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;

/** The valid values of each parameter. */
const choicesOf = (parameters: readonly unknown[]): readonly (readonly unknown[])[] =>
  parameters.map((each) => (each instanceof Either ? each.values : [each]));

/** The valid arguments, with one of them replaced by each wrong value. */
export function wrongCalls(parameters: readonly unknown[]): readonly (readonly unknown[])[] {
  const choices = choicesOf(parameters);
  const valid = choices.map(([first]) => first);
  return choices.flatMap((values, i) =>
    strangers
      .filter((wrong) => !values.includes(wrong))
      .filter((wrong) => typeof wrong === 'object' || !values.map(typeOf).includes(typeOf(wrong)))
      .map((wrong) => valid.with(i, wrong)),
  );
}

/** Calls a method of `root`, or of one of its groups of methods, such as `service.create`. */
export function invoke(root: object, path: string, args: readonly unknown[]): unknown {
  const [name = '', group] = path.split('.').reverse();
  const owner = group === undefined ? root : Reflect.get(root, group);
  return Reflect.apply(owner[name], owner, args);
}
