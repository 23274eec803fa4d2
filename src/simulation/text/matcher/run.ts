// Runs the instructions of an expression by backtracking, but takes each fork at most once at each position. That makes
// the time linear in the text. Backreferences and lookarounds can need more, so steps are counted too.

import { type Instruction, type Program, RegexTooComplex } from './compile.ts';

/** About a second, and more for each character of the text. */
const maxSteps = { always: 30_000_000, perCharacter: 16 } as const;
const unset = -1;
const pageBits = 9;

/** The forks that were taken, by position. Pages are created as a search reaches them. */
class Visits {
  readonly #forks: number;
  readonly #pages = new Map<number, Uint8Array>();

  constructor(forks: number) {
    this.#forks = forks;
  }

  /** @returns whether this is the first visit */
  add(fork: number, position: number): boolean {
    const key = (position >> pageBits) * this.#forks + fork;
    let page = this.#pages.get(key);
    if (page === undefined) {
      page = new Uint8Array(1 << (pageBits - 3));
      this.#pages.set(key, page);
    }
    const [byte, bit] = [(position >> 3) % page.length, 1 << (position & 7)];
    const before = page[byte] ?? 0;
    page[byte] = before | bit;
    return (before & bit) === 0;
  }
}

/** The searches of one expression in one text, which share the limit of steps. */
export class Run {
  readonly #program: Program;
  readonly #text: string;
  readonly #registers: number[];
  /** Pairs: an instruction and a position to try, or a register (as its complement) and the value to restore. */
  #stack = new Int32Array(16);
  #height = 0;
  #stepsLeft: number;

  constructor(program: Program, text: string) {
    this.#program = program;
    this.#text = text;
    this.#stepsLeft = maxSteps.always + maxSteps.perCharacter * text.length;
    this.#registers = Array.from({ length: program.registers }, () => unset);
  }

  /**
   * The registers of the first match at or after an index. An unset register is negative.
   * @throws RegexTooComplex
   */
  search(from: number, isUnicode: boolean, wantsLongest: boolean): readonly number[] | undefined {
    const text = this.#text;
    // What has failed from one start fails from the next.
    const visits = new Visits(this.#program.forks);
    this.#registers.fill(unset);
    for (let start = from; start <= text.length; start++) {
      const found = this.#match(0, start, visits, wantsLongest);
      if (found !== undefined) return found;
      if (isUnicode && (text.codePointAt(start) ?? 0) > 0xffff) start++;
    }
    return undefined;
  }

  #match(entry: number, start: number, visits: Visits, wantsLongest: boolean): readonly number[] | undefined {
    const { instructions, isRegular } = this.#program;
    const [text, registers, floor] = [this.#text, this.#registers, this.#height];
    let best: readonly number[] | undefined;
    let [bestEnd, isDone] = [unset, false];
    this.#push(entry, start);
    while (this.#height > floor) {
      this.#height -= 2;
      let at = this.#stack[this.#height] ?? 0;
      let position = this.#stack[this.#height + 1] ?? 0;
      if (at < 0) registers[~at] = position;
      else if (isDone) continue;
      while (at >= 0 && position >= 0) {
        if (--this.#stepsLeft < 0)
          throw new RegexTooComplex('regular expression needs too many steps for this text');
        const instruction = instructions[at++];
        if (instruction === undefined || instruction.op === 'accept') {
          if (position > bestEnd) [best, bestEnd] = [this.#snapshot(), position];
          isDone = !wantsLongest || position === text.length;
          break;
        }
        if (instruction.op === 'jump') at = instruction.to;
        else if (instruction.op === 'fork') {
          if (isRegular && !visits.add(instruction.id, position)) break;
          this.#push(instruction.second, position);
          at = instruction.first;
        } else if (instruction.op === 'look') {
          if (!this.#look(at, position, instruction.isNegated)) break;
          at = instruction.end;
        } else position = this.#advance(instruction, position);
      }
    }
    return best;
  }

  /** The position after an instruction; negative if it fails. */
  #advance(
    instruction: Exclude<Instruction, { op: 'accept' | 'jump' | 'fork' | 'look' }>,
    position: number,
  ): number {
    switch (instruction.op) {
      case 'atom': {
        const { regex, isBackward } = instruction;
        regex.lastIndex = position;
        if (!isBackward) return regex.test(this.#text) ? regex.lastIndex : unset;
        const passed = regex.exec(this.#text)?.[1];
        return passed === undefined ? unset : position - passed.length;
      }
      case 'mark':
        this.#set(instruction.register, position);
        return position;
      case 'moved':
        return this.#registers[instruction.register] === position ? unset : position;
      case 'reference': {
        const wanted = instruction.groups.map((group) => this.#captured(group)).join('');
        const other = instruction.isBackward ? position - wanted.length : position + wanted.length;
        const found = this.#text.slice(Math.min(position, other), Math.max(position, other));
        this.#stepsLeft -= 10 + (wanted.length >> 4);
        const isSame = instruction.ignoresCase
          ? found.toLowerCase() === wanted.toLowerCase()
          : found === wanted;
        return isSame ? other : unset;
      }
    }
  }

  #captured(group: number): string {
    const [start = unset, end = unset] = this.#registers.slice(2 * group, 2 * group + 2);
    return start < 0 || end < 0 ? '' : this.#text.slice(start, end);
  }

  /** A lookaround that holds keeps what it has captured. */
  #look(entry: number, position: number, isNegated: boolean): boolean {
    const found = this.#match(entry, position, new Visits(this.#program.forks), false);
    if (found === undefined || isNegated) return (found === undefined) === isNegated;
    for (const [register, value] of found.entries()) this.#set(register, value);
    return true;
  }

  #snapshot(): readonly number[] {
    this.#stepsLeft -= this.#registers.length >> 2;
    return [...this.#registers];
  }

  #set(register: number, value: number): void {
    const before = this.#registers[register] ?? unset;
    if (before !== value) this.#push(~register, before);
    this.#registers[register] = value;
  }

  #push(first: number, second: number): void {
    if (this.#height === this.#stack.length) {
      const larger = new Int32Array(2 * this.#height);
      larger.set(this.#stack);
      this.#stack = larger;
    }
    this.#stack[this.#height++] = first;
    this.#stack[this.#height++] = second;
  }
}
