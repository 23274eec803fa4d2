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
