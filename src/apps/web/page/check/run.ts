// The stack check of the page: its files, its worker, and what that has found so far.

import { signal } from '@preact/signals';
import type { Language } from '../../../../lab/base/language.ts';
import type { Change } from '../../../../lab/fixes/change.ts';
import type { UnsetVariable } from '../../../../tools/project/load/variables.ts';
import type { Grid } from '../../../../tools/stack-check/grid/grid.ts';
import type { Replay } from '../../../../tools/stack-check/grid/replay.ts';
import {
  type CheckOrder,
  type CheckProgress,
  type CheckReport,
  type CheckRequest,
  checkerName,
  type FileFix,
} from '../../check-protocol.ts';
import type { UserFile } from '../../protocol.ts';
import { startWorker } from '../start-worker.ts';
import { checkDialog } from '../state/check.ts';
import { forget } from '../state/explanation.ts';
import { language, part, prefersReducedMotion, tab } from '../state/preferences.ts';
import { openNamedView } from '../state/views.ts';
import { tell } from '../state/worker-link.ts';
import { texts } from '../texts/texts.ts';
import { choosePace } from '../timeline/controls.tsx';

export interface Check {
  readonly request: CheckRequest;
  /** That of its findings. */
  readonly language: Language;
  /** The fixes that have led to its files, each with the request before it. */
  readonly applied: readonly { readonly fix: FileFix; readonly before: CheckRequest }[];
  /** The files that the user has changed since. */
  readonly edited: readonly UserFile[];
  readonly phase: 'trials' | 'findings' | 'done' | 'failed' | 'cancelled';
  readonly lines?: readonly string[];
  readonly part?: number;
  readonly grid?: Grid;
  readonly report?: CheckReport;
  readonly reason?: string;
  /** The variables whose stand-ins may have made it fail. */
  readonly unset?: readonly UnsetVariable[];
}

/** The speed of a replay. Most failures take between 20 s and 2 minutes. */
const replayPace = 10;

export const check = signal<Check | undefined>(undefined);
let worker: Worker | undefined;

export function startCheck(
  request: CheckRequest,
  applied: Check['applied'] = [],
  answers: readonly Change[] = [],
): void {
  worker?.terminate();
  check.value = { request, language: language.value, applied, edited: [], phase: 'trials' };
  checkDialog.value = 'open';
  const own = startWorker(checkerName);
  worker = own;
  const take = (progress: CheckProgress): void => {
    if (worker !== own) return;
    if (progress.kind === 'settings') {
      update({ request: { ...request, files: withFiles(request.files, [progress.file]) } });
      return;
    }
    const { kind, ...news } = progress;
    update({ ...news, ...(kind !== 'choice' && { phase: kind }) });
    if (kind === 'done' || kind === 'failed') stop();
  };
  own.addEventListener('message', ({ data }: MessageEvent<CheckProgress>) => take(data));
  own.addEventListener('error', () => take({ kind: 'failed', reason: texts.value.check.notLoaded }));
  own.postMessage({ ...request, language: language.value, answers } satisfies CheckOrder);
}

function update(news: Partial<Check>): void {
  if (check.value !== undefined) check.value = { ...check.value, ...news };
}

function stop(): void {
  worker?.terminate();
  worker = undefined;
}

export function isRunning({ phase }: Check): boolean {
  return phase === 'trials' || phase === 'findings';
}

export function cancelCheck(): void {
  stop();
  update({ phase: 'cancelled' });
}

export function withFiles(files: readonly UserFile[], changed: readonly UserFile[]): readonly UserFile[] {
  return [...new Map([...files, ...changed].map((file) => [file.name, file])).values()];
}

export function editFile({ edited }: Check, file: UserFile): void {
  update({ edited: withFiles(edited, [file]) });
}

/** An edit or an answer cannot be undone together with a fix, so it ends the list of those. */
export function checkAgain({ request, applied, edited }: Check, answers?: readonly Change[]): void {
  const isChanged = edited.length > 0 || answers !== undefined;
  startCheck({ ...request, files: withFiles(request.files, edited) }, isChanged ? [] : applied, answers);
}

export function applyFix({ request, applied }: Check, fix: FileFix): void {
  startCheck({ ...request, files: withFiles(request.files, fix.files) }, [
    ...applied,
    { fix, before: request },
  ]);
}

export function undoFix({ request, applied }: Check): void {
  startCheck(applied.at(-1)?.before ?? request, applied.slice(0, -1));
}

/** @param name that of the branch on which it is played */
export function play(replay: Replay, name: string): void {
  checkDialog.value = 'closed';
  forget();
  tab.value = 'story';
  part.value = 'picture';
  const skipsWaits = prefersReducedMotion.value;
  openNamedView();
  tell({ kind: 'show-trial', name, replay, skipsWaits });
  if (!skipsWaits) choosePace(replayPace);
}
