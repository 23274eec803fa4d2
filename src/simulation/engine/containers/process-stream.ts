// The hijacked connection of an exec or attach request: a process's output in one direction, and its input in
// the other.

import type { Container } from '../../agent/container.ts';
import { awaitsInput, type Input } from '../../container/sessions.ts';
import { mainSession } from '../../container/system.ts';
import { concat } from '../../model/encoding/bytes.ts';
import { isOlder } from '../../model/engine-versions.ts';
import type { LogStream } from '../../model/messages.ts';
import { frame, terminalText, writtenText } from '../encoding/frames.ts';
import type { Fiber } from '../fiber.ts';
import { ConnectionLost, type Stdin, type Stream } from '../http.ts';
import { type Engine, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import type { Reply, RouteCall } from '../route.ts';
import { charactersOfKeys } from './terminal-options.ts';

export interface Attachment {
  readonly container: Container;
  /** An exec's ID, or `mainSession`. */
  readonly session: string;
  /** The process has a TTY. */
  readonly tty: boolean;
  /** The output is sent without frames. Only for an exec can this differ from `tty`. */
  readonly isRaw: boolean;
  /** As in the request: `ctrl-p,ctrl-q` if empty. */
  readonly detachKeys: string;
  /** The streams that the client attaches. */
  readonly streams: Readonly<Record<'stdin' | LogStream, boolean>>;
  /** Whether the end of the client's input closes the process's stdin. Otherwise, or with a TTY, it detaches. */
  readonly closesStdin: boolean;
  readonly hasEnded: () => boolean;
  /** Whether the container's log lines are the process's output. Otherwise it arrives through `print`. */
  readonly followsLog: boolean;
}

export class ProcessStream implements Stream {
  readonly stdin: Stdin;
  /** Called when the client disconnects or detaches. */
  onClose: () => void = () => {};
  readonly #engine: Engine;
  readonly #attachment: Attachment;
  readonly #isAlive: () => boolean;
  readonly #output: Uint8Array[] = [];
  /** A client attaches before it starts the container, and its input waits here until then. */
  readonly #heldInput: Input[] = [];
  /** How many lines the container had written when its log was last copied. */
  #written: number;
  #isClosed = false;

  constructor(engine: Engine, attachment: Attachment) {
    const memory = volatileStateOf(engine);
    this.#engine = engine;
    this.#attachment = attachment;
    this.#isAlive = () => engine.swarm.memoryOf(engine.host) === memory;
    this.#written = attachment.container.written;
    const { tty, isRaw, detachKeys, streams, closesStdin } = attachment;
    this.stdin = {
      isTty: tty && isRaw && streams.stdin,
      detachKeys: charactersOfKeys(detachKeys || 'ctrl-p,ctrl-q'),
      write: (text) => this.#send({ kind: 'text', text }),
      press: (kind) => this.#send({ kind }),
      close: () => {
        if (closesStdin && !tty) this.#send({ kind: 'end' });
        else if (streams.stdin) this.close();
      },
      isAwaited: () => this.#isAwaited(),
    };
  }

  /** Adds output of the process. */
  print(stream: LogStream, text: string): void {
    const { tty, isRaw, streams } = this.#attachment;
    const target = tty ? 'stdout' : stream;
    // Without frames there is no place for stderr.
    if (this.#isClosed || !streams[target] || (isRaw && target === 'stderr')) return;
    this.#write(target, tty ? terminalText(text) : text);
  }

  /** Adds a message of the daemon, which goes to stdout whether or not that is attached. */
  printError(message: string): void {
    this.#write('stdout', `${message}\r\n`);
  }

  #write(stream: LogStream, text: string): void {
    this.#output.push(this.#attachment.isRaw ? new TextEncoder().encode(text) : frame(stream, text));
  }

  *next(): Fiber<Uint8Array | undefined> {
    const { container, hasEnded } = this.#attachment;
    for (;;) {
      if (this.#hasNewLines()) {
        const lines = container.lines.slice(this.#written - container.written);
        for (const line of lines) this.print(line.stream, writtenText(line));
        this.#written = container.written;
      }
      if (this.#output.length > 0) return concat(this.#output.splice(0));
      if (!this.#isAlive()) throw new ConnectionLost();
      if (this.#isClosed || hasEnded()) return undefined;
      this.#flushInput();
      yield* waitFor(
        this.#engine,
        () =>
          this.#output.length > 0 || this.#hasNewLines() || this.#isClosed || hasEnded() || this.#canFlush(),
      );
    }
  }

  close(): void {
    this.#isClosed = true;
    this.onClose();
  }

  isPassive(): boolean {
    const { session, streams, container } = this.#attachment;
    return (
      (session === mainSession && (!streams.stdin || container.phase !== 'running')) || this.#isAwaited()
    );
  }

  #hasNewLines(): boolean {
    const { followsLog, container } = this.#attachment;
    return followsLog && container.written > this.#written;
  }

  #send(input: Input): void {
    const { streams, hasEnded } = this.#attachment;
    if (!streams.stdin || this.#isClosed || !this.#isAlive() || hasEnded()) return;
    this.#heldInput.push(input);
    this.#flushInput();
  }

  #canFlush(): boolean {
    return this.#heldInput.length > 0 && this.#attachment.container.phase === 'running';
  }

  #flushInput(): void {
    if (!this.#canFlush()) return;
    const { container, session } = this.#attachment;
    for (const input of this.#heldInput.splice(0)) {
      sendCommand(this.#engine, { kind: 'node.input', taskId: container.key, session, input });
    }
  }

  #isAwaited(): boolean {
    const { container, session } = this.#attachment;
    const { now, nextAt = Number.POSITIVE_INFINITY } = this.#engine.swarm.world;
    // Input that was just sent is still an event of the current microsecond.
    if (nextAt <= now || this.#output.length > 0 || this.#heldInput.length > 0) return false;
    return container.commands !== undefined && awaitsInput(container.commands.table, session);
  }
}

/** Status 101 if the client asked to upgrade the connection, and 200 otherwise. */
export function hijackedReply({ request, version }: RouteCall, body: Stream, tty: boolean): Reply {
  const raw = 'application/vnd.docker.raw-stream';
  if (!request.headers.has('upgrade')) return { status: 200, type: raw, body };
  return {
    status: 101,
    type: tty || isOlder(version, '1.42') ? raw : 'application/vnd.docker.multiplexed-stream',
    headers: [
      ['connection', 'Upgrade'],
      ['upgrade', 'tcp'],
    ],
    body,
  };
}
