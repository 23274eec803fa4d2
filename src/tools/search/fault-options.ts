// The options of random faults, the same for `swarmlab campaign` and `swarmlab/testing`.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Check, list, options, text } from '../../lab/base/validate.ts';
import { parseFaultKind, parseTime } from '../../lab/session/faults/schedule.ts';
import type { FaultName } from '../../simulation/faults/kinds.ts';

export interface FaultOptions {
  /**
   * Fault kinds to inject. Default: `crash`, `restart`, `isolate`, `pause`, `clock`, `drain`, `partition`,
   * `one-way`, `reboot` and `daemon-restart`.
   */
  readonly kinds?: readonly FaultName[];
  /**
   * How long each fault lasts, such as `1s..20s` or `5m`. Default: from a blip to longer than the largest
   * limit among the properties.
   */
  readonly duration?: string;
  /**
   * The most machines that have a fault at the same time. They may be a majority of the managers. Default: a
   * minority of the machines, from 1 to 5, and a minority of the managers. One or two managers have no
   * minority: by default they are hit only if there is no worker.
   */
  readonly concurrent?: number;
  /** The most rounds of faults. After each, its faults are repaired and the swarm recovers. Default: 3. */
  readonly rounds?: number;
  /**
   * The machines that faults may hit: names, `managers`, `workers`, `leader`, or labels as `KEY=VALUE`.
   * Default: all.
   */
  readonly targets?: readonly string[];
  /** Machines that no fault may hit, named as in `targets`. A script's commands run on the first manager. */
  readonly spare?: readonly string[];
  /**
   * A label such as `zone`. Each fault hits all machines that have one of its values, and `concurrent` counts
   * values instead of machines (default: 1).
   */
  readonly by?: string;
}

export const defaultRounds = 3;

export function areDefaults(given: FaultOptions): boolean {
  return Object.values(given).every((value) => value === undefined);
}

/** Microseconds. */
export interface DurationRange {
  readonly min: number;
  readonly max: number;
}

/** @throws ScenarioFailure unless the text is a duration, or two with `..` between them */
export function parseDurationRange(what: string, text: string): DurationRange {
  const [from = '', to = from, ...more] = text.split('..');
  if (more.length > 0 || from === '' || to === '')
    throw new ScenarioFailure(`${what} must be like 1s..20s or 5m, not ${JSON.stringify(text)}`);
  const [min, max] = [parseTime(what, from), parseTime(what, to)];
  if (min > max) throw new ScenarioFailure(`${what}: give the shorter duration first, as in ${to}..${from}`);
  return { min, max };
}

/** The most machines of one role in a swarm, and the most rounds. */
const maxCount = 10_000;

export function wholeNumber(min: number, remedy = ''): Check {
  return (what, value) => {
    if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= maxCount) return;
    const shown = typeof value === 'number' ? String(value) : JSON.stringify(value);
    throw new ScenarioFailure(
      `${what} must be a whole number from ${min} to ${maxCount}, not ${shown}${value === 0 ? remedy : ''}`,
    );
  };
}

export function choices(check: Check): Check {
  return (what, value) => {
    list(check)(what, value);
    if (Array.isArray(value) && value.length === 0)
      throw new ScenarioFailure(`${what} is empty: list at least one value, or leave the option out`);
  };
}

const faultCount = wholeNumber(1, ': for a plan without faults, use planOf()');

/** `Infinity` means all machines. */
const machineCount: Check = (what, value) => {
  if (value !== Number.POSITIVE_INFINITY) faultCount(what, value);
};

export const checkFaultOptions: Check = options<FaultOptions>({
  kinds: choices(parseFaultKind),
  duration: (what, value) => {
    text(what, value);
    parseDurationRange(what, String(value));
  },
  concurrent: machineCount,
  rounds: faultCount,
  targets: choices(text),
  spare: choices(text),
  by: text,
});

/**
 * For `TestOptions.excuses`: excuses commands that fail with the workload's own machine, unless the user
 * names that machine as a target, and so wants the commands to survive its loss.
 */
export function excusesOwnMachine({ targets = [] }: FaultOptions): (machine: string) => boolean {
  return (machine) => !targets.includes(machine);
}
