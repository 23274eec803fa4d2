// The commands and flags of `swarmlab`, as Commander holds them.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import process from 'node:process';
import { Command } from 'commander';

const file = join(import.meta.dirname, '../../../src/cli.ts');

/** The command runs when its module is loaded, so this takes the place of its parser for that moment. */
export async function cliDefinition(): Promise<Command> {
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
