// Shell variables: strings, indexed and associative arrays, and their attributes. Scoping is dynamic: a
// function's locals hide those of its callers.

import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import { LimitExceeded, ShellError } from './errors.ts';

/** Roughly the bytes that a string takes in a list or table. */
export function sizeOfText(text: string): number {
  return text.length + 64;
}

/** An indexed array, or an associative one if `isAssociative` is true. */
export class ShellArray {
  readonly isAssociative: boolean;
  #items = new Map<string, string>();
  /** Whether `#items` belongs to another array, and must be copied before a change. */
  #isBorrowed = false;
  /** For an indexed array: the highest index plus one, and whether the items were inserted in order. */
  #end = 0;
  #isSorted = true;
  #size = 0;

  constructor(isAssociative: boolean, items: Iterable<readonly [string, string]> = []) {
    this.isAssociative = isAssociative;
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
    this.#ownItems().set(key, value);
  }

  #ownItems(): Map<string, string> {
    if (this.#isBorrowed) this.#items = new Map(this.#items);
    this.#isBorrowed = false;
    return this.#items;
  }

  /** The number of items. */
  get length(): number {
    return this.#items.size;
  }

  /** The approximate bytes of all keys and values, as `sizeOfText` counts them. */
  get size(): number {
    return this.#size;
  }

  #sizeOf(key: string): number {
    const value = this.#items.get(key);
    return value === undefined ? 0 : sizeOfText(value) + key.length;
  }

  delete(key: string): void {
    this.#size -= this.#sizeOf(key);
    this.#ownItems().delete(key);
    if (Number(key) === this.#end - 1) {
      this.#end = 0;
      for (const each of this.#items.keys()) this.#end = Math.max(this.#end, Number(each) + 1);
    }
  }

  /** An indexed array is sorted by index, and an associative one is in the order of bash's hash table. */
  get entries(): readonly (readonly [key: string, value: string])[] {
    const entries = [...this.#items];
    if (this.isAssociative) return inHashOrder(entries);
    return this.#isSorted ? entries : entries.sort(([a], [b]) => Number(a) - Number(b));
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

  /** Like `copy`, but in constant time. This array must not change while the copy is in use. */
  borrow(): ShellArray {
    const copy = new ShellArray(this.isAssociative);
    copy.#items = this.#items;
    copy.#isBorrowed = true;
    copy.#end = this.#end;
    copy.#isSorted = this.#isSorted;
    copy.#size = this.#size;
    return copy;
  }
}

/** Bash has 1,024 buckets, by the FNV-1 hash of the key. In a bucket, the newest key is first. */
function inHashOrder(entries: readonly [string, string][]): readonly [string, string][] {
  const bucketOf = (key: string): number =>
    new Int8Array(bytesOfText(key)).reduce(
      (hash, byte) => Math.imul(hash, 16_777_619) ^ byte,
      2_166_136_261,
    ) & 1_023;
  return entries
    .map((entry) => ({ entry, bucket: bucketOf(entry[0]) }))
    .sort((a, b) => b.bucket - a.bucket)
    .map(({ entry }) => entry)
    .reverse();
}

export function isName(text: string): boolean {
  return /^[A-Za-z_]\w*$/.test(text);
}

export interface Variable {
  value: string | ShellArray | undefined;
  /** An array that is declared, and has not been assigned. */
  isBareArray?: boolean;
  exported?: boolean;
  readonly?: boolean;
  integer?: boolean;
  letters?: 'upper' | 'lower' | undefined;
  /** A nameref (`declare -n`): the value is the name of another variable. */
  reference?: boolean;
}

/** The maximum length of a string. */
const maxLength = 64 * 2 ** 20;

/** The longest chain of namerefs. */
const maxReferences = 8;

interface Scope {
  /** A temporary scope holds the assignments that precede a command, as in `A=1 command`. */
  readonly kind: 'global' | 'function' | 'temporary';
  readonly variables: Map<string, Variable>;
}

export class Variables {
  readonly #scopes: Scope[];
  /** Set by `borrow`: the parent's variables, from which each global variable is copied at its first use. */
  readonly #lender: Variables | undefined;
  /** The names that have been looked up in `#lender`. */
  readonly #fetched = new Set<string>();

  constructor(scopes: Scope[] = [{ kind: 'global', variables: new Map() }], lender?: Variables) {
    this.#scopes = scopes;
    this.#lender = lender;
  }

  #fetchGlobal(name: string): Variable | undefined {
    const globals = this.#scopes[0]?.variables;
    if (this.#lender !== undefined && !this.#fetched.has(name)) {
      this.#fetched.add(name);
      const lent = this.#lender.#fetchGlobal(name);
      if (lent !== undefined) globals?.set(name, copyVariable(lent, 'borrow'));
    }
    return globals?.get(name);
  }

  #fetchGlobals(isWanted: (variable: Variable) => boolean = () => true): void {
    if (this.#lender === undefined) return;
    this.#lender.#fetchGlobals(isWanted);
    this.#lender.#scopes[0]?.variables.forEach((variable, name) => {
      if (isWanted(variable)) this.#fetchGlobal(name);
    });
  }

  /** Follows namerefs. The result may have a subscript. */
  resolve(name: string): string {
    let target = name;
    for (let i = 0; i < maxReferences; i++) {
      const next = referenceOf(this.own(target));
      if (next === undefined) break;
      target = next;
    }
    return target;
  }

  /** A circular nameref, as after `local -n list=list`, stands for the global variable. */
  find(name: string): Variable | undefined {
    const own = this.own(name);
    if (referenceOf(own) === undefined) return own;
    const target = this.resolve(name);
    return [this.own(target), this.#fetchGlobal(target)].find((each) => referenceOf(each) === undefined);
  }

  /** As `find`, but a nameref is returned itself. */
  own(name: string): Variable | undefined {
    return this.#scopeOf(name)?.variables.get(name);
  }

  #scopeOf(name: string): Scope | undefined {
    this.#fetchGlobal(name);
    return this.#scopes.findLast(({ variables }) => variables.has(name));
  }

  get #localScope(): Scope | undefined {
    return this.#scopes.findLast(({ kind }) => kind !== 'temporary');
  }

  /** The value of a variable; for an array, element 0. */
  text(name: string): string | undefined {
    const value = this.find(name)?.value;
    return value instanceof ShellArray ? value.get('0') : value;
  }

  /** Returns a variable, and creates it globally if it does not exist. */
  findOrCreate(name: string): Variable {
    const found = this.find(name);
    if (found !== undefined) return found;
    const target = this.resolve(name);
    if (target !== name && !isName(target)) throw new ShellError(`\`${target}': not a valid identifier`);
    if (this.isGlobal(target)) throw new ShellError(`warning: ${name}: circular name reference`);
    return this.global(target);
  }

  /** Returns a global variable, also if a local one hides it, and creates it if necessary. */
  global(name: string): Variable {
    return this.#fetchGlobal(name) ?? findOrAdd(this.#scopes[0], name, { value: undefined });
  }

  /**
   * Returns a local variable of the current function, and creates it if necessary. A new variable is exported if the
   * variable that it hides is exported. It starts without a value, except in a call such as `NAME=value f`.
   */
  local(name: string): Variable {
    const { value, exported = false } = this.own(name) ?? {};
    const isPassed = this.#scopeOf(name)?.kind === 'temporary';
    return findOrAdd(this.#localScope, name, { value: isPassed ? value : undefined, exported });
  }

  isLocal(name: string): boolean {
    this.#fetchGlobal(name);
    return this.#localScope?.variables.has(name) === true;
  }

  isGlobal(name: string): boolean {
    return this.#scopeOf(name)?.kind === 'global';
  }

  /** @throws ShellError if the variable is read-only */
  set(name: string, value: string): void {
    assign(name, this.findOrCreate(name), value);
  }

  /** @throws ShellError if the variable is read-only */
  unset(name: string): void {
    if (this.own(name)?.readonly === true) throw new ShellError(`${name}: cannot unset: readonly variable`);
    const scope = this.#scopeOf(name);
    // A variable of the running function stays local.
    if (scope?.kind === 'function' && scope === this.#localScope)
      scope.variables.set(name, { value: undefined });
    else scope?.variables.delete(name);
  }

  pushScope(kind: 'function' | 'temporary', variables = new Map<string, Variable>()): void {
    this.#scopes.push({ kind, variables });
  }

  popScope(): void {
    this.#scopes.pop();
  }

  /** All visible variables, sorted by name. */
  get all(): readonly (readonly [name: string, variable: Variable])[] {
    this.#fetchGlobals();
    const seen = new Map<string, Variable>();
    for (const scope of this.#scopes)
      for (const [name, variable] of scope.variables) seen.set(name, variable);
    return [...seen].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** The approximate bytes of all variables, including those that local variables hide. */
  get size(): number {
    let size = 0;
    for (const scope of this.#scopes) {
      for (const [name, { value = '' }] of scope.variables)
        size += name.length + (typeof value === 'string' ? sizeOfText(value) : value.size);
    }
    return size;
  }

  /** The environment for programs. */
  get exported(): Map<string, string> {
    this.#fetchGlobals(({ exported }) => exported === true);
    const environment = new Map<string, string>();
    for (const { variables } of this.#scopes) {
      for (const [name, { value, exported }] of variables)
        if (exported === true && typeof value === 'string') environment.set(name, value);
    }
    return new Map([...environment].sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  copy(): Variables {
    this.#fetchGlobals();
    return new Variables(this.#scopes.map((scope) => copyScope(scope, 'copy')));
  }

  /**
   * Like `copy`, but does not copy global variables and array items until they are needed. These variables must not
   * change while the copy is in use.
   */
  borrow(): Variables {
    const locals = this.#scopes.slice(1).map((scope) => copyScope(scope, 'borrow'));
    return new Variables([{ kind: 'global', variables: new Map() }, ...locals], this);
  }
}

/** A subshell may borrow the variables of a parent that waits for its end. Any other subshell needs a copy. */
export type Inheritance = 'copy' | 'borrow';

function copyScope({ kind, variables }: Scope, inheritance: Inheritance): Scope {
  const copies = new Map<string, Variable>();
  for (const [name, variable] of variables) copies.set(name, copyVariable(variable, inheritance));
  return { kind, variables: copies };
}

function copyVariable(variable: Variable, inheritance: Inheritance): Variable {
  const { value } = variable;
  return { ...variable, value: value instanceof ShellArray ? value[inheritance]() : value };
}

function findOrAdd(scope: Scope | undefined, name: string, added: Variable): Variable {
  const variable = scope?.variables.get(name) ?? added;
  scope?.variables.set(name, variable);
  return variable;
}

/** The name that a nameref holds. */
export function referenceOf(variable: Variable | undefined): string | undefined {
  if (variable?.reference !== true || typeof variable.value !== 'string') return undefined;
  return variable.value || undefined;
}

/** Returns a value as an array. A string becomes an array of one item. */
export function itemsOf(value: Variable['value']): ShellArray {
  return value instanceof ShellArray ? value : ShellArray.list(value === undefined ? [] : [value]);
}

/** @throws ShellError if the variable is read-only */
export function assign(name: string, variable: Variable, value: string | ShellArray): void {
  if (variable.readonly === true) throw new ShellError(`${name}: readonly variable`);
  if (typeof value === 'string' && value.length > maxLength) {
    throw new LimitExceeded(`stopped: ${name} grows beyond ${maxLength / 2 ** 20} MiB`);
  }
  variable.isBareArray = false;
  if (value instanceof ShellArray) variable.value = value;
  else if (variable.value instanceof ShellArray) variable.value.set('0', withCaseAttribute(value, variable));
  else variable.value = withCaseAttribute(value, variable);
}

export function withCaseAttribute(value: string, { letters }: Variable): string {
  return letters === 'upper' ? value.toUpperCase() : letters === 'lower' ? value.toLowerCase() : value;
}
