// A flag that names a file to write. `check-outputs.ts` finds these in the definition of a command.

import { CommanderError, Option } from 'commander';
import type { OutputKind } from '../../tools/io/output-kinds.ts';

export class OutputOption extends Option {
  readonly flag: string;
  readonly kind: OutputKind;
  /** The inputs that the file may replace, by the names under which arguments and flags are stored. */
  updatedInputs: readonly string[] = [];

  /** @param flag such as `--junit` */
  constructor(flag: string, kind: OutputKind, description: string) {
    super(`${flag} <file>`, description);
    this.flag = flag;
    this.kind = kind;
  }

  updates(...inputs: readonly string[]): this {
    this.updatedInputs = inputs;
    return this;
  }
}

/** Ends a command whose refusal has been printed. */
export class OutputRefused extends CommanderError {}
