// Reads the options of proxies as Go programs do.

import { parseDuration, second } from '../duration.ts';
import { attempt, ParseFailure } from '../failure.ts';

export type Options = ReadonlyMap<string, string>;

/** `--name=value`, `--name value` or `--name`, by the name in lower case. */
export function flagsIn(argv: readonly string[]): Map<string, string> {
  const flags = new Map<string, string>();
  for (const [i, word] of argv.entries()) {
    const [, name, value] = /^--?([\w.[\]-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = argv[i + 1] ?? '-';
    if (name !== undefined) flags.set(name.toLowerCase(), value ?? (next.startsWith('-') ? 'true' : next));
  }
  return flags;
}

/** The variables with a prefix, named like flags. @param separator replaces each underscore */
export function variablesIn(env: readonly string[], prefix: string, separator: string): Map<string, string> {
  return new Map(
    env
      .filter((entry) => entry.startsWith(prefix))
      .map((entry) => {
        const [name = '', value = ''] = entry.slice(prefix.length).split(/=(.*)/s);
        return [name.toLowerCase().replaceAll('_', separator), value];
      }),
  );
}

export function isTrue(value: string | undefined, otherwise = false): boolean {
  return value === undefined ? otherwise : /^(?:1|t|true)$/i.test(value);
}

export function isBoolean(value: string): boolean {
  return /^(?:[01tf]|true|false)$/i.test(value);
}

export function listIn(value = ''): readonly string[] {
  return value.split(',').flatMap((each) => each.trim() || []);
}

/** A duration or a number of seconds, as microseconds. Shorter intervals than a second would only cost time. */
export function intervalIn(value: string | undefined, otherwise: number): number {
  const given =
    value && attempt(ParseFailure, () => parseDuration(/^\d+$/.test(value) ? `${value}s` : value));
  return Math.max(given || otherwise, second);
}

/** Groups the keys `PREFIX.NAME.REST` by NAME. */
export function sectionsOf(options: Options, prefix: string): Map<string, Map<string, string>> {
  const sections = new Map<string, Map<string, string>>();
  for (const [key, value] of options) {
    if (!key.startsWith(prefix)) continue;
    const [name = '', rest = ''] = key.slice(prefix.length).split(/\.(.*)/s);
    sections.set(name, (sections.get(name) ?? new Map<string, string>()).set(rest, value));
  }
  return sections;
}

export function hasSection(options: Options, name: string): boolean {
  return isTrue(
    options.get(name),
    [...options.keys()].some((key) => key.startsWith(`${name}.`)),
  );
}
