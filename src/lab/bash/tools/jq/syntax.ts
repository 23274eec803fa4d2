// The syntax tree of a jq program.

import type { Json } from './json.ts';

/** The variables that `as` binds, each with the keys that lead to its value. */
export type Pattern = readonly { readonly name: string; readonly keys: readonly Filter[] }[];

export interface Definition {
  /** With the number of parameters: `map/1`. */
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Filter;
}

export type Filter =
  | { readonly kind: 'identity' }
  | { readonly kind: 'literal'; readonly value: Json }
  /** A `$variable`, or a function or parameter such as `map/1`. */
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Filter[] }
  | {
      readonly kind: 'index';
      readonly target: Filter;
      readonly key: Filter;
      readonly isOptional: boolean;
      readonly isInBrackets: boolean;
    }
  | { readonly kind: 'iterate'; readonly target: Filter; readonly isOptional: boolean }
  | { readonly kind: 'array'; readonly items: Filter }
  | { readonly kind: 'object'; readonly members: readonly (readonly [key: Filter, value: Filter])[] }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly kind: 'if'; readonly test: Filter; readonly yes: Filter; readonly no: Filter }
  | { readonly kind: 'try'; readonly body: Filter; readonly handler: Filter }
  /** With `?//` there are several patterns, and an error moves on to the next. */
  | {
      readonly kind: 'bind';
      readonly source: Filter;
      readonly patterns: readonly Pattern[];
      readonly body: Filter;
    }
  | {
      readonly kind: 'fold';
      readonly source: Filter;
      readonly pattern: Pattern;
      readonly start: Filter;
      readonly update: Filter;
      /** For `foreach`. Without it this is `reduce`. */
      readonly extract: Filter | undefined;
    }
  | { readonly kind: 'define'; readonly definition: Definition; readonly rest: Filter }
  | { readonly kind: 'label'; readonly name: string; readonly body: Filter }
  | { readonly kind: 'break'; readonly name: string };

export function isAssignment(operator: string): boolean {
  return /^(?:[-+*/%|]|\/\/)?=$/.test(operator);
}

/** The filter as an assignment, if it is one. `. + f` is the same as `. += f`. */
export function asAssignment(node: Filter): Extract<Filter, { readonly kind: 'binary' }> | undefined {
  if (node.kind !== 'binary') return undefined;
  if (node.operator === '+' && node.left.kind === 'identity') return { ...node, operator: '+=' };
  return isAssignment(node.operator) ? node : undefined;
}

/** True only if no result of the filter can contain a part of its input. */
export function ignoresInput(node: Filter): boolean {
  switch (node.kind) {
    case 'call':
      return node.name.startsWith('$');
    case 'index':
      return ignoresInput(node.target);
    case 'array':
      return ignoresInput(node.items);
    case 'object':
      return node.members.every(([, value]) => ignoresInput(value));
    case 'binary':
      if (isAssignment(node.operator)) return false;
      return ignoresInput(node.left) && (node.operator === '|' || ignoresInput(node.right));
    default:
      return node.kind === 'literal';
  }
}
