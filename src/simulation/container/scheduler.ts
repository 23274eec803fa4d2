// Runs the processes of a container until each of them waits. Commands take no virtual time, except for a
// script that never waits: it is throttled, so that it cannot stall the simulation.

import { millisecond, second } from '../model/duration.ts';
import { omissionText } from '../model/not-simulated.ts';
import { ToolFailure, UnsupportedFeature } from '../text/failure.ts';
import { FileError, noSuchFile, permissionDenied } from './files.ts';
import type { Host } from './host.ts';
import { lookUp } from './look-up.ts';
import { NotSimulated, notSimulatedExitCode } from './not-simulated.ts';
import { abortCommand, startShell, stepShell } from './shell/shell.ts';
import { endProcess } from './signals.ts';
import type { Process, ProcessTable, Program, Step } from './state.ts';
import { BrokenPipe, System, wakeAll } from './system.ts';
import { stepConnection } from './tools/connection.ts';
import { stepFilter, stepFollow } from './tools/filters.ts';
import { stepPing } from './tools/ping.ts';
import { stepTimeout } from './tools/process-tools.ts';
import { tools } from './tools/tools.ts';

/** How many steps the processes take before they are throttled. A simple command is one step. */
const timeSlice = 5_000;
const minThrottle = 10 * millisecond;
const maxThrottle = 10 * second;
const shells: readonly string[] = ['sh', 'ash', 'dash', 'bash'];
const brokenPipeExitCode = 141;

/**
 * Runs the processes until all of them wait, or until they have used up their time slice.
 * @returns when to call it again, by the host's clock; undefined if no process waits for a time
 */
export function runProcesses(host: Host, table: ProcessTable): number | undefined {
  const now = host.now();
  const { processes } = table;
  const canRun = ({ pid, waiting }: Process): boolean =>
    processes.has(pid) && (waiting === undefined || (waiting.until !== undefined && waiting.until <= now));
  for (let steps = 0; steps < timeSlice; ) {
    const runnable = [...processes.values()].filter(canRun);
    if (runnable.length === 0) {
      table.throttle = 0;
      const times = [...processes.values()].flatMap(({ waiting }) => waiting?.until ?? []);
      return times.length === 0 ? undefined : Math.min(...times);
    }
    for (const proc of runnable) {
      const system = new System(host, table, proc);
      for (let turn = 0; turn < 100 && canRun(proc); turn++) {
        advance(system);
        steps += 1;
        if (proc.program.kind === 'filter' && system.hasFullPipe) break;
      }
    }
  }
  table.throttle = Math.min(Math.max(2 * table.throttle, minThrottle), maxThrottle);
  return now + table.throttle;
}

function advance(system: System): void {
  const { host, table, proc } = system;
  proc.waiting = undefined;
  const step = guardedStep(system);
  // The process may have killed itself.
  if (!table.processes.has(proc.pid)) return;
  if (typeof step === 'number') endProcess(host, table, proc, step);
  else if (step.kind === 'wait') proc.waiting = step;
  else proc.program = step;
}

function guardedStep(system: System): Step {
  const { program } = system.proc;
  const name = 'argv' in program ? program.argv[0]?.replace(/^.*\//, '') : 'sh';
  try {
    try {
      return stepProgram(system, program);
    } catch (error) {
      if (error instanceof NotSimulated) return refuse(system, error.message, error.remedy);
      if (error instanceof UnsupportedFeature) return refuse(system, `the ${error.feature} of ${name}`);
      if (!(error instanceof ToolFailure || error instanceof FileError)) throw error;
      system.warn(`${name}: ${error.message}`);
      return (error instanceof ToolFailure ? error.status : undefined) ?? 1;
    }
  } catch (error) {
    // This outer block also catches a failure to write the error message above.
    if (error instanceof BrokenPipe) return brokenPipeExitCode;
    if (error instanceof FileError || error instanceof NotSimulated) return 1;
    throw error;
  }
}

function stepProgram(system: System, program: Program): Step {
  switch (program.kind) {
    case 'start':
      return start(system, program.argv, program.caller);
    case 'shell':
      return stepShell(system, program);
    case 'sleep':
      return program.until !== undefined && program.until <= system.host.now()
        ? 0
        : { kind: 'wait', until: program.until };
    case 'timeout':
      return stepTimeout(system, program);
    case 'filter':
      return stepFilter(system, program);
    case 'follow':
      return stepFollow(system, program);
    case 'ping':
      return stepPing(system, program);
    case 'connection':
      return stepConnection(system, program);
  }
}

function start(system: System, argv: readonly string[], caller: string): Step {
  const [command = '', ...args] = argv;
  const found = lookUp(system.files, command, system.proc.cwd, system.proc.user);
  if (found.kind === 'script') {
    const interpreter = /^#![ \t]*(.*)/.exec(found.content)?.[1]?.split(/[ \t]+/) ?? ['sh'];
    return { kind: 'start', argv: [...interpreter.filter((word) => word !== ''), ...argv], caller };
  }
  if (found.kind !== 'program') {
    const isMissing = found.kind === 'missing';
    if (tools.has(caller))
      system.warn(`${caller}: can't execute '${command}': ${isMissing ? noSuchFile : permissionDenied}`);
    else system.warn(`${caller}: ${command}: ${isMissing ? 'not found' : permissionDenied}`);
    return isMissing ? 127 : 126;
  }
  system.proc.argv = argv;
  if (shells.includes(found.name)) return startShell(system, argv);
  const tool = tools.get(found.name);
  // Call `refuse` instead of throwing NotSimulated: every health check may end here, and creating an error is slow.
  if (tool === undefined) return refuse(system, `the program ${command}`, remedyFor(found.name));
  return tool(system, args);
}

function remedyFor(program: string): string | undefined {
  if (program === 'docker')
    return 'add a machine with `lab node add --role none NAME`, and run `ssh NAME docker ...`';
  if (/^(?:apk|apt|apt-get|dnf|yum)$/.test(program))
    return 'skip this step, and use ping, wget, nslookup, nc or ip, which are there';
  return /^(?:vi|vim|nano)$/.test(program)
    ? 'write the file with `cat > FILE`, and end with Ctrl-D'
    : undefined;
}

/** Whether a program of this name is simulated. */
export function isSimulatedProgram(name: string): boolean {
  return shells.includes(name) || tools.has(name);
}

/**
 * Handles a process that needs `what`, which is not simulated. A session without a user (see `isAttended`) is removed.
 * Otherwise the user gets an error message, and the whole command line fails.
 */
function refuse(system: System, what: string, remedy?: string): Step {
  const { host, table, proc } = system;
  const { session } = proc;
  if (table.sessions.get(session)?.isAttended === false) {
    removeSession(table, session);
    host.abandoned(session, what);
    return notSimulatedExitCode;
  }
  const omission = { what: `${what} is not simulated`, ...(remedy !== undefined && { remedy }) };
  host.refused(omission);
  // Write to the session's standard error, because the script may have redirected that of the process.
  host.write(session, 'stderr', `swarmlab: ${omissionText(omission)}\n`);
  // The rest of the command line would run on a wrong result, so all of it fails.
  const top = outermostCommand(table, proc);
  for (const other of descendantsOf(table, top)) table.processes.delete(other.pid);
  const target = top.program;
  if (target.kind === 'shell' && target.isInteractive) {
    top.children.clear();
    top.waiting = undefined;
    abortCommand(new System(host, table, top), target, notSimulatedExitCode);
    return target;
  }
  if (top !== proc) endProcess(host, table, top, notSimulatedExitCode);
  return notSimulatedExitCode;
}

/** The nearest interactive shell above a process, or else the first process of its session. */
function outermostCommand(table: ProcessTable, proc: Process): Process {
  const parent = table.processes.get(proc.parent);
  const isInteractive = proc.program.kind === 'shell' && proc.program.isInteractive;
  return parent === undefined || isInteractive ? proc : outermostCommand(table, parent);
}

export function descendantsOf(table: ProcessTable, { pid }: Process): readonly Process[] {
  const children = [...table.processes.values()].filter(({ parent }) => parent === pid);
  return children.flatMap((child) => [child, ...descendantsOf(table, child)]);
}

/** Removes the processes of a session without a trace. */
export function removeSession(table: ProcessTable, session: string): void {
  for (const proc of table.processes.values()) {
    if (proc.session === session) table.processes.delete(proc.pid);
  }
  table.sessions.delete(session);
  wakeAll(table);
}
