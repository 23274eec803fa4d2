// Typed access to the flag values of one command line.

// Avoid importing `api.ts`: the package ships the declarations that this file imports, and that is the Engine API.
import type { Nanoseconds } from '../../engine/api/common.ts';
import { parseBool } from '../../engine/encoding/query.ts';
import { parseDuration, parseNanoseconds } from '../../model/duration.ts';
import type { Integer } from '../../model/encoding/integer.ts';
import { assert } from '../../sim/assert.ts';
import { readCsvFields } from './csv.ts';
import { type Flag, readInteger } from './flag.ts';

/** Each accessor takes the name of one of the command's flags. Any other name is a bug. */
export interface Flags {
  /** Whether the flag was given, with any value. */
  readonly changed: (name: string) => boolean;
  /** The result of `read`, or undefined if the flag was not given: `ifGiven('role', flags.text) ?? role`. */
  readonly ifGiven: <R>(name: string, read: (name: string) => R) => R | undefined;
  /** The last value given, else the default, else the empty string. */
  readonly text: (name: string) => string;
  readonly on: (name: string) => boolean;
  /** An integer of up to 64 bits; 0 if there is none. */
  readonly integer: (name: string) => Integer;
  /** A small integer or a decimal number; 0 if there is none. */
  readonly number: (name: string) => number;
  /** In whole microseconds; 0 if there is no value. */
  readonly duration: (name: string) => number;
  /** In nanoseconds, the API's unit; 0 if there is no value. */
  readonly nanoseconds: (name: string) => Nanoseconds;
  /** All values, in the order given. */
  readonly list: (name: string) => readonly string[];
  /** All values, each split at commas like a pflag slice. */
  readonly slice: (name: string) => readonly string[];
  /** The names of the flags that were given. */
  readonly given: readonly string[];
}

/** @param given the values of each flag that was given, in the order of the command line */
export function readFlags(flags: readonly Flag[], given: ReadonlyMap<string, readonly string[]>): Flags {
  const flagsByName = new Map(flags.map((flag) => [flag.name, flag]));
  const values = (name: string): readonly string[] => {
    assert(flagsByName.has(name), `there is no flag --${name}`);
    return given.get(name) ?? [];
  };
  const last = (name: string): string => values(name).at(-1) ?? flagsByName.get(name)?.defaultValue ?? '';
  return {
    changed: (name) => values(name).length > 0,
    ifGiven: (name, read) => (values(name).length > 0 ? read(name) : undefined),
    text: last,
    on: (name) => parseBool(last(name)) === true,
    integer: (name) => (last(name) === '' ? 0 : readInteger(last(name), 'ParseInt', -(2n ** 63n), 2n ** 64n)),
    number: (name) =>
      Number(
        last(name)
          .replaceAll('_', '')
          .replace(/^0(?=[0-7])/, '0o'),
      ),
    duration: (name) => (last(name) === '' ? 0 : parseDuration(last(name))),
    nanoseconds: (name) => (last(name) === '' ? 0 : parseNanoseconds(last(name))),
    list: values,
    slice: (name) => values(name).flatMap(readCsvFields),
    given: [...given.keys()],
  };
}
