// The system calls of a process: what a program may do during one step.

import { readDevice, sourceOf } from '../text/devices.ts';
import { absolute } from '../text/path.ts';
import { type FileSystem, maxTextLength } from './files.ts';
import type { Host } from './host.ts';
import { NotSimulated } from './not-simulated.ts';
import type { Output, Pipe, Process, ProcessTable, Program, Streams, Wait } from './state.ts';

/** Ends a process that writes to a pipe without readers. */
export class BrokenPipe extends Error {
  override readonly name = 'BrokenPipe';
}

export function endlessRead(): NotSimulated {
  return new NotSimulated('reading more than 16 MB from a device that never ends');
}

export const waitForInput: Wait = { kind: 'wait', forInput: true };
const maxProcesses = 256;
/** A pipe takes more, but its writer's turn ends here. */
const pipeCapacity = 1_024;

export type Unit = 'line' | 'lines' | 'available' | 'all';

/** Where the unit ends in what has arrived; 0 if more is needed. */
function endOf(unit: Unit, text: string): number {
  if (unit === 'available') return text.length;
  return unit === 'all' ? 0 : (unit === 'line' ? text.indexOf('\n') : text.lastIndexOf('\n')) + 1;
}

export class System {
  readonly host: Host;
  readonly table: ProcessTable;
  readonly proc: Process;

  constructor(host: Host, table: ProcessTable, proc: Process) {
    this.host = host;
    this.table = table;
    this.proc = proc;
  }

  get files(): FileSystem {
    return this.host.files(this.proc.session);
  }

  /** The absolute path of an operand. */
  path(name: string): string {
    return absolute(name, this.proc.cwd);
  }

  /** @throws FileError */
  readFile(name: string): string {
    return this.files.read(this.path(name), this.proc.user);
  }

  /** Opens a file for reading. @throws FileError */
  openInput(name: string): Pipe {
    const path = this.path(name);
    if (path === '/dev/stdin') return this.proc.streams.stdin;
    const source = sourceOf(path);
    return source === undefined
      ? createPipe(this.readFile(name))
      : { ...createPipe(), device: { source, position: 0 } };
  }

  /** Whether it should let the reader of its output run. */
  get hasFullPipe(): boolean {
    const { stdout } = this.proc.streams;
    return stdout.kind === 'pipe' && stdout.pipe.text.length >= pipeCapacity;
  }

  /** @throws FileError */
  writeFile(name: string, text: string): void {
    if (text.length > maxTextLength) throw new NotSimulated('a file of more than 16 MB');
    this.files.write(this.path(name), text, this.proc.user);
    // For `tail -f`.
    wakeAll(this.table);
  }

  /** Opens a file for writing. @throws FileError */
  open(name: string, append: boolean): Output {
    const path = this.path(name);
    const { stdout, stderr } = this.proc.streams;
    if (path === '/dev/null' || sourceOf(path) !== undefined) return { kind: 'null' };
    if (/^\/dev\/stdout$|^\/(?:dev|proc\/self)\/fd\/1$/.test(path)) return stdout;
    if (/^\/dev\/stderr$|^\/(?:dev|proc\/self)\/fd\/2$/.test(path)) return stderr;
    if (/^\/proc\/1\/fd\/[12]$/.test(path)) {
      return { kind: 'stream', session: mainSession, stream: path.endsWith('1') ? 'stdout' : 'stderr' };
    }
    this.writeFile(path, append ? this.#contentOf(path) : '');
    return { kind: 'file', path };
  }

  print(text: string): void {
    this.write(this.proc.streams.stdout, text);
  }

  /** Writes a line to standard error. */
  warn(line: string): void {
    this.write(this.proc.streams.stderr, `${line}\n`);
  }

  /** @throws BrokenPipe, FileError */
  write(output: Output, text: string): void {
    if (text === '' || output.kind === 'null') return;
    if (output.kind === 'stream') this.host.write(output.session, output.stream, text);
    else if (output.kind === 'file') this.writeFile(output.path, this.#contentOf(output.path) + text);
    else {
      const { pipe } = output;
      if (!this.#someProcess((proc) => readsFrom(proc, pipe))) throw new BrokenPipe();
      if (pipe.text.length > maxTextLength) throw new NotSimulated('more than 16 MB in a pipe');
      pipe.text += text;
      wakeAll(this.table);
    }
  }

  /**
   * Takes the next line, all complete lines, what has arrived, or everything up to the end from an input.
   * @returns empty at the end; undefined if the process has to wait
   */
  read(unit: Unit, pipe = this.proc.streams.stdin): string | undefined {
    const { device } = pipe;
    while (device !== undefined && endOf(unit, pipe.text) === 0) {
      if (device.position >= maxTextLength || unit === 'all') throw endlessRead();
      const added = readDevice(device.source, device.position, (bound) => this.host.random(bound));
      device.position += added.length;
      pipe.text += added;
    }
    const { text } = pipe;
    let end = endOf(unit, text);
    if (end === 0) {
      const hasWriter = pipe.isOpen || this.#someProcess((proc) => writesTo(proc, pipe));
      if (hasWriter && pipe.pendingEnd !== true) return undefined;
      end = text.length;
      if (pipe.pendingEnd === true && (text === '' || unit === 'all')) pipe.pendingEnd = false;
    }
    pipe.text = text.slice(end);
    return text.slice(0, end);
  }

  /** Starts a child process, and returns its ID. */
  spawn(program: Program, streams: Streams = this.proc.streams, env = new Map(this.proc.env)): number {
    const { table, proc } = this;
    if (table.processes.size >= maxProcesses) throw new NotSimulated(`more than ${maxProcesses} processes`);
    table.lastPid += 1;
    const pid = table.lastPid;
    const { session, user, argv, cwd } = proc;
    const child = { pid, parent: proc.pid, session, user, argv, env, cwd, streams, program };
    table.processes.set(pid, { ...child, waiting: undefined, children: new Map() });
    proc.children.set(pid, undefined);
    return pid;
  }

  #contentOf(path: string): string {
    const entry = this.files.findKnown(path);
    return entry?.kind === 'file' ? entry.content : '';
  }

  #someProcess(test: (proc: Process) => boolean): boolean {
    return [...this.table.processes.values()].some(test);
  }
}

/** The session of a container's main command. */
export const mainSession = 'main';

export function createPipe(text = ''): Pipe {
  return { text, isOpen: false };
}

/** Makes every process check again what it waits for. A sleep can only end by time. */
export function wakeAll({ processes }: ProcessTable): void {
  for (const proc of processes.values()) if (proc.program.kind !== 'sleep') proc.waiting = undefined;
}

/** The streams that a process has open, including those that a redirection hides. */
function openStreams({ streams, program }: Process): readonly Streams[] {
  if (program.kind !== 'shell') return [streams];
  return [streams, ...program.stack.flatMap((item) => (item.kind === 'restore' ? item.streams : []))];
}

function readsFrom(proc: Process, pipe: Pipe): boolean {
  const { program } = proc;
  const substitutes =
    program.kind === 'shell' &&
    program.stack.some((item) => item.kind === 'substitute' && item.pipe === pipe);
  return substitutes || openStreams(proc).some(({ stdin }) => stdin === pipe);
}

function writesTo(proc: Process, pipe: Pipe): boolean {
  return openStreams(proc).some(({ stdout, stderr }) =>
    [stdout, stderr].some((output) => output.kind === 'pipe' && output.pipe === pipe),
  );
}
