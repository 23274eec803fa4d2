// A program of the host as a workload: it runs against the served swarm, and is judged by how it ends.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { formatTime } from '../../lab/base/time.ts';
import { layoutOf } from '../../lab/session/faults/layout.ts';
import type { Session } from '../../lab/session/session.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { type ClientOptions, type Program, realTime, type ServedSwarm } from '../../tools/run/client.ts';
import type { Workload, WorkloadFailure } from '../../tools/run/workload.ts';
import { type ClientRun, servedWorkload } from '../serve/client-workload.ts';
import { type ExitStatus, HostProcess } from './host-process.ts';
import { SuccessCondition } from './on-success.ts';
import { firstFailing } from './verify.ts';

const defaultTimeout = '2m';
/** The defaults of a service's restart policy, in virtual time, and of its stop grace period, in real milliseconds. */
const restartDelay = 5 * second;
const stopGracePeriod = 10_000;
/** A restarted program gets its whole duration again. After exits that no fault explains, only this often: it may never stay up. */
const maxLateRestarts = 3;
/** A fault is over only when the swarm has a leader again, or this much virtual time has passed without one. */
const maxElectionTime = 3 * minute;
/** Real milliseconds: how often the limits are checked. */
const tick = 10;
/** A program that keeps running is stopped in a pause of this many real milliseconds, if one comes soon enough. */
const pause = { length: 250, within: 2_000 };
const maxOutputLines = 20;
const maxLineLength = 300;

/** @param signal ends the program at once, and with it the run, whose outcome then means nothing */
export function programWorkload(
  setup: Workload,
  program: Program,
  { speed = 1, timeout = defaultTimeout }: ClientOptions,
  signal?: AbortSignal,
): Workload {
  return servedWorkload(setup, { speed }, (session) => new ProgramRun(program, timeout, session, signal));
}

class ProgramRun implements ClientRun {
  readonly name = 'the program';
  readonly #program: Program;
  readonly #timeout: string;
  readonly #session: Session;
  readonly #signal: AbortSignal | undefined;
  readonly #conditions: readonly SuccessCondition[];
  readonly #remarks = new Set<string>();
  #output = '';
  /** A program that is restarted prints on. */
  #outputAtFailure: string | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #isStopped = false;
  #hasSucceeded = false;
  /** The number of steps that the injector had made when it was last busy, and the virtual time. */
  #injector = { steps: 0, busyAt: Number.NEGATIVE_INFINITY };
  /** The real time from which the limits count. */
  #calmSince = performance.now();

  constructor(program: Program, timeout: string, session: Session, signal: AbortSignal | undefined) {
    this.#program = program;
    this.#timeout = timeout;
    this.#session = session;
    this.#signal = signal;
    this.#conditions = (program.onSuccess ?? []).map((text) => new SuccessCondition(text, session));
  }

  run(swarm: ServedSwarm): Promise<WorkloadFailure | undefined> {
    const { machine, duration } = this.#program;
    const managers = layoutOf(this.#session.swarm).machines.filter(({ role }) => role === 'manager');
    const hosts = {
      DOCKER_HOST: swarm.host(machine),
      SWARMLAB_MANAGERS: managers.map(({ name }) => swarm.host(name)).join(' '),
    };
    // The user's own configuration has contexts, which name real engines.
    const config = mkdtempSync(join(tmpdir(), 'swarmlab-docker-config-'));
    const env = { ...withoutDocker(process.env), ...hosts, DOCKER_CONFIG: config };
    const running = (duration === undefined ? this.#runToEnd(env) : this.#keepRunning(env, duration)).finally(
      () => rmSync(config, { recursive: true, force: true }),
    );
    this.#running = running;
    return running;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled([this.#running]);
  }

  check(): WorkloadFailure | undefined {
    for (const condition of this.#hasSucceeded ? this.#conditions : []) {
      const found = condition.whyFalseAtExit();
      if (found === undefined) continue;
      const text = JSON.stringify(condition.text);
      if (!condition.wasUndoneByFault)
        return {
          exitCode: 1,
          location: this.name,
          message: `it reports success, but ${text} is false: ${found}`,
        };
      this.#remarks.add(`${text} was true until a fault came after the program's work, which is accepted`);
    }
    return undefined;
  }

  async verify(): Promise<WorkloadFailure | undefined> {
    const { verify = [], duration } = this.#program;
    if (duration === undefined && !this.#hasSucceeded) return undefined;
    const found = await firstFailing(verify, this.#session);
    if (found === undefined) return undefined;
    const claim = duration === undefined ? 'it reports success' : 'it has run for its duration';
    return { exitCode: 1, location: this.name, message: `${claim}, but ${found}` };
  }

  output(): readonly string[] {
    const text = (this.#session.properties.hasFailed ? undefined : this.#outputAtFailure) ?? this.#output;
    // A progress display writes its line again after a carriage return.
    const lines = stripVTControlCharacters(text)
      .split(/\r*\n/)
      .map((line) => line.replace(/^.*\r(?=.)/s, '').replace(/[^\P{Cc}\t]/gu, ''))
      .filter((line) => line.trim() !== '');
    return lines
      .slice(-maxOutputLines)
      .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}...` : line));
  }

  remarks(): readonly string[] {
    return [...this.#remarks];
  }

  async #runToEnd(env: NodeJS.ProcessEnv): Promise<WorkloadFailure | undefined> {
    const limit = realTime('timeout', this.#timeout);
    const status = await this.#runOnce(env, () => this.#calmFor() >= limit);
    this.#hasSucceeded = status === 0;
    if (status !== undefined) return status === 0 ? undefined : this.#failureOf(status);
    const since = this.#session.faults.hasInjected ? 'the last fault' : 'its start';
    const message = `it is still running ${this.#timeout} after ${since}. Raise the timeout, or give a duration if it is meant to keep running`;
    return { exitCode: 1, location: this.name, message, wasStopped: true, hasTimedOut: true };
  }

  async #keepRunning(env: NodeJS.ProcessEnv, duration: string): Promise<WorkloadFailure | undefined> {
    const { swarm, faults } = this.#session;
    const length = realTime('duration', duration);
    let last = { requests: 0, at: 0 };
    // Stopped between two of its writes, a correct program would leave its work half done.
    const isOver = (): boolean => {
      const [{ length: requests }, now] = [faults.requests.seen, performance.now()];
      if (requests > last.requests) last = { requests, at: now };
      return this.#calmFor() >= length + (now - last.at >= pause.length ? 0 : pause.within);
    };
    let failure: WorkloadFailure | undefined;
    for (let lateRestarts = 0; ; ) {
      const status = await this.#runOnce(env, isOver, stopGracePeriod);
      if (status === undefined) break;
      failure ??= this.#failureOf(status);
      // Without a fault to explain it, it would only fail again.
      if (this.#program.restart !== true || !faults.hasInjected) return failure;
      this.#output += `\n[${formatTime(swarm.world.now)}: ${exitText(status)}, and is restarted]\n`;
      if (failure !== undefined) this.#outputAtFailure ??= this.#output;
      const due = swarm.world.now + restartDelay;
      if (!this.#isUnderFault()) lateRestarts += 1;
      await this.#waitUntil(() => swarm.world.now >= due);
      if (lateRestarts <= maxLateRestarts) this.#calmSince = performance.now();
      if (this.#mustStop || isOver()) break;
    }
    return failure && { ...failure, isComplete: true };
  }

  /**
   * @param grace how long it has between SIGTERM and SIGKILL once it is overdue, in real milliseconds
   * @returns undefined if it has not ended by itself
   */
  async #runOnce(
    env: NodeJS.ProcessEnv,
    isOverdue: () => boolean,
    grace = 0,
  ): Promise<ExitStatus | undefined> {
    const child = new HostProcess(this.#program.command, env, (text) => {
      this.#output = (this.#output + text).slice(-64 * 1024);
    });
    const hasEnded = await this.#waitUntil(isOverdue, child.exited);
    if (hasEnded) for (const condition of this.#conditions) condition.onExit();
    else {
      const deadline = performance.now() + grace;
      if (grace > 0) child.terminate();
      await this.#waitUntil(() => performance.now() >= deadline, child.exited);
      child.kill();
    }
    const status = await child.ended;
    return hasEnded ? status : undefined;
  }

  /** @returns whether `ended` has come first */
  async #waitUntil(condition: () => boolean, ended?: Promise<unknown>): Promise<boolean> {
    let hasEnded = false;
    const wake = ended?.then(() => {
      hasEnded = true;
    });
    do await Promise.race([...(wake === undefined ? [] : [wake]), setTimeout(tick)]);
    while (!hasEnded && !this.#mustStop && !condition());
    return hasEnded;
  }

  get #mustStop(): boolean {
    return this.#isStopped || this.#signal?.aborted === true;
  }

  /** The real milliseconds since the start, or since the last fault was over. */
  #calmFor(): number {
    if (this.#isUnderFault()) this.#calmSince = performance.now();
    return performance.now() - this.#calmSince;
  }

  /** Also true if a fault has come and gone since the last call. */
  #isUnderFault(): boolean {
    const { faults, swarm } = this.#session;
    const { now } = swarm.world;
    const isBusy = faults.isBusy || faults.steps.length > this.#injector.steps;
    if (isBusy) this.#injector = { steps: faults.steps.length, busyAt: now };
    return isBusy || (swarm.leader() === undefined && now - this.#injector.busyAt < maxElectionTime);
  }

  /** @returns undefined if the user allows that end */
  #failureOf(status: ExitStatus): WorkloadFailure | undefined {
    const { allowExit = [], duration } = this.#program;
    const { faults, swarm } = this.#session;
    const isAllowed = typeof status === 'number' && (allowExit === 'any' || allowExit.includes(status));
    if (isAllowed && faults.hasInjected) {
      this.#remarks.add(`${exitText(status)}, which is allowed`);
      return undefined;
    }
    const message = exitText(status) + (duration === undefined ? '' : ' although it should keep running');
    return { exitCode: Number(status) || 1, location: this.name, message, at: swarm.world.now };
  }
}

function exitText(status: ExitStatus): string {
  return typeof status === 'number' ? `it exits with ${status}` : `it is killed by ${status}`;
}

/** An environment without the variables that could send a Docker client to another engine, or through a proxy. */
function withoutDocker(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const isDockers = /^(?:DOCKER_|BUILDX_|BUILDKIT_|CONTAINER_(?:HOST|CONNECTION)$)/i;
  const direct = [env.NO_PROXY ?? env.no_proxy, '127.0.0.1'].filter(Boolean).join();
  const kept = Object.entries(env).filter(([name]) => !isDockers.test(name));
  return { ...Object.fromEntries(kept), NO_PROXY: direct, no_proxy: direct };
}
