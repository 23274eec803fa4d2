// Signals, and the end of a process.

import { killSignal } from '../model/signal.ts';
import type { Host } from './host.ts';
import type { Process, ProcessTable } from './state.ts';
import { wakeAll } from './system.ts';

export const interruptSignal = 2;
/** CHLD, CONT, the signals that suspend a process, URG and WINCH. */
const harmlessSignals: readonly number[] = [17, 18, 19, 20, 21, 22, 23, 28];
/** A shell remembers the exit codes of this many background commands. */
const maxChildren = 300;

export function signalProcess(host: Host, table: ProcessTable, proc: Process, signal: number): void {
  const { program } = proc;
  if (signal !== killSignal && program.kind === 'shell' && program.traps.has(signal)) {
    if (program.traps.get(signal) !== '') program.signals.push(signal);
    proc.waiting = undefined;
  } else if (signal === interruptSignal && program.kind === 'ping') {
    program.deadline = host.now();
    proc.waiting = undefined;
  } else if (!ignores(proc, signal)) endProcess(host, table, proc, 128 + signal);
}

function ignores({ pid, program }: Process, signal: number): boolean {
  // The kernel gives the first process of a container only the signals that it handles.
  if (pid === 1 || harmlessSignals.includes(signal)) return true;
  return signal !== killSignal && program.kind === 'shell' && program.isInteractive;
}

export function endProcess(host: Host, table: ProcessTable, proc: Process, exitCode: number): void {
  table.processes.delete(proc.pid);
  const children = table.processes.get(proc.parent)?.children;
  children?.set(proc.pid, exitCode);
  if (children !== undefined && children.size > maxChildren) {
    const [oldest = 0] = [...children].find(([, code]) => code !== undefined) ?? [];
    children.delete(oldest);
  }
  wakeAll(table);
  if (proc.parent !== 0) return;
  table.sessions.delete(proc.session);
  host.exited(proc.session, exitCode);
}
