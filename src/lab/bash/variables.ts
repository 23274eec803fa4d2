// Shell variables: strings, indexed and associative arrays, and their attributes. Scoping is dynamic: a
// function's locals hide those of its callers.

import { LimitExceeded, ShellError } from './errors.ts';

/** Roughly the bytes that a string takes in a list or table. */
export function sizeOfText(text: string): number {
  return text.length + 64;
}

/** An indexed array, or an associative one if `isTable` is true. */
export class ShellArray {
  readonly isAssociative: boolean;
  readonly #items = new Map<string, string>();
  /** For an indexed array: the highest index plus one, and whether the items were inserted in order. */
  #end = 0;
  #isSorted = true;
  #size = 0;

  constructor(isTable: boolean, items: Iterable<readonly [string, string]> = []) {
    this.isAssociative = isTable;
    for (const [key, value] of items) this.set(key, value);
  }

  static list(values: readonly string[]): ShellArray {
    return new ShellArray(
      false,
      values.map((value, i) => [String(i), value]),
    );
  }

  get(key: string): string | undefined {
    return this.#items.get(key);
  }

  set(key: string, value: string): void {
    if (!this.isAssociative) {
      const number = Number(key);
      if (number >= this.#end) this.#end = number + 1;
      else if (!this.#items.has(key)) this.#isSorted = false;
    }
    this.#size += sizeOfText(value) + key.length - this.#sizeOf(key);
    this.#items.set(key, value);
  }

  /** As `sizeOfText`. */
  get size(): number {
    return this.#size;
  }

  #sizeOf(key: string): number {
    const value = this.#items.get(key);
    return value === undefined ? 0 : sizeOfText(value) + key.length;
  }

  delete(key: string): void {
    this.#size -= this.#sizeOf(key);
    this.#items.delete(key);
    if (Number(key) === this.#end - 1) {
      this.#end = 0;
      for (const each of this.#items.keys()) this.#end = Math.max(this.#end, Number(each) + 1);
    }
  }

  /** An indexed array is sorted by index. */
  get entries(): readonly (readonly [key: string, value: string])[] {
    const entries = [...this.#items];
    return this.isAssociative || this.#isSorted ? entries : entries.sort(([a], [b]) => Number(a) - Number(b));
  }

  get values(): readonly string[] {
    return this.entries.map(([, value]) => value);
  }

  /** The highest index plus one. */
  get end(): number {
    return this.#end;
  }

  copy(): ShellArray {
    return new ShellArray(this.isAssociative, this.#items);
  }
}

export interface Variable {
  value: string | ShellArray | undefined;
  exported?: boolean;
  readonly?: boolean;
  integer?: boolean;
  letters?: 'upper' | 'lower' | undefined;
  /** A nameref (`declare -n`): the value is the name of another variable. */
  reference?: boolean;
}

/** The maximum length of a string. */
const maxLength = 64 * 2 ** 20;

type Scope = Map<string, Variable>;

export class Variables {
  readonly #scopes: Scope[];

  constructor(scopes: Scope[] = [new Map()]) {
    this.#scopes = scopes;
  }

  find(name: string): Variable | undefined {
    const found = this.#own(name);
    return found?.reference === true && typeof found.value === 'string' && found.value !== ''
      ? this.find(found.value)
      : found;
  }

  #own(name: string): Variable | undefined {
    for (let i = this.#scopes.length - 1; i >= 0; i--) {
      const found = this.#scopes[i]?.get(name);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** The value of a variable; for an array, element 0. */
  text(name: string): string | undefined {
    const value = this.find(name)?.value;
    return value instanceof ShellArray ? value.get('0') : value;
  }

  /** Returns a variable, and creates it globally if it does not exist. */
  findOrCreate(name: string): Variable {
    const own = this.#own(name);
    if (own?.reference === true && typeof own.value === 'string' && own.value !== '')
      return this.findOrCreate(own.value);
    return own ?? this.#create(name, 0);
  }

  /** Returns a local variable of the current function, and creates it if necessary. */
  local(name: string): Variable {
    const inner = this.#scopes.length - 1;
    return this.#scopes[inner]?.get(name) ?? this.#create(name, inner);
  }

  #create(name: string, scope: number): Variable {
    const variable: Variable = { value: undefined };
    this.#scopes[scope]?.set(name, variable);
    return variable;
  }

  /** @throws ShellError if the variable is read-only */
  set(name: string, value: string): void {
    assign(name, this.findOrCreate(name), value);
  }

  /** @throws ShellError if the variable is read-only */
  unset(name: string): void {
    for (let i = this.#scopes.length - 1; i >= 0; i--) {
      const found = this.#scopes[i]?.get(name);
      if (found === undefined) continue;
      if (found.readonly === true) throw new ShellError(`${name}: cannot unset: readonly variable`);
      this.#scopes[i]?.delete(name);
      return;
    }
  }

  /** Starts a new local scope. */
  pushScope(): void {
    this.#scopes.push(new Map());
  }

  popScope(): void {
    this.#scopes.pop();
  }

  /** All visible variables, sorted by name. */
  get all(): readonly (readonly [name: string, variable: Variable])[] {
    const seen = new Map<string, Variable>();
    for (const scope of this.#scopes) for (const [name, variable] of scope) seen.set(name, variable);
    return [...seen].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** As `sizeOfText`, also of the variables that locals hide. */
  get size(): number {
    let size = 0;
    for (const scope of this.#scopes) {
      for (const [name, { value = '' }] of scope)
        size += name.length + (typeof value === 'string' ? sizeOfText(value) : value.size);
    }
    return size;
  }

  /** The environment for programs. */
  get exported(): Map<string, string> {
    return new Map(
      this.all.flatMap(([name, { value, exported }]) =>
        exported === true && typeof value === 'string' ? [[name, value] as const] : [],
      ),
    );
  }

  copy(): Variables {
    return new Variables(
      this.#scopes.map(
        (scope) =>
          new Map(
            [...scope].map(([name, variable]) => [
              name,
              {
                ...variable,
                value: variable.value instanceof ShellArray ? variable.value.copy() : variable.value,
              },
            ]),
          ),
      ),
    );
  }
}

/** @throws ShellError if the variable is read-only */
export function assign(name: string, variable: Variable, value: string | ShellArray): void {
  if (variable.readonly === true) throw new ShellError(`${name}: readonly variable`, 'shell');
  if (typeof value === 'string' && value.length > maxLength) {
    throw new LimitExceeded(`stopped: ${name} grows beyond ${maxLength / 2 ** 20} MiB`);
  }
  if (value instanceof ShellArray) variable.value = value;
  else if (variable.value instanceof ShellArray) variable.value.set('0', withCaseAttribute(value, variable));
  else variable.value = withCaseAttribute(value, variable);
}

export function withCaseAttribute(value: string, { letters }: Variable): string {
  return letters === 'upper' ? value.toUpperCase() : letters === 'lower' ? value.toLowerCase() : value;
}
