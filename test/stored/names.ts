// The names that users' programs rely on: exports, commands and flags. `npx tsx test/stored/names.ts` adds the new
// ones to names.json, under the current version.

import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { Command } from 'commander';
import { parseSync } from 'vite';
import { release } from '../../src/lab/base/release.ts';
import type { LabCommand } from '../../src/lab/commands/command.ts';
import { labCommands } from '../../src/lab/commands/lab.ts';

/** The exports of each entry point, and the flags of each command. */
export type Names = Record<string, string[]>;

const sources = join(import.meta.dirname, '../../src');
const recordFile = join(import.meta.dirname, 'names.json');

const entryPoints = {
  swarmlab: 'index.ts',
  'swarmlab/testing': 'testing.ts',
  'swarmlab/server': 'server.ts',
  'swarmlab/raft': 'simulation/raft/index.ts',
};

/** A value has two entries, `Lab` and `value Lab`, so that it cannot become a mere type. */
export async function exportsOf(file: string): Promise<string[]> {
  return [...declaredExports(file), ...Object.keys(await import(file)).map((name) => `value ${name}`)];
}

export function declaredExports(file: string): string[] {
  const entries = parseSync(file, readFileSync(file, 'utf8')).module.staticExports.flatMap(
    ({ entries }) => entries,
  );
  return entries.flatMap(
    ({ exportName, moduleRequest }) =>
      exportName.name ?? declaredExports(join(dirname(file), moduleRequest?.value ?? '')),
  );
}

/** The command runs when its module is loaded, so this takes the place of its parser for that moment. */
export async function cliDefinition(file = join(sources, 'cli.ts')): Promise<Command> {
  const { parseAsync } = Command.prototype;
  const { on } = process.stdout;
  const { argv } = process;
  process.argv = [process.execPath, file, '--help'];
  let definition = new Command();
  Command.prototype.parseAsync = async function (this: Command) {
    definition = this;
    return this;
  };
  // The command would leave a listener that ends this process.
  process.stdout.on = () => process.stdout;
  try {
    await import(`${file}?${randomUUID()}`);
  } finally {
    Command.prototype.parseAsync = parseAsync;
    process.stdout.on = on;
    process.argv = argv;
  }
  return definition;
}

export async function cliNames(file: string): Promise<Names> {
  return commandNames('command swarmlab', await cliDefinition(file));
}

function commandNames(path: string, { options, commands }: Command): Names {
  return Object.assign(
    { [path]: options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat()) },
    ...commands.flatMap((each) =>
      [each.name(), ...each.aliases()].map((name) => commandNames(`${path} ${name}`, each)),
    ),
  );
}

export function labNames(path: string, definitions: readonly LabCommand[]): Names {
  const namesOf = ({ name, aliases = [] }: Pick<LabCommand, 'name' | 'aliases'>) => [name, ...aliases];
  return Object.assign(
    {},
    ...definitions.flatMap((each) =>
      namesOf(each).map((name) => ({
        [`${path} ${name}`]: (each.flags ?? []).flatMap((flag) => [
          ...namesOf(flag).map((long) => `--${long}`),
          ...(flag.shorthand === undefined ? [] : [`-${flag.shorthand}`]),
        ]),
        ...labNames(`${path} ${name}`, each.commands ?? []),
      })),
    ),
  );
}

export async function currentNames(): Promise<Names> {
  const names = { ...(await cliNames(join(sources, 'cli.ts'))), ...labNames('command lab', labCommands) };
  for (const [entry, file] of Object.entries(entryPoints))
    names[entry] = await exportsOf(join(sources, file));
  return names;
}

/** For each release, the names that it has added. */
export function releasedNames(): Record<string, Names> {
  return JSON.parse(readFileSync(recordFile, 'utf8'));
}

/** The part of `names` that none of `others` has. */
export function without(names: Names, ...others: readonly Names[]): Names {
  return Object.fromEntries(
    Object.entries(names).flatMap(([owner, own]) => {
      const rest = own.filter((name) => !others.some((other) => other[owner]?.includes(name)));
      return rest.length > 0 || others.every((other) => !(owner in other)) ? [[owner, rest]] : [];
    }),
  );
}

if (process.argv[1] === import.meta.filename) {
  const { [release]: _replaced, ...earlier } = releasedNames();
  const added = without(await currentNames(), ...Object.values(earlier));
  writeFileSync(recordFile, `${JSON.stringify({ ...earlier, [release]: added }, undefined, 2)}\n`);
}
