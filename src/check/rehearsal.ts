// The baseline run of a campaign's setup, without injected faults. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../lab/failure.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { play } from '../lab/plan/run.ts';
import { Terminals } from '../lab/plan/terminals.ts';
import { Session } from '../lab/session.ts';

/** A line that has failed. */
export interface Failure {
  readonly line: string;
  /** The first line that it has printed. */
  readonly said: string;
}

/** What a shell prints after a command that has failed, and no program prints; nor is it in the line that asks for it. */
const mark = '\u0007failed\u0007';
const marking = 'trap \'printf "\\007failed\\007"\' ERR';

export interface Rehearsal {
  readonly failures: readonly Failure[];
  /** As it was in the end. */
  readonly session: Session;
}

/** Runs the lines of a plan, and collects those that fail. */
export async function rehearse(plan: Plan): Promise<Rehearsal> {
  const { seed, cluster, fresh = false } = plan;
  const session = new Session({ seed, cluster, fresh });
  const failures: Failure[] = [];
  /** At each machine: what was typed last, and what was printed since. */
  const screens = new Map<string, Failure>();
  const print = (machine: string, text: string, isTyped: boolean): void => {
    const { line, said } = screens.get(machine) ?? { line: '', said: '' };
    const [printed = '', ...ends] = (said + text).split(mark);
    if (ends.length > 0) failures.push({ line, said: printed.trim().split('\n')[0] ?? '' });
    // After the time and the prompt.
    const next = isTyped
      ? { line: text.replace(/^.*?[$>] /, '').trim(), said: '' }
      : { line, said: ends.at(-1) ?? printed };
    screens.set(machine, next);
  };
  const traps = Array.from(new Set(plan.lines.map(({ on }) => on)), (on) => ({
    at: '0s',
    ...(on !== undefined && { on }),
    type: marking,
  }));
  const terminals = new Terminals({ session, print });
  try {
    await play({ ...plan, lines: [...traps, ...plan.lines] }, session, terminals);
  } catch (error) {
    // The campaign finds it too, and tells more of it.
    if (!(error instanceof ScenarioFailure)) throw error;
  }
  return { failures, session };
}
