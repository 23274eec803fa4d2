// Decides which part of a scenario the page plays when the user moves to another chapter.

import { chapterAt, type Narration } from '../../../lab/session/plan/narration.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { ToWorker } from '../protocol.ts';

/** A longer chapter is played faster than real time. */
const maxPlayTime = 5 * second;

export type ChapterRequest = Extract<ToWorker, { readonly kind: 'chapter' }>;

/** The virtual times between which to play, and the speed. Undefined if there is no such chapter. */
export function playbackOf(
  narration: Narration,
  now: number,
  { to, skipsWaits }: ChapterRequest,
): { readonly from: number; readonly to: number; readonly speed: number } | undefined {
  const index = typeof to === 'number' ? to : chapterAt(narration, now) + (to === 'next' ? 1 : -1);
  const chapter = narration.chapters[Math.max(0, index)];
  if (chapter === undefined) return undefined;
  if (index < 0) return { from: chapter.from, to: chapter.from, speed: 0 };
  const from = skipsWaits || to === 'back' ? chapter.to : chapter.from + 1;
  return { from, to: chapter.to, speed: Math.ceil((chapter.to - from) / maxPlayTime) };
}
