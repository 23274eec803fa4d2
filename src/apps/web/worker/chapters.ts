// Decides which part of a scenario the page plays when the user moves to another chapter.

import { chapterAt, type Narration } from '../../../lab/session/plan/narration.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import type { Playback, TimelineEvent, ToWorker } from '../protocol.ts';
import { slowMotion } from './pace.ts';

/** A longer chapter is played faster than real time. */
const maxPlayTime = 5 * second;

export type ChapterRequest = Extract<ToWorker, { readonly kind: 'chapter' }>;

/** Undefined if there is no such chapter. */
export function playbackOf(
  narration: Narration,
  now: number,
  { to, skipsWaits }: ChapterRequest,
): Playback | undefined {
  const index = typeof to === 'number' ? to : chapterAt(narration, now) + (to === 'next' ? 1 : -1);
  const chapter = narration.chapters[Math.max(0, index)];
  if (chapter === undefined) return undefined;
  if (index < 0) return { from: chapter.from, to: chapter.from, speed: 0 };
  const from = skipsWaits || to === 'back' ? chapter.to : chapter.from + 1;
  return { from, to: chapter.to, speed: Math.ceil((chapter.to - from) / maxPlayTime) };
}

/** The votes arrive within a millisecond. This start of an election is played slower still, to show its candidate. */
const candidacy = 0.2 * millisecond;
/** The longest part of an election that is played slowly, and the number of a chapter's elections that are. */
const maxElection = 5 * millisecond;
const maxElections = 3;

/** The slow motion for the elections between two virtual times. */
export function slowPeriodsOf(
  events: readonly TimelineEvent[],
  from: number,
  to: number,
): readonly Playback[] {
  return events
    .filter(({ what, at }) => what === 'asks' && at >= from && at < to)
    .slice(-maxElections)
    .flatMap(({ at }) => {
      const wonAt = events.find((event) => event.what === 'leads' && event.at > at)?.at ?? to;
      return [
        { from: at, to: at + candidacy, speed: slowMotion / 10 },
        { from: at + candidacy, to: Math.min(wonAt, at + maxElection), speed: slowMotion },
      ];
    });
}
