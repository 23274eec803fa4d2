// Command-line parser that follows pflag and cobra: finds the command, its flags and its arguments.

import { parseBool } from '../../engine/encoding/query.ts';
import { quote, quoteRune } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { type DockerHost, FileError } from '../process.ts';
import type { Command } from './command.ts';
import { subcommand } from './command.ts';
import type { Flag } from './flag.ts';

/** The result of parsing arguments against a set of flags. */
export interface ParsedArgs {
  /** The values of each given flag, in command-line order. */
  readonly given: ReadonlyMap<string, readonly string[]>;
  readonly args: readonly string[];
  /** Whether `--help` or `-h` was given. */
  readonly help: boolean;
  /** How many times `-h` was given. Docker prints a deprecation notice for each. */
  readonly shortHelps: number;
  /** The first parse error. Parsing stops there. */
  readonly failure: string | undefined;
}

/** The flag that every command has. */
const help: Flag = {
  name: 'help',
  kind: { name: '', noOptDefault: 'true', check: () => {} },
  usage: 'Print usage',
};

/**
 * @param interspersed false: everything after the first argument is an argument
 * @param host without it, the values of flags are not checked
 */
export function parseCommandLine(
  words: readonly string[],
  flags: readonly Flag[],
  interspersed: boolean,
  host?: DockerHost,
): ParsedArgs {
  const given = new Map<string, string[]>();
  const args: string[] = [];
  let helpRequested = false;
  let shortHelps = 0;
  const rest = [...words];

  const set = (flag: Flag, value: string): void => {
    if (flag === help) {
      if (parseBool(value) !== false) helpRequested = true;
      return;
    }
    try {
      if (host !== undefined) flag.kind.check(value, host);
    } catch (error) {
      if (!(error instanceof ParseFailure || error instanceof FileError)) throw error;
      const shown = flag.shorthand === undefined ? `--${flag.name}` : `-${flag.shorthand}, --${flag.name}`;
      throw new ParseFailure(`invalid argument ${quote(value)} for ${quote(shown)} flag: ${error.message}`);
    }
    given.set(flag.name, [...(given.get(flag.name) ?? []), value]);
  };

  const parseLong = (word: string): void => {
    const body = word.slice(2);
    if (/^[-=]/.test(body)) throw new ParseFailure(`bad flag syntax: ${word}`);
    const at = body.indexOf('=');
    const name = at < 0 ? body : body.slice(0, at);
    const flag = name === 'help' ? help : flags.find((candidate) => candidate.name === name);
    if (flag === undefined) throw new ParseFailure(`unknown flag: --${name}`);
    const value = at >= 0 ? body.slice(at + 1) : (flag.kind.noOptDefault ?? rest.shift());
    if (value === undefined) throw new ParseFailure(`flag needs an argument: ${word}`);
    set(flag, value);
  };

  const parseShort = (word: string): void => {
    let letters = word.slice(1);
    while (letters !== '') {
      const letter = letters.charAt(0);
      const after = letters.slice(1);
      const flag = flags.find(({ shorthand }) => shorthand === letter);
      if (flag === undefined && letter === 'h') {
        helpRequested = true;
        shortHelps++;
        letters = after;
        continue;
      }
      if (flag === undefined) {
        throw new ParseFailure(`unknown shorthand flag: ${quoteRune(letter)} in -${letters}`);
      }
      letters = '';
      if (after.length > 1 && after.startsWith('=')) set(flag, after.slice(1));
      else if (flag.kind.noOptDefault !== undefined) {
        set(flag, flag.kind.noOptDefault);
        letters = after;
      } else {
        const value = after === '' ? rest.shift() : after;
        if (value === undefined) {
          throw new ParseFailure(`flag needs an argument: ${quoteRune(letter)} in -${letter}`);
        }
        set(flag, value);
      }
    }
  };

  try {
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      if (!word.startsWith('-') || word === '-') {
        args.push(word);
        if (interspersed) continue;
        args.push(...rest);
        break;
      }
      if (word === '--') {
        args.push(...rest);
        break;
      }
      if (word.startsWith('--')) parseLong(word);
      else parseShort(word);
    }
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    return { given, args, help: helpRequested, shortHelps, failure: error.message };
  }
  return { given, args, help: helpRequested, shortHelps, failure: undefined };
}

/** The parse result for a command with flag parsing disabled. */
export function allArguments(words: readonly string[]): ParsedArgs {
  return { given: new Map(), args: words, help: false, shortHelps: 0, failure: undefined };
}

/** The command that a command line names, and the remaining arguments. */
export interface CommandMatch {
  /** The commands from the top level down to the match; empty for the root itself. */
  readonly chain: readonly Command[];
  /** Flags between the command names. Only `--help` is valid there. */
  readonly between: readonly string[];
  readonly words: readonly string[];
}

/** Descends the command tree for as long as the arguments name subcommands. */
export function findCommand(root: Command, words: readonly string[]): CommandMatch {
  const chain: Command[] = [];
  const between: string[] = [];
  let group = root;
  let left = words;
  for (;;) {
    const at = left.findIndex((word) => !isStandaloneFlag(word));
    const next = subcommand(group, left[at] ?? '');
    if (next === undefined) return { chain, between, words: left };
    chain.push(next);
    between.push(...left.slice(0, at));
    group = next;
    left = left.slice(at + 1);
  }
}

/** Whether the argument is a flag that, judging by its syntax, does not consume the next argument. */
function isStandaloneFlag(word: string): boolean {
  if (word === '--help' || word === '-h') return true;
  if (!word.startsWith('-') || word === '-' || word === '--') return false;
  return word.includes('=') || (!word.startsWith('--') && word.length > 2);
}
