// Runs a real program as the workload of a test. The program talks to the simulated swarm through the Engine API. Its
// exit status, and the user's checks of the swarm afterwards, decide whether the run passes.

import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { formatTime } from '../../lab/base/time.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { type ClientOptions, type HostProgram, realTime } from '../../tools/run/client.ts';
import type { Workload, WorkloadFailure } from '../../tools/run/workload.ts';
import { type ClientRun, servedWorkload } from '../serve/client-workload.ts';
import type { SwarmServer } from '../serve/swarm-server.ts';
import { type Engines, ProgramEnvironment } from './environment.ts';
import { type ExitStatus, HostProcess } from './host-process.ts';
import { type Namespaces, openNamespaces } from './namespaces.ts';
import { SuccessCondition } from './on-success.ts';
import { lastLines } from './output.ts';
import { untilRepaired } from './repair.ts';
import { noRequest, UntestableClient } from './untestable.ts';
import { firstFailing } from './verify.ts';

const defaultTimeout = '2m';
/** The defaults of a service's restart policy, in virtual time, and of its stop grace period, in real milliseconds. */
const restartDelay = 5 * second;
const stopGracePeriod = 10_000;
/**
 * Each restart lets the program run for its whole duration again. After exits while no fault is in force, that happens
 * only this many times, because the program may never stay up.
 */
const maxLateRestarts = 3;
/** A fault is over only when the swarm has a leader again, or this much virtual time has passed without one. */
const maxElectionTime = 3 * minute;
/** Real milliseconds: how often the limits are checked. */
const tick = 10;
/**
 * A program with a duration is stopped once it has sent no request for `length` real milliseconds, and at the latest
 * `within` milliseconds after that duration.
 */
const pause = { length: 250, within: 2_000 };

/** How one start of a program has ended: by itself, or by the fault that kills it. */
type End = ExitStatus | 'killed';

/** @param signal kills the program and ends the run. The outcome of that run is meaningless */
export function programWorkload(
  setup: Workload,
  program: HostProgram,
  { speed = 1, timeout = defaultTimeout }: ClientOptions,
  signal?: AbortSignal,
): Workload {
  return {
    ...servedWorkload(setup, { speed }, (session) => new ProgramRun(program, timeout, session, signal)),
    isRestartable: program.rerun === true || program.restart === true,
  };
}

class ProgramRun implements ClientRun {
  readonly name = 'the program';
  readonly #program: HostProgram;
  readonly #timeout: string;
  readonly #session: Session;
  readonly #signal: AbortSignal | undefined;
  readonly #conditions: readonly SuccessCondition[];
  readonly #remarks = new Set<string>();
  #output = '';
  /** The output up to the first failure. A restarted program prints more, which would push that output away. */
  #outputAtFailure: string | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #namespaces: Namespaces | undefined;
  #isStopped = false;
  #isRerun = false;
  #hasSucceeded = false;
  /** When the fault injector was last busy: its number of steps (faults and repairs), and the virtual time. */
  #injector = { steps: 0, busyAt: Number.NEGATIVE_INFINITY };
  /** The real time from which the timeout or duration counts: the program's start, or the end of the last fault. */
  #calmSince = performance.now();

  constructor(program: HostProgram, timeout: string, session: Session, signal: AbortSignal | undefined) {
    this.#program = program;
    this.#timeout = timeout;
    this.#session = session;
    this.#signal = signal;
    this.#conditions = (program.onSuccess ?? []).map((text) => new SuccessCondition(text, session));
  }

  async open(server: SwarmServer): Promise<void> {
    const { confine, machine } = this.#program;
    if (confine === true) this.#namespaces = await openNamespaces(server, machine);
  }

  run(server: SwarmServer): Promise<WorkloadFailure | undefined> {
    const running = this.#run(server).finally(() => this.#namespaces?.close());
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
        return this.#failure(`it reports success, but ${text} is false: ${found}`, condition.text);
      this.#remarks.add(`${text} was true until a fault came after the program's work, which is accepted`);
    }
    return undefined;
  }

  async verify(): Promise<WorkloadFailure | undefined> {
    const { verify = [], duration } = this.#program;
    if (duration === undefined && !this.#hasSucceeded) {
      if (verify.length > 0)
        this.#remarks.add('what it left behind after a failure is not verified, which needs a rerun');
      return undefined;
    }
    const found = await firstFailing(verify, this.#session);
    if (found === undefined) return undefined;
    const claim = duration === undefined ? 'it reports success' : 'it has run for its duration';
    return this.#failure(`${claim}, but ${JSON.stringify(found.line)} ${found.problem}`, found.line);
  }

  output(): readonly string[] {
    return lastLines(
      (this.#session.properties.hasFailed ? undefined : this.#outputAtFailure) ?? this.#output,
    );
  }

  remarks(): readonly string[] {
    return [...this.#remarks];
  }

  async #run(server: SwarmServer): Promise<WorkloadFailure | undefined> {
    const { machine, duration } = this.#program;
    const { swarm, faults } = this.#session;
    const { host } = server.swarm;
    const managers = layoutOf(swarm).machines.filter(({ role }) => role === 'manager');
    const engines = {
      all: [...Object.values(await server.hosts()), ...(this.#namespaces?.hosts ?? [])],
      own: host(machine),
      managers: managers.map(({ name }) => host(name)),
    };
    this.#calmSince = performance.now();
    const failure = await (duration === undefined
      ? this.#runToEnd(engines, server)
      : this.#keepRunning(engines, duration));
    if (failure === undefined && !this.#mustStop && faults.requests.seen.length === 0) throw noRequest();
    return failure;
  }

  async #runToEnd(engines: Engines, server: SwarmServer): Promise<WorkloadFailure | undefined> {
    const { swarm, faults } = this.#session;
    const limit = realTime('timeout', this.#timeout);
    // A schedule may have another fault for the second run.
    for (let repairedSteps = 0; ; repairedSteps = faults.steps.length) {
      const end = await this.#runOnce(engines, () => this.#calmFor() >= limit);
      if (end === undefined) break;
      this.#hasSucceeded = end === 0;
      if (end === 0) return undefined;
      const failure = this.#failureOf(end, faults.hasInjected && faults.steps.length > repairedSteps);
      if (failure !== undefined || this.#program.rerun !== true || faults.requests.seen.length === 0)
        return failure;
      this.#output += `\n[${formatTime(swarm.world.now)}: ${endText(end)}, and is run again after the repair]\n`;
      await server.skip(untilRepaired(this.#session));
      if (this.#mustStop) return undefined;
      for (const condition of this.#conditions) condition.onRerun();
      this.#isRerun = true;
      this.#calmSince = performance.now();
    }
    const since = faults.hasInjected ? 'the last fault' : 'its start';
    const message = `it is still running ${this.#timeout} after ${since}. Raise the timeout, or give a duration if it is meant to keep running`;
    return { ...this.#failure(message), wasStopped: true, hasTimedOut: true };
  }

  async #keepRunning(engines: Engines, duration: string): Promise<WorkloadFailure | undefined> {
    const { swarm, faults } = this.#session;
    const length = realTime('duration', duration);
    let last = { requests: 0, at: 0 };
    // Wait for a pause in the requests. A correct program that is stopped between two writes leaves its work half done.
    const isOver = (): boolean => {
      const [{ length: requests }, now] = [faults.requests.seen, performance.now()];
      if (requests > last.requests) last = { requests, at: now };
      return this.#calmFor() >= length + (now - last.at >= pause.length ? 0 : pause.within);
    };
    let failure: WorkloadFailure | undefined;
    for (let lateRestarts = 0; ; ) {
      const end = await this.#runOnce(engines, isOver, stopGracePeriod);
      if (end === undefined) break;
      failure ??= this.#failureOf(end, faults.hasInjected);
      // Restart the program only after a fault. Without one, it would just fail again.
      if (this.#program.restart !== true || !faults.hasInjected) return failure;
      this.#output += `\n[${formatTime(swarm.world.now)}: ${endText(end)}, and is restarted]\n`;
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
   * Starts the program, and waits until it ends or is overdue.
   * @param grace the time between SIGTERM and SIGKILL for an overdue program, in real milliseconds
   * @returns undefined if the program was overdue, or the run was stopped
   * @throws UntestableClient if the program calls docker with an engine outside the simulator
   */
  async #runOnce(engines: Engines, isOverdue: () => boolean, grace = 0): Promise<End | undefined> {
    const { requests } = this.#session.faults;
    const environment = new ProgramEnvironment(engines);
    const isRefused = (): boolean => environment.otherEngine !== undefined;
    try {
      const command = [...(this.#namespaces?.prefix ?? []), ...this.#program.command];
      const child = new HostProcess(command, environment, (text) => {
        this.#output = (this.#output + text).slice(-64 * 1024);
      });
      let wasKilled = false;
      requests.killProgram = () => {
        wasKilled = true;
        child.kill();
      };
      const hasEnded = await this.#waitUntil(() => isRefused() || isOverdue(), child.exited);
      if (hasEnded) for (const condition of this.#conditions) condition.onExit();
      else {
        const deadline = performance.now() + grace;
        if (grace > 0 && !isRefused()) child.terminate();
        await this.#waitUntil(() => isRefused() || performance.now() >= deadline, child.exited);
        child.kill();
      }
      const status = await child.ended;
      if (isRefused())
        throw new UntestableClient(
          `stopped: the program calls docker with ${environment.otherEngine}, which is not the simulated swarm. The call was not sent. Make the program keep the DOCKER_HOST that it is given`,
        );
      if (wasKilled) return 'killed';
      return hasEnded ? status : undefined;
    } finally {
      requests.killProgram = undefined;
      environment.remove();
    }
  }

  /** Waits until `condition` is true, `ended` resolves or the run is stopped. @returns whether `ended` resolved */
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

  /** Whether a fault or the election after it is in progress, or a fault has come and gone since the last call. */
  #isUnderFault(): boolean {
    const { faults, swarm } = this.#session;
    const { now } = swarm.world;
    const isBusy = faults.isBusy || faults.steps.length > this.#injector.steps;
    if (isBusy) this.#injector = { steps: faults.steps.length, busyAt: now };
    return isBusy || (swarm.leader() === undefined && now - this.#injector.busyAt < maxElectionTime);
  }

  /** @returns undefined if the user allows that end */
  #failureOf(end: End, isAfterFault: boolean): WorkloadFailure | undefined {
    const { rerun = false, allowExit = rerun ? 'any' : [], duration } = this.#program;
    const isAllowed = typeof end === 'number' && (allowExit === 'any' || allowExit.includes(end));
    if (end === 'killed' || (isAllowed && isAfterFault)) {
      this.#remarks.add(`${endText(end)}, ${rerun ? 'and is run again' : 'which is allowed'}`);
      return undefined;
    }
    const message = endText(end) + (duration === undefined ? '' : ' although it should keep running');
    return { ...this.#failure(message), exitCode: Number(end) || 1, at: this.#session.swarm.world.now };
  }

  #failure(text: string, check = text): WorkloadFailure {
    const when = this.#isRerun ? 'run again after the repair, ' : '';
    return { exitCode: 1, location: this.name, message: when + text, check: when + check };
  }
}

function endText(end: End): string {
  if (end === 'killed') return 'it is killed at a request';
  return typeof end === 'number' ? `it exits with ${end}` : `it is killed by ${end}`;
}
