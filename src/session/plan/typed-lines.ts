// What somebody has typed in a world, as the lines of a plan that does the same.

import { unfinishedPrompt } from '../../base/screen.ts';
import { namesOf } from '../../lab/cluster.ts';
import type { Beginning } from '../../lab/world-setup.ts';
import { formatDuration, parseDuration } from '../../model/duration.ts';
import type { Plan, PlanLine } from './plan.ts';

/** A line that does nothing but begin another world, or take a plan out. */
const onlyBegins = /^\s*lab\s+(?:cluster|seed)\b[^;&|\n]*$/;
const onlyTells = /^\s*lab\s+plan\b[^;&|\n]*$/;

/** Ctrl-C and Ctrl-D, as lines. */
export const interruptLine = '^C';
export const endLine = '^D';

/** The machine at which lines are typed that name none. */
const firstMachine = 'manager1';

export class TypedLines {
  readonly #lines: PlanLine[];

  constructor(lines: readonly PlanLine[] = []) {
    this.#lines = [...lines];
  }

  /** Those that were typed up to a moment, microseconds. */
  until(moment: number): readonly PlanLine[] {
    return this.#lines.filter(({ at }) => parseDuration(at) <= moment);
  }

  /** @param at microseconds */
  add(at: number, machine: string, type: string): void {
    this.#lines.push({ at: formatDuration(at), ...(machine !== firstMachine && { on: machine }), type });
  }

  /** What somebody typed at a prompt. A command of several lines becomes one: it runs when its last line is typed. */
  answer(at: number, machine: string, prompt: string, type: string): void {
    if (prompt === unfinishedPrompt) {
      const begun = this.#takeLast(machine)?.type ?? '';
      if (type !== interruptLine) this.add(at, machine, `${begun}\n${type}`);
    } else if (prompt === '' || type !== interruptLine) this.add(at, machine, type);
  }

  #takeLast(machine: string): PlanLine | undefined {
    const last = this.#lines.findLastIndex(({ on = firstMachine }) => on === machine);
    return last < 0 ? undefined : this.#lines.splice(last, 1)[0];
  }

  /** What of it leads to the world that one of the lines has begun: that line itself, if it went on there. */
  inNewWorld(): TypedLines {
    const begun = this.#lines.findLast(({ type }) => /\blab\s+(?:cluster|seed)\b/.test(type));
    return new TypedLines(begun === undefined || onlyBegins.test(begun.type) ? [] : [{ ...begun, at: '0s' }]);
  }

  /** @param now to which the plan goes, microseconds */
  plan({ seed, cluster, fresh }: Beginning, now: number): Plan {
    // A line without `on` goes to the first machine, which need not be manager1 even if there is one.
    const isExplicit = namesOf(cluster).findIndex(({ name }) => name === firstMachine) > 0;
    return {
      swarmlab: 'plan',
      version: 1,
      seed,
      cluster,
      ...(fresh && { fresh }),
      // A command of a script is known when it has ended.
      lines: this.#lines
        .filter(({ type }) => !onlyTells.test(type))
        .map((line) => (isExplicit ? { at: line.at, on: line.on ?? firstMachine, type: line.type } : line))
        .sort((a, b) => parseDuration(a.at) - parseDuration(b.at)),
      until: formatDuration(now),
    };
  }
}
