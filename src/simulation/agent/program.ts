// Simulates the program in a container: start, health checks, log output, signals and exit. Each comes from the
// image's profile (model/images/image-behaviour.ts), else from the command (commands/), else from the
// defaults. task.ts decides what an exit means for the task.

import { removeSession } from '../container/scheduler.ts';
import { millisecond, second } from '../model/duration.ts';
import { mistakeIn } from '../model/health-test.ts';
import {
  defaultStartTime,
  defaultStopTime,
  nextOutput,
  randomDuration,
} from '../model/images/image-behaviour.ts';
import { serverOf } from '../model/images/image-config.ts';
import { ignoresProgram } from '../model/images/service-program.ts';
import type { LogLine } from '../model/messages.ts';
import { isTerminationSignal, killSignal } from '../model/signal.ts';
import type { HealthCheck } from '../model/spec.ts';
import { assert, unreachable } from '../sim/assert.ts';
import { runsSimulatedCommand } from './commands/listening.ts';
import { assumeJobEnd, assumeOneOffExit, isOneOff } from './commands/one-off.ts';
import { exitCodeOfError, startMainCommand, startProbe } from './commands/start.ts';
import { type Commands, probeSession } from './commands/state.ts';
import {
  type Container,
  diskKey,
  isServing,
  isStandalone,
  type KeptContainer,
  killedExitCode,
} from './container.ts';
import type { AgentContext, ContainerMoment } from './context.ts';
import {
  applyProbeResult,
  isProbed,
  nextProbeDelay,
  type ProbeResult,
  probeResult,
  recordProbe,
} from './health.ts';
import { refusalLines, startKnownServer } from './known-server.ts';
import type { AgentState } from './state.ts';

/** The exit code of a program whose dependency is unavailable. */
export const dependencyExitCode = 1;
/** Before it stops a networked container, the daemon waits this long for traffic to drain (R-O7). */
export const drainTime = 2 * second;
/** A command begins this long after its container, so that the agent sees the container run first. */
const execTime = millisecond;
/** The entrypoint of a well-known server takes this long to find that it cannot start. */
const entrypointTime = 100 * millisecond;
const lockRetryDelay = second;
/** A container keeps this many of its last lines. */
const logLimit = 1_000;
/** The delay before a program first calls its dependencies, and between retries. */
const dependencyRetryDelay = second;

/** Takes over a container from a previous agent. The image's default behaviour replaces a command that was running. */
export function adoptContainer(context: AgentContext, container: Container, kept: KeptContainer): void {
  const { lacks } = kept;
  Object.assign(container, kept, { lacks, starts: 1, exits: Number(kept.phase === 'exited') });
  if (kept.phase === 'exited') return;
  container.probes.isScripted = true;
  if (lacks !== undefined) scheduleDependencyCalls(context, container);
  scheduleFirstPoll(context, container, 0);
  const uptime = context.now() - kept.startedAt;
  const next = outputDue(container);
  if (next !== undefined) setTimer(context, container, 'output', Math.max(next.at - uptime, 0));
  const { run } = kept.behaviour;
  if (run !== undefined && run.kind !== 'forever') {
    setTimer(context, container, 'ended', Math.max(run.after - uptime, 0));
  }
  if (kept.healthCheck !== undefined && kept.health.status !== 'unhealthy') {
    scheduleProbe(context, container, kept.healthCheck);
  }
}

export function startContainer(context: AgentContext, container: Container): void {
  assert(container.phase === 'created', 'each run of a container is started once');
  container.phase = 'starting';
  const { start } = container.behaviour;
  const time =
    start?.kind === 'time'
      ? start.time
      : randomDuration(defaultStartTime, (bound) => context.random(`start/${context.host}`, bound));
  setTimer(context, container, 'started', time);
}

/**
 * Stops the program: after the drain time it gets its stop signal, after the grace period it is killed. Does
 * nothing when the container does not run or is being stopped already.
 */
export function stopContainer(context: AgentContext, container: Container): void {
  if (container.phase === 'created' || container.phase === 'exited' || container.stopping) return;
  container.stopping = { exitCode: killedExitCode, killed: true };
  if (container.networked) setTimer(context, container, 'signal', drainTime);
  else signal(context, container, container.stopping);
}

/** Ends the program at once, as `docker kill` does, or the kernel when memory runs out. */
export function killContainer(context: AgentContext, container: Container): void {
  if (container.phase === 'starting') endContainer(context, container, killedExitCode);
  else if (container.phase === 'running') kill(context, container);
}

function kill(context: AgentContext, container: Container): void {
  container.signals.push(killSignal);
  endContainer(context, container, killedExitCode);
}

/**
 * Sends a user's signal to the program. SIGKILL kills it, a termination signal triggers its scripted `stop`
 * behaviour, and other signals have no effect.
 */
export function signalContainer(context: AgentContext, container: Container, number: number): void {
  if (number === killSignal) killContainer(context, container);
  if (container.phase !== 'running') return;
  sendSignal(context, container, number);
  const stop = isTerminationSignal(number, container.stopSignal)
    ? reactToTermination(context, container)
    : undefined;
  if (stop === undefined) return;
  container.quitCode = stop.code;
  setTimer(context, container, 'quit', stop.after);
}

/**
 * Stops the program as `docker stop` does. The swarm is not notified first, so the exit code decides the
 * task's final state.
 * @param number the signal; undefined: the container's stop signal
 * @param grace microseconds until the kill; undefined: the container's grace period; negative: never kill
 */
export function stopManually(
  context: AgentContext,
  container: Container,
  number: number | undefined,
  grace: number | undefined,
): void {
  container.stopped = true;
  signalContainer(context, container, number ?? container.stopSignal);
  const gracePeriod = grace ?? container.grace;
  if (gracePeriod >= 0) killLater(context, container, gracePeriod);
}

/** Kills the program after `grace` microseconds if it still runs, unless an earlier kill is due. */
function killLater(context: AgentContext, container: Container, grace: number): void {
  const at = context.now() + grace;
  if (container.phase !== 'running' || (container.killAt !== undefined && container.killAt <= at)) return;
  clearTimer(context, container, 'killed');
  container.killAt = at;
  setTimer(context, container, 'killed', grace);
}

/** Makes the program hang from now on: its health check, if it has one, fails by its timeout. */
export function hangContainer(context: AgentContext, container: Container): void {
  container.health.hungAt = context.now();
}

export function handleContainerTimer(
  context: AgentContext,
  state: AgentState,
  container: Container,
  what: Exclude<ContainerMoment, 'restart' | 'attach' | 'commands'>,
): void {
  container.timers.delete(what);
  switch (what) {
    case 'started':
      started(context, state, container);
      break;
    case 'lock':
      retryLock(context, state, container);
      break;
    case 'ended': {
      const { run } = container.behaviour;
      assert(run !== undefined && run.kind !== 'forever', 'a program ends by itself when its script says so');
      // The last lines come before the end.
      if (outputDue(container)?.at === run.after) write(context, container);
      container.outOfMemory = run.kind === 'out-of-memory';
      endContainer(context, container, run.kind === 'exit' ? run.code : killedExitCode);
      break;
    }
    case 'memory-limit':
    case 'machine-memory':
      container.outOfMemory = true;
      endContainer(context, container, killedExitCode);
      break;
    case 'lacks':
      writeLines(context, container, [{ stream: 'stderr', text: `cannot reach ${container.lacks}` }]);
      if (container.behaviour.needs?.without === 'exits')
        endContainer(context, container, dependencyExitCode);
      else scheduleDependencyCalls(context, container);
      break;
    case 'signal':
      assert(container.stopping !== undefined, 'a stop signal belongs to a stop');
      signal(context, container, container.stopping);
      break;
    case 'stopped':
      assert(container.stopping !== undefined, 'a program stops when it is told to');
      if (container.stopping.killed) kill(context, container);
      else endContainer(context, container, container.stopping.exitCode);
      break;
    case 'quit':
      assert(container.quitCode !== undefined, 'a program quits when it is asked to');
      endContainer(context, container, container.quitCode);
      break;
    case 'killed':
      kill(context, container);
      break;
    case 'output':
      write(context, container);
      scheduleOutput(context, container);
      break;
    case 'probe':
      probe(context, container);
      break;
    case 'probe-timeout': {
      const { commands } = container;
      const output = commands?.table.sessions.has(probeSession) ? commands.probeOutput : '';
      finishProbe(context, container, 'timed-out', output === '' ? undefined : { exitCode: -1, output });
      break;
    }
    default:
      unreachable(what);
  }
}

function started(context: AgentContext, state: AgentState, container: Container): void {
  const { start } = container.behaviour;
  const refusal = startKnownServer(context, state, container);
  const error =
    start?.kind === 'error' ? start.text : refusal ? undefined : startMainCommand(context, container);
  if (error !== undefined) {
    container.startError = error;
    endContainer(context, container, exitCodeOfError(error));
    return;
  }
  container.phase = 'running';
  container.startedAt = context.now();
  container.pid = 1_000 + context.random(`container/${context.host}`, 31_000);
  if (container.commands !== undefined) wakeCommands(context, container, execTime);
  scheduleOutput(context, container);
  container.refusal = refusal;
  if (refusal?.reason === 'locked') setTimer(context, container, 'lock', lockRetryDelay);
  else if (refusal !== undefined) {
    // The server is about to exit, so mark it as signalled: a later signal then changes nothing.
    container.signalled = true;
    container.quitCode = refusal.exitCode ?? 1;
    writeLines(context, container, refusalLines(container, refusal));
    setTimer(context, container, 'quit', entrypointTime);
    return;
  }
  if (!runsSimulatedCommand(container) && isOneOff(context, container)) {
    container.quitCode = assumeOneOffExit(context, container);
    setTimer(context, container, 'quit', execTime);
  }
  if (!runsSimulatedCommand(container)) assumeJobEnd(context, container);
  const { run } = container.behaviour;
  if (run !== undefined && run.kind !== 'forever') setTimer(context, container, 'ended', run.after);
  if (container.healthCheck !== undefined) scheduleProbe(context, container, container.healthCheck);
  if (container.lacks !== undefined) scheduleDependencyCalls(context, container);
  scheduleFirstPoll(context, container, container.behaviour.serves?.after ?? 0);
}

/** Retries the lock of a server's data. The server starts if the lock is free, and exits after its timeout. */
function retryLock(context: AgentContext, state: AgentState, container: Container): void {
  const refusal = startKnownServer(context, state, container);
  container.refusal = refusal;
  if (refusal === undefined) return;
  const waited = context.now() - container.startedAt;
  const timeout = refusal.reason === 'locked' ? (serverOf(container.image)?.lock?.timeout ?? 0) * second : 0;
  if (waited < 2 * lockRetryDelay || timeout === 0)
    writeLines(context, container, refusalLines(container, refusal));
  if (waited < timeout) setTimer(context, container, 'lock', lockRetryDelay);
  else endContainer(context, container, refusal.exitCode ?? 1);
}

function scheduleFirstPoll(context: AgentContext, { key, behaviour }: Container, delay: number): void {
  if (behaviour.proxy?.product !== undefined || behaviour.proxy?.resolvesOnce !== undefined)
    context.later(delay, { kind: 'agent.network', what: 'poll', taskId: key });
}

function scheduleDependencyCalls(context: AgentContext, { key }: Container): void {
  context.later(dependencyRetryDelay, { kind: 'agent.network', what: 'start', taskId: key });
}

/** Records that a dependency, which the program needs before it listens, is unavailable. */
export function reportMissingDependency(context: AgentContext, container: Container, service: string): void {
  container.lacks = service;
  setTimer(context, container, 'lacks', 0);
}

function signal(
  context: AgentContext,
  container: Container,
  stopping: { exitCode: number; killed: boolean },
): void {
  // A program that does not run yet cannot catch the signal.
  if (container.phase === 'starting') {
    endContainer(context, container, killedExitCode);
    return;
  }
  container.stopped = true;
  sendSignal(context, container, container.stopSignal);
  const stop = reactToTermination(context, container);
  const catches = stop !== undefined && stop.after < container.grace;
  if (catches) {
    stopping.exitCode = stop.code;
    stopping.killed = false;
  }
  setTimer(context, container, 'stopped', catches ? stop.after : container.grace);
}

function sendSignal(context: AgentContext, container: Container, number: number): void {
  container.signals.push(number);
  const isScripted =
    container.behaviour.stop !== undefined && isTerminationSignal(number, container.stopSignal);
  if (isScripted || !runsSimulatedCommand(container)) return;
  container.commands?.signals.push(number);
  wakeCommands(context, container);
}

/** Lets the container's commands continue after a delay, which replaces any earlier wake-up time. */
export function wakeCommands(context: AgentContext, container: Container, delay = 0): void {
  clearTimer(context, container, 'commands');
  setTimer(context, container, 'commands', delay);
}

/** How the program reacts to a termination signal; undefined if it ignores it, as it does every one after the first. */
function reactToTermination(
  context: AgentContext,
  container: Container,
): { readonly after: number; readonly code: number } | undefined {
  if (container.signalled) return undefined;
  container.signalled = true;
  const { stop } = container.behaviour;
  if (stop !== undefined) return stop.kind === 'exit' ? stop : undefined;
  if (isStuck(container) || runsSimulatedCommand(container)) return undefined;
  const after = randomDuration(defaultStopTime, (bound) => context.random(`stop/${context.host}`, bound));
  return { after, code: 0 };
}

/**
 * Whether a script or a fault has made the program unhealthy, which stands for a program that no longer reacts.
 * One that is slow to start, or merely fails its check, still handles its signals.
 */
function isStuck({ health, behaviour, lacks }: Container): boolean {
  if (health.status !== 'unhealthy') return false;
  const isBroken = behaviour.health?.kind === 'never' || behaviour.health?.until !== undefined;
  return isBroken || health.hungAt !== undefined || lacks !== undefined;
}

export function endContainer(context: AgentContext, container: Container, exitCode: number): void {
  if (container.commands !== undefined) endCommands(context, container, container.commands);
  for (const timer of container.timers.values()) context.cancel(timer);
  container.timers.clear();
  container.phase = 'exited';
  container.finishedAt = context.now();
  container.pid = 0;
  container.exitCode = exitCode;
}

/** Logs the unfinished lines of the main command, and reports that the execs were killed. */
function endCommands(context: AgentContext, container: Container, { partialLines, table }: Commands): void {
  for (const stream of ['stdout', 'stderr'] as const) {
    if (partialLines[stream] !== '')
      writeLines(context, container, [{ stream, text: partialLines[stream], isUnfinished: true }]);
  }
  for (const [session, { isAttended }] of table.sessions) {
    if (!isAttended) continue;
    context.note({
      kind: 'container.exec-ended',
      container: container.key,
      session,
      exitCode: killedExitCode,
      error: '',
    });
  }
  container.commands = undefined;
}

function outputDue({ behaviour, wroteAt }: Container): ReturnType<typeof nextOutput> {
  return nextOutput(behaviour.logs ?? [], wroteAt);
}

function scheduleOutput(context: AgentContext, container: Container): void {
  const next = outputDue(container);
  if (next !== undefined) setTimer(context, container, 'output', next.at - Math.max(container.wroteAt, 0));
}

/** Writes the lines that are due, to the disk too. */
function write(context: AgentContext, container: Container): void {
  const output = outputDue(container);
  assert(output !== undefined, 'an output timer has scripted lines');
  container.wroteAt = output.at;
  writeLines(context, container, output.lines);
}

export function writeLines(
  context: AgentContext,
  container: Container,
  written: readonly Omit<LogLine, 'at'>[],
): void {
  // A terminal has only one stream.
  const lines = written.map(
    ({ stream, text, isUnfinished }): LogLine => ({
      at: context.now(),
      stream: container.config.tty ? 'stdout' : stream,
      text,
      ...(isUnfinished && { isUnfinished }),
    }),
  );
  container.lines = [...container.lines, ...lines].slice(-logLimit);
  container.written += lines.length;
  context.save(diskKey(container, 'log'), { kind: 'log', lines: container.lines });
}

export function scheduleProbe(context: AgentContext, container: Container, check: HealthCheck): void {
  if (!isProbed(check)) return;
  setTimer(
    context,
    container,
    'probe',
    nextProbeDelay(check, container, context.now() - container.startedAt),
  );
}

function probe(context: AgentContext, container: Container): void {
  const { healthCheck, health, probes, behaviour, startedAt } = container;
  assert(healthCheck !== undefined, 'only a container with a health check is probed');
  probes.count += 1;
  probes.begunAt = context.now();
  if (runsProbeCommand(container)) {
    const output = startProbe(context, container);
    if (output !== undefined) finishProbe(context, container, 'failed', { exitCode: -1, output });
    else {
      setTimer(context, container, 'probe-timeout', healthCheck.timeout);
      wakeCommands(context, container);
    }
    return;
  }
  const result = isServing(container) ? probeResult(behaviour, health, startedAt, context.now()) : 'fails';
  if (result === 'hangs') setTimer(context, container, 'probe-timeout', healthCheck.timeout);
  else finishProbe(context, container, result === 'passes' ? 'passed' : 'failed');
}

/** Whether the check's command is run. For a check that tests the program, a profile or a fault may decide instead. */
function runsProbeCommand(container: Container): boolean {
  const { behaviour, config, health, healthCheck, image, probes } = container;
  if (mistakeIn(healthCheck?.test) !== undefined) return true;
  if (probes.isScripted || health.hungAt !== undefined) return false;
  const isAssumedToWork = behaviour.health !== undefined && behaviour.healthCheck === undefined;
  if (!isAssumedToWork && ignoresProgram(config.healthCheck?.test ?? [])) return true;
  // The check of a well-known server needs programs that are not simulated.
  const isOfServer = serverOf(image)?.healthCheck?.test.join() === healthCheck?.test.join();
  const isScripted =
    isOfServer ||
    behaviour.health !== undefined ||
    (behaviour.healthCheck !== undefined && !config.healthCheck?.test.length);
  return !isScripted && isServing(container);
}

function endProbeCommand(context: AgentContext, container: Container): void {
  clearTimer(context, container, 'probe-timeout');
  if (container.commands !== undefined) removeSession(container.commands.table, probeSession);
}

/** Stops the probes of a container that is being paused. */
export function interruptProbes(context: AgentContext, container: Container): void {
  const { probes, timers } = container;
  if (!timers.has('probe') && probes.begunAt === undefined) return;
  stopProbes(context, container);
  probes.isInterrupted = true;
}

/** Stops a container's probes. A probe in progress gets no result. */
export function stopProbes(context: AgentContext, container: Container): void {
  clearTimer(context, container, 'probe');
  endProbeCommand(context, container);
  container.probes.begunAt = undefined;
}

export function finishProbe(
  context: AgentContext,
  container: Container,
  result: ProbeResult['result'],
  command?: ProbeResult['command'],
): void {
  endProbeCommand(context, container);
  const { healthCheck, health, probes, startedAt } = container;
  assert(healthCheck !== undefined, 'only a container with a health check has probe results');
  const begunAt = recordProbe(probes, result, context.now(), command);
  applyProbeResult(healthCheck, container, result === 'passed', begunAt - startedAt);
  if (health.status === 'unhealthy' && runsProbeCommand(container)) {
    const ended = {
      container: container.key,
      command: healthCheck.test.slice(1),
      exitCode: command?.exitCode ?? -1,
    };
    context.note({ kind: 'container.command-ended', role: 'health check', ...ended });
  }
  // The unhealthy container of a task will be stopped: it is not probed again.
  if (health.status !== 'unhealthy' || isStandalone(container))
    scheduleProbe(context, container, healthCheck);
}

export function clearTimer(context: AgentContext, container: Container, what: ContainerMoment): void {
  const timer = container.timers.get(what);
  if (timer !== undefined) context.cancel(timer);
  container.timers.delete(what);
}

export function setTimer(
  context: AgentContext,
  container: Container,
  what: ContainerMoment,
  delay: number,
): void {
  assert(!container.timers.has(what), 'a container has at most one timer of each kind');
  const timer = context.later(delay, { kind: 'agent.container', taskId: container.key, what });
  container.timers.set(what, timer);
}
