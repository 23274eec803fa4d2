// Derives a run from an existing one: the same up to a moment, or with a variation.

import { resized } from '../../../lab/setup/cluster.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import type { Variation } from '../protocol.ts';
import { type Base, type DiscardedWorld, Run, type TypedLine } from './run.ts';

/** Replays a run up to a moment. */
export async function sameUntil(run: Run, at: number): Promise<Run> {
  const same = unplayedCopy(run, at);
  await same.repeat(run.lines, at);
  return same;
}

/**
 * Replays a world without the line that has discarded it, and without the lines typed ahead at that terminal.
 * That line is nearly always the last one, so the search starts there.
 */
export async function restoreDiscarded({ base, lines, carriedCount, end }: DiscardedWorld): Promise<Run> {
  for (let suspect = lines.length - 1; ; suspect--) {
    assert(suspect >= 0, 'a typed line has discarded the world');
    const run = new Run(base);
    await run.repeat(
      lines.filter(({ machine }, i) => i < suspect || machine !== lines[suspect]?.machine),
      end,
    );
    // The lines that were carried over start the same world again, which discards nothing.
    if ((run.discarded?.lines.length ?? 0) <= carriedCount) return run;
  }
}

/** Creates an unplayed copy of a run. A served run is copied at `at`, as its clients' commands cannot be retyped. */
function unplayedCopy(run: Run, at: number): Run {
  const { served, session, swarm, past } = run;
  const base: Base =
    served === undefined
      ? run.base
      : { kind: 'session', text: session.saveAt(at < run.now ? swarm.at(past.at(swarm.world, at)) : swarm) };
  const same = new Run(base);
  same.session.secrets.explanations = run.session.secrets.explanations;
  if (run.served !== undefined) same.timeline.recall(run.timeline.marks, at);
  return same;
}

/** A run with a variation that has not been replayed yet. */
export interface PreparedRun {
  readonly run: Run;
  /** The lines to type. */
  readonly lines: readonly TypedLine[];
  /** The time at which it starts to differ. */
  readonly at: number;
  /** The line that only this run has. */
  readonly line?: string;
}

/** Prepares a variation of a run, to be replayed up to `now`. @throws ScenarioFailure if the run's start is unknown */
export function prepareVariation(run: Run, now: number, variation: Variation): PreparedRun {
  if (variation.kind === 'line') {
    const { machine, text } = variation;
    const lines = run.lines.filter(({ at }) => at <= now);
    const own = { at: now, machine, text, clicked: true };
    return { run: unplayedCopy(run, now), lines: [...lines, own], at: now, line: text };
  }
  if (variation.kind === 'managers') {
    return { run: new Run(withManagers(run.base, variation.managers)), lines: [...run.lines], at: 0 };
  }
  const { at, machine, line, text } = variation;
  const isIt = (typed: TypedLine): boolean =>
    typed.at === at && typed.machine === machine && typed.text === line;
  const lines = run.lines.flatMap((typed): readonly TypedLine[] => {
    if (!isIt(typed)) return [typed];
    return text === undefined ? [] : [{ ...typed, text }];
  });
  return { run: new Run(run.base), lines, at };
}

function withManagers(base: Base, managers: number): Base {
  if (base.kind === 'session') return base;
  const { beginning } = base;
  const { cluster } = beginning;
  return {
    kind: 'cluster',
    beginning: { ...beginning, cluster: resized(cluster, managers, cluster.workers ?? 0) },
  };
}

/** Whether a variation is possible. Neither the past of a server's run nor the managers of a saved world can change. */
export function canVary({ served, base }: Run, { kind }: Variation): boolean {
  if (kind === 'line') return true;
  return served === undefined && (kind !== 'managers' || base.kind !== 'session');
}
