// Keeps the shell history between sessions, in a file with one command per line and the newest last.

import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import process from 'node:process';
import { type History, withHistoryLine } from '../../lab/shell/history.ts';
import { replaceFile } from './replace-file.ts';

/** The path of a file in the user's state directory, as in the XDG Base Directory Specification. */
export function statePath(name: string): string {
  const { XDG_STATE_HOME: stateHome = '' } = process.env;
  const folder = isAbsolute(stateHome) ? stateHome : join(homedir(), '.local', 'state');
  return join(folder, 'swarmlab', name);
}

/** I/O errors are ignored: the shell also works without a history. */
export class HistoryFile {
  readonly #path = statePath('history');

  /** Also trims the file once it has more than twice the lines that the history keeps. */
  read(): History {
    let text: string;
    try {
      text = readFileSync(this.#path, 'utf8');
    } catch {
      return [];
    }
    const lines = text.split('\n').filter((line) => line !== '');
    const history = lines.reduce<History>(withHistoryLine, []);
    if (lines.length > 2 * history.length) {
      this.#try(() => replaceFile(this.#path, `${[...history].reverse().join('\n')}\n`));
    }
    return history;
  }

  /** Appends immediately, so that concurrent shells all keep their lines, even if they are killed. */
  add(line: string): void {
    this.#try(() => {
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
      appendFileSync(this.#path, `${line}\n`, { mode: 0o600 });
    });
  }

  #try(write: () => void): void {
    try {
      write();
    } catch {
      // The file stays as it is.
    }
  }
}
