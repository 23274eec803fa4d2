// Runs a jq filter. Each filter is a generator of its results.

import { ToolFailure } from '../../../../simulation/text/failure.ts';
import {
  describe,
  isArray,
  isObject,
  isTruthy,
  JqError,
  type Json,
  type JsonArray,
  type JsonObject,
  stringify,
} from './json.ts';
import {
  addAtPath,
  applyOperator,
  type Copies,
  deletePaths,
  entriesOf,
  getPath,
  index,
  setPath,
} from './operators.ts';
import {
  asAssignment,
  type Definition,
  type Filter,
  ignoresInput,
  isAssignment,
  type Pattern,
} from './syntax.ts';

/** A value, with its path while a path expression is evaluated. */
export interface Item {
  readonly value: Json;
  readonly path?: JsonArray;
}

/** A filter together with the scope in which it was written. */
export type Closure = (input: Item) => Iterable<Item>;

/** What a name stands for. Variables are functions that ignore their input. */
export type JqFunction = (input: Item, args: readonly Closure[]) => Iterable<Item>;

/**
 * The `yq` dialect is lenient, because the keys of a stack file are optional and have several forms: `.[]` of a scalar
 * is empty, and `.[key]` of the wrong type and arithmetic on null give null. Items also keep their paths, which the
 * function `parent` needs.
 */
export type Dialect = 'jq' | 'yq';

interface Scope {
  readonly name: string;
  readonly run: JqFunction;
  readonly parent: Scope | undefined;
}

type FilterOf<K extends Filter['kind']> = Extract<Filter, { readonly kind: K }>;

class Break extends Error {}

/**
 * Filters cannot wait or be interrupted, so one that does not end is stopped after this many function calls
 * for one input.
 */
const maxCalls = 2_000_000;

function child({ path }: Item, key: Json, value: Json): Item {
  return path === undefined ? { value } : { value, path: [...path, key] };
}

export function* pathsOf(filter: Closure, value: Json): Generator<JsonArray> {
  for (const item of filter({ value, path: [] })) {
    if (item.path === undefined)
      throw new JqError(`Invalid path expression with result ${stringify(item.value)}`);
    yield item.path;
  }
}

/** The results of `run`; or, if it fails, those of `onError`. */
function* guarded(run: () => Iterable<Item>, onError: (error: JqError) => Iterable<Item>): Generator<Item> {
  try {
    yield* run();
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    yield* onError(error);
  }
}

export class Evaluator {
  readonly #globals: Map<string, JqFunction>;
  readonly #dialect: Dialect;
  #calls = 0;

  constructor(natives: ReadonlyMap<string, JqFunction>, prelude: readonly Definition[], dialect: Dialect) {
    this.#dialect = dialect;
    this.#globals = new Map(natives);
    for (const definition of prelude)
      this.#globals.set(definition.name, this.#define(definition, undefined).run);
  }

  get names(): Iterable<string> {
    return this.#globals.keys();
  }

  *results(filter: Filter, value: Json): Generator<Json> {
    this.#calls = 0;
    yield* this.#values(filter, { value, path: [] }, undefined);
  }

  #define({ name, parameters, body }: Definition, parent: Scope | undefined): Scope {
    const run: JqFunction = (input, args) => {
      const inner = args.reduce<Scope>(
        (outer, arg, i) => ({ name: parameters[i] ?? '', run: arg, parent: outer }),
        scope,
      );
      return this.#run(body, input, inner);
    };
    const scope: Scope = { name, run, parent };
    return scope;
  }

  #lookUp(name: string, innermost: Scope | undefined): JqFunction {
    this.#calls += 1;
    if (this.#calls > maxCalls)
      throw new ToolFailure(`stopped after ${maxCalls} function calls for one input`, 5);
    for (let scope = innermost; scope !== undefined; scope = scope.parent)
      if (scope.name === name) return scope.run;
    const global = this.#globals.get(name);
    if (global === undefined) throw new JqError(`${name} is not defined`);
    return global;
  }

  *#values(filter: Filter, input: Item, scope: Scope | undefined): Generator<Json> {
    const start = this.#dialect === 'yq' ? input : { value: input.value };
    for (const item of this.#run(filter, start, scope)) yield item.value;
  }

  *#run(node: Filter, input: Item, scope: Scope | undefined): Generator<Item> {
    switch (node.kind) {
      case 'identity':
        return yield input;
      case 'literal':
        return yield { value: node.value };
      case 'call':
      case 'break': {
        const args = node.kind === 'call' ? node.args : [];
        return yield* this.#lookUp(node.name, scope)(
          input,
          args.map((arg) => (item) => this.#run(arg, item, scope)),
        );
      }
      case 'index':
      case 'iterate':
        return yield* this.#access(node, input, scope);
      case 'array':
        return yield { value: [...this.#values(node.items, input, scope)] };
      case 'object':
        return yield* this.#objects(node.members, new Map(), input, scope);
      case 'binary':
        return yield* this.#binary(node, input, scope);
      case 'if':
        for (const test of this.#values(node.test, input, scope)) {
          yield* this.#run(isTruthy(test) ? node.yes : node.no, input, scope);
        }
        return;
      case 'try':
        return yield* guarded(
          () => this.#run(node.body, input, scope),
          ({ value }) => this.#run(node.handler, { value }, scope),
        );
      case 'bind':
        for (const value of this.#values(node.source, input, scope)) {
          yield* this.#alternatives(node, value, input, scope);
        }
        return;
      case 'fold':
        return yield* this.#fold(node, input, scope);
      case 'define':
        return yield* this.#run(node.rest, input, this.#define(node.definition, scope));
      case 'label':
        return yield* this.#label(node, input, scope);
    }
  }

  *#access(node: FilterOf<'index' | 'iterate'>, input: Item, scope: Scope | undefined): Generator<Item> {
    for (const key of node.kind === 'index' ? this.#values(node.key, input, scope) : [undefined]) {
      for (const target of this.#run(node.target, input, scope)) {
        const children = (): readonly Item[] =>
          key === undefined
            ? Array.from(entriesOf(target.value), (entry) => child(target, ...entry))
            : [child(target, key, index(target.value, key))];
        if (this.#dialect === 'yq' && (node.kind === 'iterate' || node.isInBrackets))
          yield* guarded(children, () => (key === undefined ? [] : [child(target, key, null)]));
        else yield* node.isOptional ? guarded(children, () => []) : children();
      }
    }
  }

  *#objects(
    [member, ...rest]: FilterOf<'object'>['members'],
    start: JsonObject,
    input: Item,
    scope: Scope | undefined,
  ): Generator<Item> {
    if (member === undefined) return yield { value: start };
    for (const key of this.#values(member[0], input, scope)) {
      if (typeof key !== 'string') throw new JqError(`Cannot use ${describe(key)} as object key`);
      for (const value of this.#values(member[1], input, scope)) {
        yield* this.#objects(rest, new Map(start).set(key, value), input, scope);
      }
    }
  }

  /** Runs the body with the first `?//` pattern that raises no error. Variables of the other patterns are null. */
  #alternatives(
    node: FilterOf<'bind'>,
    value: Json,
    input: Item,
    scope: Scope | undefined,
    at = 0,
  ): Iterable<Item> {
    const { patterns, body } = node;
    const others = patterns
      .toSpliced(at, 1)
      .flatMap((pattern) => pattern.map(({ name }) => ({ name, keys: [] })));
    const run = (): Iterable<Item> =>
      this.#run(body, input, this.#bind(patterns[at] ?? [], value, this.#bind(others, null, scope)));
    if (at === patterns.length - 1) return run();
    return guarded(run, () => this.#alternatives(node, value, input, scope, at + 1));
  }

  #bind(pattern: Pattern, whole: Json, outer: Scope | undefined): Scope | undefined {
    return pattern.reduce((parent, { name, keys }) => {
      const path = keys.flatMap((key) => [...this.#values(key, { value: whole }, parent)]);
      const results = [{ value: getPath(whole, path) }];
      return { name, run: () => results, parent };
    }, outer);
  }

  *#fold(
    { source, pattern, start, update, extract }: FilterOf<'fold'>,
    input: Item,
    scope: Scope | undefined,
  ): Generator<Item> {
    // Only the last state of `reduce` is a result, so an assignment can change the earlier ones in place.
    const assignment = extract === undefined ? asAssignment(update) : undefined;
    for (let state of this.#run(start, input, scope)) {
      const copies: Copies = [];
      for (const value of this.#values(source, input, scope)) {
        const inner = this.#bind(pattern, value, scope);
        const updates = assignment
          ? this.#assign(assignment, state, inner, copies)
          : this.#run(update, state, inner);
        state = { value: null };
        for (state of updates) if (extract !== undefined) yield* this.#run(extract, state, inner);
      }
      if (extract === undefined) yield state;
    }
  }

  *#label({ name, body }: FilterOf<'label'>, input: Item, parent: Scope | undefined): Generator<Item> {
    const signal = new Break();
    const run = (): never => {
      throw signal;
    };
    try {
      yield* this.#run(body, input, { name, run, parent });
    } catch (error) {
      if (error !== signal) throw error;
    }
  }

  *#binary(node: FilterOf<'binary'>, input: Item, scope: Scope | undefined): Generator<Item> {
    const { operator, left, right } = node;
    if (operator === '|') {
      for (const item of this.#run(left, input, scope)) yield* this.#run(right, item, scope);
    } else if (operator === ',') {
      yield* this.#run(left, input, scope);
      yield* this.#run(right, input, scope);
    } else if (operator === '//') {
      let hasResult = false;
      for (const item of this.#run(left, input, scope)) {
        if (!isTruthy(item.value)) continue;
        hasResult = true;
        yield item;
      }
      if (!hasResult) yield* this.#run(right, input, scope);
    } else if (operator === 'and' || operator === 'or') {
      for (const a of this.#values(left, input, scope)) {
        if (isTruthy(a) === (operator === 'or')) yield { value: isTruthy(a) };
        else for (const b of this.#values(right, input, scope)) yield { value: isTruthy(b) };
      }
    } else if (isAssignment(operator)) yield* this.#assign(node, input, scope);
    else {
      for (const b of this.#values(right, input, scope)) {
        for (const a of this.#values(left, input, scope)) yield { value: this.#apply(operator, a, b) };
      }
    }
  }

  #apply(operator: string, a: Json, b: Json): Json {
    const isMissing = this.#dialect === 'yq' && (a === null || b === null) && '-*/%'.includes(operator);
    return isMissing ? null : applyOperator(operator, a, b);
  }

  /** Runs an assignment. @param copies the parts of the input that may be changed in place, if nothing else uses it */
  *#assign(
    { operator, left, right }: FilterOf<'binary'>,
    input: Item,
    scope: Scope | undefined,
    copies?: Copies,
  ): Generator<Item> {
    const paths = (): JsonArray[] => [...pathsOf((item) => this.#run(left, item, scope), input.value)];
    /** @param change returns undefined to delete a value */
    const update = (own: Copies, change: (old: Json) => Json | undefined): Item => {
      const deleted: JsonArray[] = [];
      let { value } = input;
      for (const path of paths()) {
        const old = getPath(value, path);
        const changed = change(old);
        const staysMissing =
          this.#dialect === 'yq' && old === null && /^[-*/%]/.test(operator) && operator !== '//=';
        if (changed === undefined) deleted.push(path);
        else if (!staysMissing) value = setPath(value, path, changed, own);
      }
      return { value: deletePaths(value, deleted) };
    };
    if (operator === '|=') {
      return yield update(copies ?? [], (value) => {
        const [first] = this.#values(right, { value }, scope);
        return first;
      });
    }
    const results = this.#values(right, input, scope);
    const all = copies && [...results];
    for (const given of all ?? results) {
      // Do not change the input in place if another result starts from it, or if the assigned value may contain it.
      const isApart = !(isArray(given) || isObject(given)) || ignoresInput(right);
      if (all?.length !== 1 || !isApart) copies?.splice(0);
      const own = (all?.length === 1 && copies) || [];
      if (operator === '=') yield update(own, () => given);
      else if (operator === '//=') yield update(own, (old) => (isTruthy(old) ? old : given));
      else if (operator !== '+=') yield update(own, (old) => this.#apply(operator.slice(0, -1), old, given));
      else
        yield {
          value: paths().reduce<Json>((value, path) => addAtPath(value, path, given, own), input.value),
        };
    }
  }
}
