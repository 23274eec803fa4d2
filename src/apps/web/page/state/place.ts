// Where the user is in a world, so that a reload returns there.

import { effect, untracked } from '@preact/signals';
import type { Change } from './before-reload.ts';
import { checkDialog } from './check.ts';
import { compareWith, other } from './comparison.ts';
import { lessonView } from './lesson.ts';
import { networkStage } from './network.ts';
import { begin } from './open-world.ts';
import { type Part, pace, part, terminal } from './preferences.ts';
import { presentation, presentedStep, presentFrom } from './presentation.ts';
import { raftStage } from './views.ts';
import { tell } from './worker-link.ts';
import { branches, end, now, shown, speed } from './world.ts';

export interface Place {
  readonly branch: number;
  readonly isInLesson: boolean;
  /** The branch that is shown beside `branch` for comparison. */
  readonly other: number | undefined;
  readonly now: number;
  readonly end: number;
  readonly isPaused: boolean;
  readonly pace: number;
  readonly terminal: string;
  readonly part: Part;
  readonly raftStage: number | undefined;
  readonly networkStage: boolean;
  readonly isCheckOpen: boolean;
  /** The step of the presentation, during one. */
  readonly step: number | undefined;
}

export function currentPlace(): Place {
  return {
    branch: shown.value,
    isInLesson: branches.value[shown.value]?.isLesson === true,
    other: other.value,
    now: now.value,
    end: end.value,
    isPaused: speed.value === 0,
    pace: pace.value,
    terminal: terminal.value,
    part: part.value,
    raftStage: raftStage.value,
    networkStage: networkStage.value,
    isCheckOpen: checkDialog.value === 'open',
    step: presentation.value && (presentedStep.value ?? 0),
  };
}

/** Shows a branch at `at`. It first runs the branch up to `end`, because the world may have been stored earlier. */
function showMoment(branch: number, at: number, end: number): void {
  tell({ kind: 'branch', branch });
  tell({ kind: 'catch-up', to: end });
  tell({ kind: 'seek', to: at });
}

/** Repeats the changes that the restored world lacks. Time must be paused. */
export function repeatChanges(changes: readonly Change[]): void {
  for (const [i, { message, branch, at }] of changes.entries()) {
    const previous = changes[i - 1];
    // Lines that were typed at once share one new branch.
    const hasMoved = previous?.branch !== branch || previous.at !== at;
    if (message.kind === 'begin') void begin(message);
    else {
      if (hasMoved) showMoment(branch, at, at);
      tell(message);
    }
  }
}

export function returnTo(place: Place): void {
  showMoment(place.branch, place.now, place.end);
  if (place.other !== undefined) compareWith(place.other);
  pace.value = place.pace;
  terminal.value = place.terminal;
  part.value = place.part;
  raftStage.value = place.raftStage;
  networkStage.value = place.networkStage;
  if (place.isCheckOpen && checkDialog.value === 'closed') checkDialog.value = 'open';
  if (place.step !== undefined) presentFrom(place.step);
  tell({ kind: 'speed', speed: place.isPaused ? 0 : place.pace });
}

/** Returns to `place` after the lesson has opened and shown its own branch, unless `place` is on that branch. */
export function returnBesideLesson(place: Place): void {
  if (place.isInLesson) return;
  const stop = effect(() => {
    if (lessonView.value === undefined) return;
    queueMicrotask(() => stop());
    untracked(() => returnTo(place));
  });
}
