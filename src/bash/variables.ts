// Variables of a shell: texts, lists and tables, with what `declare` says of them. A function's own hide those of whoever called it.

import { Endless, Mistake } from './errors.ts';

/** An array of bash; by number, or by text when it is a table. */
export class Items {
  readonly isTable: boolean;
  readonly #items = new Map<string, string>();
  /** Of a list: the number after the last, and whether the numbers come in their order. */
  #end = 0;
  #isSorted = true;

  constructor(isTable: boolean, items: Iterable<readonly [string, string]> = []) {
    this.isTable = isTable;
    for (const [key, value] of items) this.set(key, value);
  }

  static list(values: readonly string[]): Items {
    return new Items(
      false,
      values.map((value, i) => [String(i), value]),
    );
  }

  get(key: string): string | undefined {
    return this.#items.get(key);
  }

  set(key: string, value: string): void {
    if (!this.isTable) {
      const number = Number(key);
      if (number >= this.#end) this.#end = number + 1;
      else if (!this.#items.has(key)) this.#isSorted = false;
    }
    this.#items.set(key, value);
  }

  delete(key: string): void {
    this.#items.delete(key);
    if (Number(key) === this.#end - 1) {
      this.#end = 0;
      for (const each of this.#items.keys()) this.#end = Math.max(this.#end, Number(each) + 1);
    }
  }

  /** A list in the order of its numbers. */
  get entries(): readonly (readonly [key: string, value: string])[] {
    const entries = [...this.#items];
    return this.isTable || this.#isSorted ? entries : entries.sort(([a], [b]) => Number(a) - Number(b));
  }

  get values(): readonly string[] {
    return this.entries.map(([, value]) => value);
  }

  /** The number after the last. */
  get end(): number {
    return this.#end;
  }

  copy(): Items {
    return new Items(this.isTable, this.#items);
  }
}

export interface Variable {
  value: string | Items | undefined;
  exported?: boolean;
  readonly?: boolean;
  integer?: boolean;
  letters?: 'upper' | 'lower' | undefined;
  /** It stands for the variable that it names. */
  reference?: boolean;
}

/** What one text may hold. */
const mostCharacters = 64 * 2 ** 20;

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

  /** The text of a variable; of an array its first item. */
  text(name: string): string | undefined {
    const value = this.find(name)?.value;
    return value instanceof Items ? value.get('0') : value;
  }

  /** The variable of that name, made where there is none. */
  demand(name: string): Variable {
    const own = this.#own(name);
    if (own?.reference === true && typeof own.value === 'string' && own.value !== '')
      return this.demand(own.value);
    return own ?? this.#make(name, 0);
  }

  /** A variable of the function that runs. */
  local(name: string): Variable {
    const inner = this.#scopes.length - 1;
    return this.#scopes[inner]?.get(name) ?? this.#make(name, inner);
  }

  #make(name: string, scope: number): Variable {
    const variable: Variable = { value: undefined };
    this.#scopes[scope]?.set(name, variable);
    return variable;
  }

  /** @throws Mistake for what may not be changed */
  set(name: string, value: string): void {
    assign(name, this.demand(name), value);
  }

  /** @throws Mistake for what may not be changed */
  unset(name: string): void {
    for (let i = this.#scopes.length - 1; i >= 0; i--) {
      const found = this.#scopes[i]?.get(name);
      if (found === undefined) continue;
      if (found.readonly === true) throw new Mistake(`${name}: cannot unset: readonly variable`);
      this.#scopes[i]?.delete(name);
      return;
    }
  }

  /** Variables made from now on are a function's own. */
  enter(): void {
    this.#scopes.push(new Map());
  }

  leave(): void {
    this.#scopes.pop();
  }

  /** All that can be seen, by name, sorted. */
  get all(): readonly (readonly [name: string, variable: Variable])[] {
    const seen = new Map<string, Variable>();
    for (const scope of this.#scopes) for (const [name, variable] of scope) seen.set(name, variable);
    return [...seen].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** What programs are given. */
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
                value: variable.value instanceof Items ? variable.value.copy() : variable.value,
              },
            ]),
          ),
      ),
    );
  }
}

/** @throws Mistake for what may not be changed */
export function assign(name: string, variable: Variable, value: string | Items): void {
  if (variable.readonly === true) throw new Mistake(`${name}: readonly variable`, 'shell');
  if (typeof value === 'string' && value.length > mostCharacters) {
    throw new Endless(`stopped, for ${name} grows beyond ${mostCharacters / 2 ** 20} MiB`);
  }
  if (value instanceof Items) variable.value = value;
  else if (variable.value instanceof Items) variable.value.set('0', inLetters(value, variable));
  else variable.value = inLetters(value, variable);
}

export function inLetters(value: string, { letters }: Variable): string {
  return letters === 'upper' ? value.toUpperCase() : letters === 'lower' ? value.toLowerCase() : value;
}
