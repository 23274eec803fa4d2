// The history between one shell and the next: a file of lines, the newest last. Part of the rim: reads and writes it.

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import process from 'node:process';
import { type History, remembered } from '../shell/history.ts';

/** Where programs keep such things, by the XDG Base Directory Specification. */
function historyPath(): string {
  const { XDG_STATE_HOME: given = '' } = process.env;
  const folder = isAbsolute(given) ? given : join(homedir(), '.local', 'state');
  return join(folder, 'swarmlab', 'history');
}

/** Who has no place for the file does without: a shell without history is still one. */
export class HistoryFile {
  readonly #path = historyPath();

  /** Cuts off what is too old. */
  read(): History {
    let text: string;
    try {
      text = readFileSync(this.#path, 'utf8');
    } catch {
      return [];
    }
    const lines = text.split('\n').filter((line) => line !== '');
    const history = lines.reduce<History>(remembered, []);
    if (lines.length > 2 * history.length) {
      this.#try(() => writeFileSync(this.#path, `${[...history].reverse().join('\n')}\n`, { mode: 0o600 }));
    }
    return history;
  }

  /** At once, so that shells side by side all leave their lines, however they end. */
  add(line: string): void {
    this.#try(() => {
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
      appendFileSync(this.#path, `${line}\n`, { mode: 0o600 });
    });
  }

  #try(act: () => void): void {
    try {
      act();
    } catch {
      // It stays as it is.
    }
  }
}
