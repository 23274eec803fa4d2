// Writes an output file that a user names. The constructor checks the target, so that errors come before the work.

import {
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readFileSync,
  readSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import process from 'node:process';
import { gunzipSync, constants as zlibConstants } from 'node:zlib';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { mayAccess } from './access.ts';
import { withFileLock } from './file-lock.ts';
import { masked, maskedPage, mayHaveSecret } from './hiding/masks.ts';
import { mayReplace, type OutputKind, outputKinds } from './output-kinds.ts';
import { errorCode, linkTarget, replaceFile } from './replace-file.ts';

/** How many bytes of an existing file are read to recognize it. */
const startLength = 256 * 1024;
/** How many bytes are read if the file is a JSON object, whose last key may be the one that names its format. */
const objectLength = 128 * 1024 * 1024;

export class OutputFile {
  readonly path: string;
  /** Whether the path is a terminal, a pipe, a device or a descriptor such as `/dev/stdout`, which is appended to. */
  readonly isStream: boolean;
  /** Whether the file has its final text, and not a draft. */
  isWritten = false;
  readonly #kind: OutputKind;
  readonly #flag: string;

  /**
   * Checks the target without changing it.
   * @param flag the flag or option that names the file, for messages
   * @throws ScenarioFailure if the file cannot be written, or exists and is of another kind
   */
  constructor(flag: string, path: string, kind: OutputKind) {
    if (path === '') throw new ScenarioFailure(`${flag} is empty: name a file, such as ${kind.example}`);
    this.path = path;
    this.#kind = kind;
    this.#flag = flag;
    this.isStream = this.#attempt(() => isStream(path));
    if (!this.isStream) this.#attempt(() => this.#checkTarget());
  }

  /** Whether a path names this file, also through a link. */
  isAt(other: string): boolean {
    if (this.isStream) return false;
    if (!existsSync(this.path) || !existsSync(other)) return resolve(this.path) === resolve(other);
    return identityOf(this.path) === identityOf(other);
  }

  /**
   * @param content a string is masked. Bytes, such as those of a user's own file, are written unchanged
   * @throws ScenarioFailure if the write fails. The earlier file is then unchanged
   */
  write(content: string | Uint8Array): void {
    const { keepsValues, mode } = this.#kind;
    const isMasked = typeof content === 'string' && keepsValues !== 'all';
    const mask = (text: string): string =>
      this.#kind === outputKinds.html
        ? maskedPage(text)
        : masked(text, keepsValues === 'run' ? 'project' : 'all');
    const data = isMasked ? mask(content) : content;
    const isPrivate =
      keepsValues !== undefined && mayHaveSecret(typeof data === 'string' ? data : fileText(data));
    this.#attempt(() => {
      const standard = standardStreamAt(this.path);
      if (standard !== undefined) standard.write(data);
      else if (this.isStream) writeFileSync(this.path, data, { flag: 'a' });
      else replaceFile(this.path, data, mode, isPrivate);
    });
    this.isWritten = true;
  }

  /**
   * Changes a file that other processes may change too, without losing what they have written.
   * @param change gets the current content, which is empty for a new file. Undefined leaves the file as it is
   */
  update(change: (current: Uint8Array) => string | Uint8Array | undefined): void {
    const { path, isStream } = this;
    const apply = (): void => {
      const content = change(isStream || !existsSync(path) ? new Uint8Array() : readFileSync(path));
      if (content !== undefined) this.write(content);
    };
    this.#attempt(() => (isStream ? apply() : withFileLock(path, apply)));
  }

  /** Writes what the file should say if the process is killed before `write`. A stream gets only the final text. */
  writeDraft(text: string): void {
    if (!this.isStream) this.write(text);
    this.isWritten = false;
  }

  /** Empties the file, and lets `work` append lines, which stay readable even if the run hangs or is killed. */
  async writeLines<R>(work: (add: (line: string) => void) => Promise<R>): Promise<R> {
    if (standardStreamAt(this.path) !== undefined) return await work((line) => this.write(`${line}\n`));
    this.writeDraft('');
    const descriptor = this.#attempt(() => openSync(this.path, 'a'));
    try {
      return await work((line) => this.#attempt(() => writeFileSync(descriptor, `${masked(line)}\n`)));
    } finally {
      closeSync(descriptor);
    }
  }

  refusal(reason: string): ScenarioFailure {
    return new ScenarioFailure(`${this.#flag} ${this.path}: ${reason}`);
  }

  #checkTarget(): void {
    const { path } = this;
    const { name, example } = this.#kind;
    const existing = statSync(path, { throwIfNoEntry: false });
    const folder = dirname(linkTarget(path));
    if (existing?.isDirectory() || path.endsWith('/')) throw this.refusal('that is a folder; name a file');
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
      throw this.refusal(`there is no folder ${folder} to write to`);
    if (!mayAccess(folder, 'write'))
      throw this.refusal(`the folder ${folder} is read-only; name a file in another`);
    if (existing === undefined) return;
    const start = startOf(path, startLength);
    const isOfKind = (text: string): boolean => mayReplace(this.#kind, path, text);
    if (!isOfKind(start) && !(/^\s*\{/.test(start) && isOfKind(startOf(path, objectLength))))
      throw this.refusal(`that file is not ${name}; name the file to write, such as ${example}`);
    if (!mayAccess(path, 'write'))
      throw this.refusal('that file is read-only; make it writable, or name another');
  }

  /** Turns a system error into one sentence. */
  #attempt<R>(access: () => R): R {
    try {
      return access();
    } catch (error) {
      if (!(error instanceof Error) || errorCode(error) === undefined) throw error;
      const [reason] = error.message.split(',');
      throw this.refusal(`it cannot be written (${reason}); correct that, or name another file`);
    }
  }
}

function isStream(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined || stats.isDirectory()) return false;
  return !stats.isFile() || /^\/(?:dev\/(?:stdout$|stderr$|fd\/)|proc\/\w+\/fd\/)/.test(path);
}

/** The process's own stream for such a path. Opening it again would write out of order, and fails for a socket. */
function standardStreamAt(path: string): NodeJS.WriteStream | undefined {
  if (path === '/dev/stdout' || path === '/dev/fd/1') return process.stdout;
  if (path === '/dev/stderr' || path === '/dev/fd/2') return process.stderr;
  return undefined;
}

function identityOf(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev}:${ino}`;
}

/** The start of a file as text, also if the file is gzipped or has another encoding. */
function startOf(path: string, length: number): string {
  const descriptor = openSync(path, 'r');
  try {
    const bytes = Buffer.alloc(Math.min(fstatSync(descriptor).size, length));
    readSync(descriptor, bytes);
    const isGzipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
    return fileText(isGzipped ? gunzipSync(bytes, { finishFlush: zlibConstants.Z_SYNC_FLUSH }) : bytes);
  } finally {
    closeSync(descriptor);
  }
}
