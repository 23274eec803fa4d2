// The rule type and builders for the compose schema. A rule describes the valid values; check.ts applies it.

export type TypeName = 'array' | 'boolean' | 'integer' | 'null' | 'number' | 'object' | 'string';
export type Format = 'duration' | 'ports';

export interface Rule {
  /** The allowed types, in the order that error messages list them. Default: any type. */
  readonly types?: readonly TypeName[];
  /** Applies to strings and numbers. */
  readonly format?: Format;
  readonly minimum?: number;
  /** The allowed strings. */
  readonly allowedValues?: readonly string[];
  /** Exactly one must match. If none does, the closest match supplies the error. */
  readonly oneOf?: readonly Rule[];
  /** The rule for a list's items. */
  readonly items?: Rule;
  readonly unique?: true;
  /** The rules for a mapping's values, by exact key and (`patterns`) by key pattern. */
  readonly keys?: ReadonlyMap<string, Rule>;
  readonly patterns?: readonly (readonly [RegExp, Rule])[];
  readonly required?: readonly string[];
  /** No other keys are allowed. */
  readonly closed?: true;
  /** The minor format version that introduced the rule. It is ignored for earlier versions. */
  readonly since?: number;
  /** The minor format version that removed the rule. */
  readonly until?: number;
}

export function until(version: number, rule: Rule): Rule {
  return { ...rule, until: version };
}

export function since(version: number, rule: Rule): Rule {
  return { ...rule, since: version };
}

export const text: Rule = { types: ['string'] };
export const boolean: Rule = { types: ['boolean'] };
export const integer: Rule = { types: ['integer'] };
export const number: Rule = { types: ['number'] };
export const duration: Rule = { types: ['string'], format: 'duration' };
export const texts: Rule = { types: ['array'], items: text, unique: true };

export function oneOf(...rules: readonly Rule[]): Rule {
  return { oneOf: rules };
}

export function list(items: Rule): Rule {
  return { types: ['array'], items };
}

export function unique(items: Rule): Rule {
  return { types: ['array'], items, unique: true };
}

/** Extension keys (`x-`) are not validated. From version 3.7 most mappings allow them. */
export const extensions: readonly [RegExp, Rule] = [/^x-/, { since: 7 }];

/** A mapping with these keys and no others. */
export function mapping(keys: Readonly<Record<string, Rule>>, overrides: Partial<Rule> = {}): Rule {
  return { types: ['object'], keys: new Map(Object.entries(keys)), closed: true, ...overrides };
}

/** A mapping with any keys that match a pattern. */
export function mappingOf(pattern: RegExp, rule: Rule): Rule {
  return { types: ['object'], patterns: [[pattern, rule]], closed: true };
}
