// Evaluates the goal of a lesson step: a list of shell commands (conditions) that must all succeed. They run
// in a `Sandbox`, a copy of the learner's world, in which time can also pass to see what will happen.
//
// In an exercise, the learner repairs a broken swarm. The goal must then hold for `repairDuration`, and a
// `Safeguard` must find no damage, such as lost data. A lesson can give any step these rules ("guarded").

import { minute, second } from '../../simulation/model/duration.ts';
import type { Section, SourceLine } from './lesson.ts';
import type { Observation } from './observation.ts';
import { type Damage, isPermanent, type Safeguard } from './safeguard.ts';
import type { Sandbox, Trace } from './sandbox.ts';

export interface FailedCondition {
  /** The condition, as a line of the lesson file. */
  readonly expected: SourceLine;
  /** The condition's error message, or the output that it tests. May be empty, or have several lines. */
  readonly found: string;
  /** For a `lab expect`: the content of `found` as a sentence for the learner, in each language. */
  readonly observation?: Observation | undefined;
  /** The output that the condition tests is left out, because it is JSON or would fill the screen. */
  readonly isUnreadable?: true;
  /** The number that the condition has counted. Set only if the learner sees a sentence in place of the condition. */
  readonly count?: number;
  /** The condition is a mistake in the lesson. */
  readonly isInvalid: boolean;
  /** The goal holds now, and this is how it fails soon after. */
  readonly isLater?: true;
  /** The goal holds now, and this is how it fails after the tasks have been killed. */
  readonly isAfterRestart?: true;
  /** What a repair has destroyed. The conditions may all hold. */
  readonly damage?: Damage;
  /** The condition is a line of an `sh always` block, and has been false. */
  readonly isBroken?: true;
  /** Absent if no condition has just failed, as after damage. */
  readonly trace?: Trace;
}

/** Whether the goal can no longer become true. */
export function isFinal({ damage, isBroken }: FailedCondition): boolean {
  return isBroken === true || (damage !== undefined && isPermanent(damage));
}

/** The virtual time for which a command may run, and for which a player waits for the goal. */
export const stepTimeout = 10 * minute;
/** How long a player waits for a goal that the learner's commands will not reach. */
export const hopelessWait = 30 * second;
/** How often a player looks at the swarm while it waits. */
export const pollInterval = second;
/** How far `isReachedByWaiting` looks ahead. */
export const lookAhead = 2 * minute;
/** How long a repair must hold. A task that keeps crashing also runs for a moment. */
const repairDuration = 30 * second;
/** The time between two evaluations in the future. */
const sampleInterval = 3 * second;
/** The time between two evaluations after the tasks were killed, which need time to restart. */
const restartInterval = 10 * second;

/** The most lines of output that a learner is shown. */
const maxFoundLines = 15;

function isReadable(output: string): boolean {
  return !/^\s*(?:\{|\[\s*\{)/.test(output) && output.split('\n').length <= maxFoundLines;
}

export class Goal {
  readonly #mustSurviveRestart: boolean;
  readonly #conditions: readonly SourceLine[];
  readonly #mistakes: readonly SourceLine[];
  readonly #sandbox: Sandbox;
  readonly #safeguard: Safeguard | undefined;

  /** @param safeguard set for the repair of an exercise and for a guarded step, whose goal must also last */
  constructor(section: Section, sandbox: Sandbox, safeguard: Safeguard | undefined) {
    this.#conditions = section.until;
    this.#mustSurviveRestart = section.mustSurviveRestart;
    this.#mistakes = section.mistakes;
    this.#sandbox = sandbox;
    this.#safeguard = safeguard;
  }

  /** The first condition that fails; undefined if the goal is reached. The sandbox stays at the moment of the failure. */
  failure(): FailedCondition | undefined {
    const [first] = this.#conditions;
    if (first === undefined) return undefined;
    const damage = this.#safeguard?.damage();
    const damageFailure = damage && { expected: first, found: '', isInvalid: false, damage };
    // A repair often stops a service for a moment, so report a failed condition before a stopped service.
    if (damage !== undefined && damage.kind !== 'stopped') return damageFailure;
    const broken = this.#brokenCondition();
    if (broken !== undefined) return broken;
    this.#sandbox.refresh();
    return this.failureInCopy() ?? damageFailure ?? this.#failureLater() ?? this.#failureOfFinalChecks(first);
  }

  /**
   * Like `failure`, but fills an empty `found` with the input of a silent `grep -q` or `test`. If the learner sees a
   * sentence in place of the condition, it adds only the number that the condition has counted.
   */
  describedFailure(): FailedCondition | undefined {
    const failure = this.failure();
    if (failure === undefined || failure.found !== '' || failure.isLater || failure.isAfterRestart)
      return failure;
    const { text, comment } = failure.expected;
    if (comment !== undefined) {
      const [, counter] = /^test "\$\((.+\| (?:grep -c\w* [^|]+|wc -l))\)" \S+ \d+$/.exec(text) ?? [];
      const counted = counter && this.#sandbox.condition(counter).output.trim();
      return counted && !failure.damage ? { ...failure, count: Number(counted) } : failure;
    }
    // Extracts COMMAND from `test "$(COMMAND)" = 3`, or from `COMMAND | grep -q x` with an optional `!`.
    const [, source] = /"\$\((.+?)\)"/.exec(text) ?? /^!?(.+)\s\|\s/.exec(text) ?? [];
    if (source === undefined) return failure;
    const found = this.#sandbox.condition(source).output.trimEnd();
    return isReadable(found) ? { ...failure, found } : { ...failure, isUnreadable: true };
  }

  /**
   * The first likely mistake (`sh mistake`) whose condition holds now and after `lookAhead`, so that it is not
   * transient. If `isInvalid` is set, its condition could not be evaluated.
   */
  mistake(): (SourceLine & { readonly isInvalid: boolean }) | undefined {
    const sandbox = this.#sandbox;
    const evaluate = (mistake: SourceLine) => {
      const { succeeded, isInvalid } = sandbox.condition(mistake.text);
      return succeeded || isInvalid ? { ...mistake, isInvalid } : [];
    };
    const present = this.#mistakes.flatMap((mistake) => {
      sandbox.refresh();
      return evaluate(mistake);
    });
    if (present.length === 0) return undefined;
    sandbox.pass(lookAhead);
    return present.flatMap(evaluate)[0];
  }

  /** For each condition, whether it holds now. */
  checklist(): boolean[] {
    this.#sandbox.refresh();
    return this.#conditions.map(({ text }) => this.#sandbox.condition(text).succeeded);
  }

  /** Whether the goal can no longer become true: data or the swarm is lost, or a line of `sh always` has been false. */
  get isLost(): boolean {
    const damage = this.#safeguard?.damage();
    return (damage !== undefined && isPermanent(damage)) || this.#brokenCondition() !== undefined;
  }

  /** The first false line of `sh always`. A line that prints an error is skipped: a machine may just be off. */
  #brokenCondition(): FailedCondition | undefined {
    for (const expected of this.#conditions.filter(({ isAlways }) => isAlways)) {
      this.#sandbox.refresh();
      const { succeeded, error, isInvalid } = this.#sandbox.condition(expected.text);
      if (!succeeded && error === '') return { expected, found: '', isInvalid, isBroken: true };
    }
    return undefined;
  }

  /** The virtual time until the swarm's last change within `hopelessWait`, in whole polls. It is 0 for a swarm at rest. */
  timeToSettle(): number {
    const sandbox = this.#sandbox;
    let time = 0;
    sandbox.refresh();
    for (let waited = pollInterval; waited <= hopelessWait; waited += pollInterval) {
      const { changes } = sandbox.swarm;
      sandbox.pass(pollInterval);
      if (sandbox.swarm.changes !== changes) time = waited;
    }
    return time;
  }

  /** Whether the goal is reached within `limit` if the learner only waits. */
  isReachedByWaiting(limit = lookAhead): boolean {
    const sandbox = this.#sandbox;
    const damage = this.#safeguard?.damage();
    const [first] = this.#conditions;
    if (first === undefined || (damage !== undefined && damage.kind !== 'stopped')) return false;
    sandbox.refresh();
    for (const start = sandbox.now; sandbox.now <= start + limit; ) {
      if ((this.failureInCopy() ?? this.#failureLater()) === undefined)
        return this.#failureOfFinalChecks(first) === undefined;
      // Poll often at first, because a player ends a step if its goal holds at any poll within `hopelessWait`.
      const waited = sandbox.now - start;
      sandbox.pass(waited < hopelessWait ? pollInterval : waited < lookAhead ? sampleInterval : minute);
    }
    return false;
  }

  /** With a safeguard, advances the copy by up to `repairDuration`, and returns the first failure. */
  #failureLater(): FailedCondition | undefined {
    const sandbox = this.#sandbox;
    const end = sandbox.now + (this.#safeguard === undefined ? 0 : repairDuration);
    while (sandbox.now < end) {
      sandbox.pass(sampleInterval);
      const failure = this.failureInCopy();
      if (failure !== undefined) return { ...failure, isLater: true };
    }
    return undefined;
  }

  /** The final checks, once the conditions have held long enough: stopped services, and the restart test. */
  #failureOfFinalChecks(expected: SourceLine): FailedCondition | undefined {
    const damage = this.#safeguard?.stoppedIn(this.#sandbox.swarm);
    if (damage !== undefined) return { expected, found: '', isInvalid: false, damage };
    return this.#mustSurviveRestart ? this.#failureAfterRestart() : undefined;
  }

  #failureAfterRestart(): FailedCondition | undefined {
    const sandbox = this.#sandbox;
    sandbox.killTasks();
    for (const end = sandbox.now + lookAhead; ; ) {
      sandbox.pass(restartInterval);
      const failure = this.failureInCopy();
      if (failure === undefined) return undefined;
      if (sandbox.now >= end) return { ...failure, isAfterRestart: true };
    }
  }

  /** The first condition that fails in the sandbox's copy, as far as time has passed there. */
  failureInCopy(): FailedCondition | undefined {
    for (const expected of this.#conditions) {
      const { succeeded, error, isInvalid, observation, trace } = this.#sandbox.condition(expected.text);
      if (!succeeded) return { expected, found: error, isInvalid, observation, trace };
    }
    return undefined;
  }
}
