// Decides what the page highlights in the replay of a trial (one failure test of the stack check), and from when.

import { isRecord } from '../../../simulation/model/is-record.ts';
import type { OpeningMoment } from '../../../tools/run/plan.ts';
import type { Replay, Watched } from '../../../tools/stack-check/grid/replay.ts';
import { dataPlacesOf } from '../../../tools/stack-check/sample-data.ts';
import { violationsIn } from '../property-view.ts';
import type { DataLoss, TrialFocus } from '../trial-focus.ts';
import type { Run } from './run.ts';

/** For how long the swarm is shown before a trial starts, in microseconds. */
const leadIn = 5_000_000;

/** The time at which playback starts. It has no lead-in for data, which is written just before the trial. */
export function startOf({ from, about }: Replay): number {
  return from - (about === 'data' ? 1 : leadIn);
}

export function focusOf({ service, route, about, sources }: Watched, run: Run): TrialFocus {
  const loss = sources && lossIn(run, service, sources);
  return { service, route, about, until: run.now, lines: run.lines.length, ...(loss && { loss }) };
}

/** What a link to a branch tells the page to watch. Undefined once the user has typed a command on the branch. */
export function watchedOf(trial: TrialFocus | undefined, { lines }: Run): Watched | undefined {
  if (trial === undefined || lines.length > (trial.lines ?? 0)) return undefined;
  const { service, route = [], about = 'tasks', loss } = trial;
  return { service, route, about, sources: loss?.sources };
}

/** Validates what a link tells the page to watch. A malformed value gives undefined, so the link opens without it. */
export function readWatched(value: unknown): Watched | OpeningMoment | undefined {
  if (!isRecord(value)) return undefined;
  if (typeof value.at === 'number') return { at: value.at };
  const { service, route, about, sources } = value;
  const isAbout = about === 'data' || about === 'update' || about === 'tasks';
  if (typeof service !== 'string' || !isAbout || !isNames(route)) return undefined;
  return { service, route, about, sources: isNames(sources) ? sources : undefined };
}

function isNames(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

/** Dates a loss when clients see it: data may vanish with its container, but that shows only when the next serves. */
function lossIn({ swarm, timeline, now }: Run, service: string, written: readonly string[]): DataLoss {
  const { properties, downtimes = [] } = timeline.marks;
  const [{ at } = { at: now }] = violationsIn(properties);
  const outage = downtimes.find((each) => each.service === service && each.from <= at && at < each.to);
  const current = dataPlacesOf(swarm, service).map(({ source }) => source);
  return { sources: [...new Set([...written, ...current])], at: outage?.to ?? at };
}
