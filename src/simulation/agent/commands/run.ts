// Runs the commands of a container, and applies what they do: log lines, health, the container's exit.

import type { FileSystem } from '../../container/files.ts';
import type { ConnectionReport, Host, NetworkInterface } from '../../container/host.ts';
import { runProcesses } from '../../container/scheduler.ts';
import { feedInput, type Input, signalMain } from '../../container/sessions.ts';
import { interruptSignal } from '../../container/signals.ts';
import { mainSession } from '../../container/system.ts';
import type { LogLine, LogStream } from '../../model/messages.ts';
import type { HttpRequest } from '../../model/networking/traffic.ts';
import type { Omission } from '../../model/not-simulated.ts';
import { killSignal } from '../../model/signal.ts';
import { argvOf, type Container, isStandalone } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { probeResult } from '../health.ts';
import {
  endContainer,
  finishProbe,
  setTimer,
  signalContainer,
  wakeCommands,
  writeLines,
} from '../program.ts';
import type { AgentState } from '../state.ts';
import { fileSystemOf } from './files.ts';
import { interfacesOf } from './interfaces.ts';
import { hasRoute, resolve, sendRequest } from './network.ts';
import { assumeJobEnd, assumeOneOffExit, isOneOff } from './one-off.ts';
import { noteNotSimulated, noteRefused } from './start.ts';
import { type Commands, probeSession } from './state.ts';

/** The daemon keeps this much of a health check's output, and splits longer log lines. */
const maxProbeOutput = 4_096;
const maxLineLength = 16_384;

/** Runs the processes of a container until they all wait. */
export function runCommands(context: AgentContext, state: AgentState, container: Container): void {
  container.timers.delete('commands');
  withHost(context, state, container, (host, { table, signals }) => {
    for (const signal of signals.splice(0)) signalMain(host, table, signal);
    const next = runProcesses(host, table);
    // A process that has signalled the main command has set the timer already.
    if (next !== undefined && signals.length === 0) wakeCommands(context, container, next - context.now());
  });
}

/** Passes a client's input to an exec or to the main command. */
export function writeInput(
  context: AgentContext,
  state: AgentState,
  container: Container,
  session: string,
  input: Input,
): void {
  // Ctrl-C at the terminal of a program that is not simulated.
  if (
    input.kind === 'interrupt' &&
    session === mainSession &&
    !container.commands?.table.sessions.has(session)
  ) {
    signalContainer(context, container, interruptSignal);
    return;
  }
  withHost(context, state, container, (host, { table }) => {
    feedInput(host, table, session, input);
    wakeCommands(context, container);
  });
}

function withHost(
  context: AgentContext,
  state: AgentState,
  container: Container,
  action: (host: Host, commands: Commands) => void,
): void {
  const { commands } = container;
  if (commands === undefined) return;
  const host = new ContainerHost(context, state, container, commands);
  action(host, commands);
  host.finish();
}

class ContainerHost implements Host {
  readonly #context: AgentContext;
  readonly #state: AgentState;
  readonly #container: Container;
  readonly #commands: Commands;
  readonly #files = new Map<string, FileSystem>();
  readonly #lines: Pick<LogLine, 'stream' | 'text'>[] = [];
  /** Set once the main command has decided that the container exits. */
  #exitCode: number | undefined;

  constructor(context: AgentContext, state: AgentState, container: Container, commands: Commands) {
    this.#context = context;
    this.#state = state;
    this.#container = container;
    this.#commands = commands;
  }

  get hostname(): string {
    return this.#container.hostname;
  }

  now(): number {
    return this.#context.now();
  }

  random(bound: number): number {
    return this.#context.random(`commands/${this.#context.host}`, bound);
  }

  files(session: string): FileSystem {
    const isAttended = session !== mainSession && session !== probeSession;
    const files = this.#files.get(session) ?? fileSystemOf(this.#context, this.#container, isAttended);
    this.#files.set(session, files);
    return files;
  }

  write(session: string, stream: LogStream, text: string): void {
    const container = this.#container;
    const commands = this.#commands;
    if (session === probeSession) {
      const output = commands.probeOutput + text;
      commands.probeOutput =
        output.length > maxProbeOutput ? `${output.slice(0, maxProbeOutput)}...` : output;
      return;
    }
    if (session === mainSession) {
      if (container.behaviour.logs !== undefined) return;
      const lines = (commands.partialLines[stream] + text).split('\n');
      commands.partialLines[stream] = (lines.at(-1)?.length ?? 0) < maxLineLength ? (lines.pop() ?? '') : '';
      for (const line of lines) this.#lines.push({ stream, text: line });
      if (!isStandalone(container)) return;
    }
    this.#context.note({ kind: 'container.output', container: container.key, session, stream, text });
  }

  exited(session: string, exitCode: number): void {
    const container = this.#container;
    if (session === probeSession) {
      const result = exitCode === 0 ? 'passed' : 'failed';
      finishProbe(this.#context, container, result, { exitCode, output: this.#commands.probeOutput });
    } else if (session !== mainSession) {
      this.#context.note({
        kind: 'container.exec-ended',
        container: container.key,
        session,
        exitCode,
        error: '',
      });
    } else if (container.signalled) this.#exit(exitCode);
    else if (container.behaviour.run === undefined) {
      const ended = { container: container.key, command: argvOf(container), exitCode };
      this.#context.note({ kind: 'container.command-ended', role: 'command', ...ended });
      this.#exit(exitCode);
    }
  }

  refused(omission: Omission): void {
    noteRefused(this.#context, this.#container, omission);
  }

  abandoned(session: string, what: string): void {
    const container = this.#container;
    if (session === probeSession) {
      const { behaviour, health, probes, startedAt } = container;
      // If the image's profile says when the program listens, that time decides the check, and no caveat is needed.
      if (!probes.hasFallenBack && behaviour.serves?.after === undefined)
        noteNotSimulated(this.#context, container, 'health check', what);
      probes.hasFallenBack = true;
      const result = probeResult(behaviour, health, startedAt, this.#context.now());
      finishProbe(this.#context, container, result === 'passes' ? 'passed' : 'failed');
      return;
    }
    if (isOneOff(this.#context, container)) {
      this.#exit(assumeOneOffExit(this.#context, container));
      return;
    }
    noteNotSimulated(this.#context, container, 'command', what);
    const jobTime = assumeJobEnd(this.#context, container);
    if (jobTime !== undefined) setTimer(this.#context, container, 'ended', jobTime);
    // By default, a program that has been told to stop exits with 0.
    if (container.signalled && container.behaviour.stop === undefined) this.#exit(0);
  }

  reportConnection(session: string, report: ConnectionReport): void {
    this.#context.note({ kind: 'container.connection', container: this.#container.key, session, ...report });
  }

  isSynced(): boolean {
    return this.#context.isSynced();
  }

  needsRealResponses(session: string): boolean {
    return session === probeSession;
  }

  signalMain(signal: number): void {
    // The kernel does not let a container's own processes kill its PID 1.
    if (signal !== killSignal) signalContainer(this.#context, this.#container, signal);
  }

  resolve(name: string): readonly string[] {
    return resolve(this.#context, this.#state, this.#container, name);
  }

  interfaces(): readonly NetworkInterface[] {
    return interfacesOf(this.#context, this.#state, this.#container);
  }

  hasRoute(address: string): boolean {
    return hasRoute(this.#state, this.#container, address);
  }

  send(address: string, port: number, id?: number, http?: HttpRequest): number {
    return sendRequest(this.#context, this.#state, this.#container, { address, port, http }, id);
  }

  /** When PID 1 exits, the kernel kills all other processes. */
  #exit(exitCode: number): void {
    this.#exitCode = exitCode;
    this.#commands.table.processes.clear();
  }

  /** Writes the collected log lines, and ends the container if its command has ended. */
  finish(): void {
    if (this.#lines.length > 0) writeLines(this.#context, this.#container, this.#lines);
    if (this.#exitCode !== undefined) endContainer(this.#context, this.#container, this.#exitCode);
  }
}
