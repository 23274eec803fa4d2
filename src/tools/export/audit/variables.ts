// The values that each variable may have at one place of a script, whichever branches led there.

import { anyName, anyText, anyWords, inherited, union, unknown, type Values } from './values.ts';

/**
 * By name. `@` has the positional parameters, `NAME()` the number of a function, and `export NAME` is set
 * once NAME is exported.
 */
type State = Map<string, Values>;

const setByBash =
  /^(?:BASH\w*|_|REPLY|OPTARG|MAPFILE|FUNCNAME|DIRSTACK|SHELL|SHELLOPTS|TERM|PS\d|(?:OS|HOST|MACH)TYPE|DOCKER_\w+)$/;
const numbersAndNames =
  /^(?:S?RANDOM|SECONDS|EPOCH\w+|LINENO|PPID|E?UID|HOSTNAME|OPTIND|PIPESTATUS|SHLVL|[#?-])$/;

function valuesIn(state: State, name: string): Values {
  const values = state.get(name);
  if (values !== undefined) return values;
  if (numbersAndNames.test(name)) return [anyName];
  return setByBash.test(name) ? unknown : [/^\w+$/.test(name) ? inherited(name) : ''];
}

function joined(states: readonly State[]): State {
  if (states.length === 1) return new Map(states[0]);
  const names = new Set(states.flatMap((state) => [...state.keys()]));
  return new Map([...names].map((name) => [name, union(...states.map((state) => valuesIn(state, name)))]));
}

/** A variable that still changes after this many rounds of a loop counts as unknown. */
const exactRounds = 2;

export class Variables {
  #state: State = new Map();
  #hasExited = false;
  /** The states at each `break`, `continue` and `return` of the current function. */
  readonly #jumps: State[] = [];
  readonly #history: (readonly [name: string, values: Values])[] = [];
  /** For each function that is running: what its local variables hide. */
  readonly #hidden: State[] = [];

  get(name: string): Values {
    return valuesIn(this.#state, name);
  }

  set(name: string, values: Values): void {
    this.#state.set(name, union(values));
    this.#history.push([name, values]);
  }

  add(name: string, values: Values): void {
    this.set(name, union(this.get(name), values));
  }

  makeLocal(name: string): void {
    const hidden = this.#hidden.at(-1);
    if (hidden?.has(name) === false) hidden.set(name, this.get(name));
  }

  markExported(name: string): void {
    this.set(`export ${name}`, [anyText]);
  }

  /** A new shell has only the exported variables for certain. */
  forgetUnexported(): void {
    for (const name of [...this.#state.keys()])
      if (/^\w+(?:\(\))?$/.test(name) && this.get(`export ${name}`).includes('')) this.add(name, ['']);
  }

  exit(): void {
    this.#hasExited = true;
  }

  jump(): void {
    this.#jumps.push(new Map(this.#state));
    this.exit();
  }

  /** Exactly one of the branches runs. */
  either(...branches: readonly (() => void)[]): void {
    const [before, hadExited] = [this.#state, this.#hasExited];
    const ends = branches.flatMap((branch) => {
      [this.#state, this.#hasExited] = [new Map(before), false];
      branch();
      return this.#hasExited ? [] : [this.#state];
    });
    this.#hasExited = hadExited || ends.length === 0;
    this.#state = ends.length === 0 ? before : joined(ends);
  }

  maybe(branch: () => void): void {
    this.either(branch, () => {});
  }

  /** The body runs any number of times. */
  loop(body: () => void): void {
    for (let round = 1; ; round += 1) {
      const before = this.#state;
      this.maybe(() => this.catchJumps(body));
      const changed = [...this.#state.keys()].filter((name) =>
        this.get(name).some((value) => !valuesIn(before, name).includes(value)),
      );
      if (changed.length === 0) return;
      if (round > exactRounds) for (const name of changed) this.set(name, [anyWords]);
    }
  }

  /** Continues from the end of the body, and from each jump in it. */
  catchJumps(body: () => void): void {
    const [first, hadExited] = [this.#jumps.length, this.#hasExited];
    body();
    if (this.#jumps.length === first) return;
    this.#state = joined([this.#state, ...this.#jumps.slice(first)]);
    this.#hasExited = hadExited;
  }

  inFunction(body: () => void): void {
    const { length } = this.#jumps;
    this.#hidden.push(new Map());
    this.catchJumps(body);
    this.#jumps.length = length;
    for (const [name, values] of this.#hidden.pop() ?? []) this.set(name, values);
  }

  inSubshell(body: () => void): void {
    const [before, hadExited, { length }] = [this.#state, this.#hasExited, this.#history];
    this.#state = new Map(before);
    this.inFunction(body);
    [this.#state, this.#hasExited, this.#history.length] = [before, hadExited, length];
  }

  /** For a trap. @returns a function that gives each variable all the values that it has had since this call */
  fromNowOn(): () => void {
    const [state, { length }] = [new Map(this.#state), this.#history];
    return () => {
      this.#state = state;
      for (const [name, values] of this.#history.slice(length)) this.add(name, values);
    };
  }
}
