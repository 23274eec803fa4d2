// Another run that has begun like one that is there: up to a moment, or with something different in it.

import { ScenarioFailure } from '../../base/failure.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { resized } from '../../lab/cluster.ts';
import type { Otherwise } from '../protocol.ts';
import { type Base, Run, type TypedLine } from './run.ts';

/** A run that was the same up to a moment. @param swarm as it was then, of a run that is only followed: what others did there cannot be typed again */
export async function sameUntil(run: Run, at: number, swarm: Swarm): Promise<Run> {
  const same = beginSame(run, at, swarm);
  await same.repeat(run.lines, at);
  return same;
}

function beginSame(run: Run, at: number, swarm: Swarm): Run {
  const base: Base =
    run.heard === undefined ? run.base : { kind: 'session', text: run.session.saveAt(swarm) };
  const same = new Run(base);
  if (run.heard !== undefined) same.chronicle.recall(run.chronicle.marks, at);
  return same;
}

/** A run to be played, with something different in it. */
export interface OtherRun {
  readonly run: Run;
  /** What is typed in it. */
  readonly lines: readonly TypedLine[];
  /** When it parts from the first. */
  readonly at: number;
  /** Its own line. */
  readonly line?: string;
}

/** Begins a run that is to be played up to `now` with something different in it. @throws ScenarioFailure when nobody knows how it began */
export function beginOtherwise(run: Run, now: number, swarm: Swarm, otherwise: Otherwise): OtherRun {
  if (otherwise.kind === 'line') {
    const { machine, text } = otherwise;
    const lines = run.lines.filter(({ at }) => at <= now);
    const own = { at: now, machine, text, clicked: true };
    return { run: beginSame(run, now, swarm), lines: [...lines, own], at: now, line: text };
  }
  if (run.heard !== undefined || (otherwise.kind === 'managers' && run.base.kind === 'session')) {
    throw new ScenarioFailure('this swarm did not begin in this page, so its past can only be looked at');
  }
  if (otherwise.kind === 'managers') {
    return { run: new Run(withManagers(run.base, otherwise.managers)), lines: [...run.lines], at: 0 };
  }
  const { at, machine, line, text } = otherwise;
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
