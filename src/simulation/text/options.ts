// Command-line options, parsed like GNU `getopt_long`. An option that is not in a tool's table is rejected by name.

import { ToolFailure, unsupported } from './failure.ts';

interface Declaration {
  readonly name: string;
  readonly value: 'none' | 'required' | 'optional';
}

/** Declarations by spelling: `-n`, `--lines`. */
export type OptionTable = ReadonlyMap<string, Declaration>;

/**
 * Reads a table such as `q,quiet,silent n,lines= color=?`. Commas separate the spellings of one option, and
 * the first is its name. `=` marks a required value; `=?` marks an optional one, which must be attached.
 */
export function optionTable(text: string): OptionTable {
  const table = new Map<string, Declaration>();
  for (const entry of text.match(/\S+/g) ?? []) {
    const spellings = entry.replace(/=\??$/, '').split(',');
    const value = entry.endsWith('=') ? 'required' : entry.endsWith('=?') ? 'optional' : 'none';
    for (const spelling of spellings) {
      table.set(`${spelling.length === 1 ? '-' : '--'}${spelling}`, { name: spellings[0] ?? '', value });
    }
  }
  return table;
}

export interface Option {
  readonly name: string;
  readonly value: string | undefined;
}

export class Options {
  /** In the order of the command line. */
  readonly list: Option[] = [];
  readonly operands: string[] = [];

  /** Whether any of these was given. */
  has(...names: readonly string[]): boolean {
    return this.last(...names) !== undefined;
  }

  /** Which of these was given last. */
  last(...names: readonly string[]): string | undefined {
    return this.list.findLast(({ name }) => names.includes(name))?.name;
  }

  /** The last value of an option. */
  value(name: string): string | undefined {
    return this.values(name).at(-1);
  }

  values(name: string): readonly string[] {
    return this.list.flatMap((option) => (option.name === name ? (option.value ?? []) : []));
  }

  /** The last value of an option, as an integer of at least `min`. */
  integer(name: string, min = 0): number | undefined {
    const text = this.value(name);
    if (text === undefined) return undefined;
    if (/^\s*[-+]?\d+$/.test(text) && Number(text) >= min) return Number(text);
    throw new ToolFailure(`invalid number '${text}' for option ${name.length === 1 ? '-' : '--'}${name}`);
  }
}

/** @param stopAtOperand the first operand ends the options, as in programs that run a command */
export function parseOptions(args: readonly string[], table: OptionTable, stopAtOperand = false): Options {
  const options = new Options();
  const rest = args.toReversed();
  /** @returns whether the option takes a value */
  const add = (spelling: string, attached: string | undefined): boolean => {
    const declaration = table.get(spelling);
    if (declaration === undefined) throw unsupported(`option '${spelling}'`);
    const { name, value: kind } = declaration;
    const value = kind === 'none' ? undefined : kind === 'optional' ? attached : (attached ?? rest.pop());
    if (kind === 'required' && value === undefined) {
      throw new ToolFailure(`option '${spelling}' requires an argument`);
    }
    options.list.push({ name, value });
    return kind !== 'none';
  };
  for (let word = rest.pop(); word !== undefined && word !== '--'; word = rest.pop()) {
    if (word.startsWith('--')) {
      const [, spelling = '', attached] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
      if (!add(spelling, attached) && attached !== undefined) {
        throw new ToolFailure(`option '${spelling}' doesn't allow an argument`);
      }
    } else if (/^-./s.test(word)) {
      for (let at = 1; at < word.length; at++) {
        if (add(`-${word.charAt(at)}`, word.slice(at + 1) || undefined)) break;
      }
    } else {
      options.operands.push(word);
      if (stopAtOperand) break;
    }
  }
  for (const word of rest.reverse()) options.operands.push(word);
  return options;
}

/** A count with an optional unit, as `head -c` takes it: `16`, `1K`, `2MB`. */
export function parseSize(text: string, what: string): number {
  const [, digits, unit = '', suffix] = /^(\d+)(?:([bkKmMG])(B|iB)?)?$/.exec(text) ?? [];
  if (digits === undefined) throw new ToolFailure(`invalid number of ${what}: '${text}'`);
  if (unit === 'b') return Number(digits) * 512;
  const power = unit === '' ? 0 : 'KMG'.indexOf(unit.toUpperCase()) + 1;
  return Number(digits) * (suffix === 'B' ? 1_000 : 1_024) ** power;
}
