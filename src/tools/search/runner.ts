// Executes the cases of a fault search (case.ts). Cases often begin with the same steps, so the runner caches
// a fork, a copy of the run (fork.ts), before each step. A case starts from the latest fork that matches. For
// example, after the case `lead manager2`, `crash worker1`, the case `lead manager2`, `crash worker2` skips
// both the workload and the change of leader.

import { type FaultSource, fromSchedule, withRaces } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkDefinition,
  type TestDefinition,
} from '../run/check-test.ts';
import type { Workload } from '../run/workload.ts';
import { arrangementOf, openTargets } from './arrangement.ts';
import type { Case, Step } from './case.ts';
import { lossSteps } from './cases/losses.ts';
import { meetObligation } from './cases/obligations.ts';
import { worstLoss } from './cases/worst-loss.ts';
import { withWaitForRepair } from './evidence.ts';
import type { FaultOptions } from './fault-options.ts';
import { type Deployed, Forks, forkOf, fromFork } from './fork.ts';
import { tryHarmfulSides } from './harmful-sides.ts';
import { listSimplifications } from './random/source.ts';
import { playStep, settle } from './steps.ts';

export class CaseRunner {
  readonly #subject: TestDefinition;
  readonly #faultOptions: FaultOptions | undefined;
  readonly #forks = new Forks();
  readonly #deployed: Deployed | undefined;

  /** @param options absent if the user names every set of machines, as in a tolerance search */
  constructor(subject: TestDefinition, options?: FaultOptions, deployed?: Deployed) {
    this.#deployed = deployed;
    this.#subject = subject;
    this.#faultOptions = options;
  }

  /** Caches the fork of a quiet run without faults as the starting point for the cases of a seed. */
  keep(seed: string, fork: Workload): void {
    this.#forks.set(forkKey(seed, []), fork);
  }

  /** Runs a case, and repeats it with the harmful side of each race that it meets. */
  async run(chosen: Case, options: CheckOptions = {}): Promise<CheckedRun> {
    return await tryHarmfulSides(
      this.#subject,
      await this.runOnce(chosen, options),
      optionsOf(chosen, options),
    );
  }

  async runOnce(chosen: Case, callerOptions: CheckOptions = {}): Promise<CheckedRun> {
    const { seed, schedule, usualLength, steps = [], ignored = [] } = chosen;
    const options = optionsOf(chosen, callerOptions);
    if (schedule === undefined) return await this.#runSteps(seed, steps, ignored, options);
    // A fault may miss: at some moments the workload itself has the machine off, which is as good as a loss.
    const faults = fromSchedule(parseSchedule('the faults of a run', schedule), { mayMiss: true });
    const checked = await checkDefinition(this.#subject, { seed, faults }, options);
    return usualLength === undefined ? checked : withWaitForRepair(checked, usualLength);
  }

  #runSteps(
    seed: string,
    steps: readonly Step[],
    ignored: readonly string[],
    options: CheckOptions,
  ): Promise<CheckedRun> {
    const initialRaces = steps
      .flatMap((step) => (typeof step === 'string' ? (parseSchedule('a step', step).races ?? []) : []))
      .filter(({ start }) => start === undefined);
    // Those races change the workload too, so such a run shares no fork with others.
    const [forks, deployed] = initialRaces.length === 0 ? [this.#forks, this.#deployed] : [new Forks()];
    // A fork made while properties were ignored lacks their monitors, so it serves only the cases that ignore
    // the same properties. A fork with all monitors serves every case.
    const keyOf = (step: number, lacking = ignored): string => forkKey(seed, steps.slice(0, step), lacking);
    const cached = steps.map((_, i) => forks.get(keyOf(i)) ?? forks.get(keyOf(i, [])));
    const resumeAt = cached.findLastIndex((fork) => fork !== undefined);
    const workload = cached[resumeAt] ?? deployed?.get(seed);
    const play = (session: Session, step: Step): Fiber<void> => this.#play(session, step);
    const faults: FaultSource = function* (_, session) {
      for (const [i, step] of steps.entries()) {
        if (i < resumeAt) continue;
        if (i > resumeAt) {
          yield* settle(session);
          const fork = forkOf(session);
          if (fork !== undefined) forks.set(keyOf(i), fork);
        }
        yield* play(session, step);
      }
    };
    return checkDefinition(
      fromFork(this.#subject, workload),
      { seed, faults: withRaces(initialRaces, faults) },
      options,
    );
  }

  *#play(session: Session, step: Step): Fiber<void> {
    const options = this.#faultOptions;
    if (options !== undefined) {
      // Called for its side effect: it records the obligations to lose several machines together, which exist
      // only if the options let those machines fail together.
      openTargets(session, options);
      listSimplifications(session, options);
    }
    if (typeof step === 'string') return yield* playStep(session, step);
    if ('obligation' in step) return yield* meetObligation(session, step.obligation, options ?? {});
    const arrangement = arrangementOf(session, options ?? {});
    const loss = worstLoss(arrangement, step.size);
    for (const [i, part] of (loss ? lossSteps(arrangement, loss, step.worst) : []).entries()) {
      if (i > 0) yield* settle(session);
      yield* playStep(session, part);
    }
  }
}

function optionsOf({ ignored = [] }: Case, options: CheckOptions): CheckOptions {
  const onSession = (session: Session): void => {
    if (ignored.length > 0) session.properties.isMonitored = (text) => !ignored.includes(text);
    options.onSession?.(session);
  };
  return { ...options, onSession };
}

function forkKey(seed: string, steps: readonly Step[], ignored: readonly string[] = []): string {
  return JSON.stringify([seed, steps, ignored]);
}
