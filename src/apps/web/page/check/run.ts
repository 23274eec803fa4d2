// The state of the page's stack check: its files, its worker, and the findings so far.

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
import { checkDialog, storeCheck, storedCheck } from '../state/check.ts';
import { draft } from '../state/editor.ts';
import { forget } from '../state/explanation.ts';
import { language, part, prefersReducedMotion, tab } from '../state/preferences.ts';
import { replace } from '../state/replace.ts';
import { openNamedView } from '../state/views.ts';
import { tell } from '../state/worker-link.ts';
import { texts } from '../texts/texts.ts';
import { choosePace } from '../timeline/controls.tsx';

interface AppliedFix {
  readonly fix: FileFix;
  /** The files before the fix. */
  readonly before: readonly UserFile[];
  /** The user's answers and edits since the fix. They are kept if the fix is undone. */
  readonly answers: readonly Change[];
  readonly edited: readonly UserFile[];
}

/** What the user has typed into the form of a check, and has not submitted yet. */
export interface FormInput {
  /** The answer to each question, by the settings that the question is about. */
  readonly changes?: Readonly<Record<string, readonly Change[]>>;
  readonly name?: string;
  readonly variables?: Readonly<Record<string, string>>;
}

/** The user's input to a check. It survives a reload. */
interface CheckInput {
  readonly request: CheckRequest;
  /** The fixes that have been applied to the files of `request`. */
  readonly applied: readonly AppliedFix[];
  /** The answers that have not been written to the `swarmlab.yml` of `request` yet. */
  readonly answers: readonly Change[];
  /** The files that the user has changed since the check started. */
  readonly edited: readonly UserFile[];
  readonly form?: FormInput | undefined;
  /** Whether the user has ever applied a fix, answered or edited. */
  readonly hasWork: boolean;
}

export interface Check extends CheckInput {
  /** The language of the findings. Undefined after a reload, until the check runs again. */
  readonly language: Language | undefined;
  readonly phase: 'trials' | 'findings' | 'done' | 'failed' | 'cancelled';
  readonly lines?: readonly string[];
  readonly part?: number;
  readonly grid?: Grid;
  readonly report?: CheckReport;
  readonly reason?: string;
  /** The variables whose placeholder values may have made the check fail. */
  readonly unset?: readonly UnsetVariable[];
}

/** The speed of a replay. Most failures take between 20 s and 2 minutes. */
const replayPace = 10;

const stored = storedCheck();
export const check = signal<Check | undefined>(
  stored === undefined ? undefined : { ...JSON.parse(stored), language: undefined, phase: 'trials' },
);
let worker: Worker | undefined;

addEventListener('pagehide', () => {
  if (check.value === undefined) return;
  const { request, applied, answers, edited, form, hasWork } = check.value;
  storeCheck(JSON.stringify({ request, applied, answers, edited, form, hasWork } satisfies CheckInput));
});

/** Closes the editor, and checks these files in place of those of an earlier check. */
export function newCheck(request: CheckRequest): void {
  const apply = (): void => {
    draft.value = undefined;
    startCheck({ request, applied: [], answers: [], hasWork: false });
  };
  void replace(() => ({ loss: check.value?.hasWork ? { what: 'check' } : undefined, apply }));
}

function startCheck({ request, applied, answers, form, hasWork }: Omit<CheckInput, 'edited'>): void {
  worker?.terminate();
  check.value = {
    request,
    applied,
    answers,
    form,
    hasWork,
    language: language.value,
    edited: [],
    phase: 'trials',
  };
  checkDialog.value = 'open';
  const own = startWorker(checkerName);
  worker = own;
  const take = (progress: CheckProgress): void => {
    if (worker !== own) return;
    if (progress.kind === 'settings') {
      update({ request: { ...request, files: withFiles(request.files, [progress.file]) }, answers: [] });
      return;
    }
    const { kind, ...news } = progress;
    update({ ...news, ...(kind !== 'choice' && { phase: kind }) });
    if (kind === 'done' || kind === 'failed') stop();
  };
  own.addEventListener('message', ({ data }: MessageEvent<CheckProgress>) => take(data));
  own.addEventListener('error', () => take({ kind: 'failed', reason: texts.value.check.notLoaded }));
  const labels = applied.flatMap(({ fix }) => fix.labels ?? []);
  own.postMessage({ ...request, language: language.value, answers, labels } satisfies CheckOrder);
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
  update({ edited: withFiles(edited, [file]), hasWork: true });
}

export function fillIn({ form }: Check, input: FormInput): void {
  update({ form: { ...form, ...input }, hasWork: true });
}

/** @param given the answers of the form, if it was submitted */
export function checkAgain(
  { request, applied, answers, edited, form, hasWork }: Check,
  given?: readonly Change[],
): void {
  startCheck({
    request: { ...request, files: withFiles(request.files, edited) },
    applied: applied.map((each) => ({
      ...each,
      answers: [...each.answers, ...(given ?? [])],
      edited: withFiles(each.edited, edited),
    })),
    answers: [...answers, ...(given ?? [])],
    form: given === undefined ? form : undefined,
    hasWork: hasWork || given !== undefined,
  });
}

export function applyFix({ request, applied, form }: Check, fix: FileFix): void {
  startCheck({
    request: { ...request, files: withFiles(request.files, fix.files) },
    applied: [...applied, { fix, before: request.files, answers: [], edited: [] }],
    answers: [],
    form,
    hasWork: true,
  });
}

/** Undoes the last fix. Later answers and edits stay, except edits of the files that the fix has replaced. */
export function undoFix({ request, applied, form }: Check): void {
  const last = applied.at(-1);
  if (last === undefined) return;
  const names = last.fix.files
    .map(({ name }) => name)
    .filter((name) => last.edited.some((file) => file.name === name));
  const files = withFiles(
    last.before,
    last.edited.filter(({ name }) => !names.includes(name)),
  );
  const apply = (): void =>
    startCheck({
      request: { ...request, files },
      applied: applied.slice(0, -1),
      answers: last.answers,
      form,
      hasWork: true,
    });
  void replace(() => ({ loss: names.length === 0 ? undefined : { what: 'edits', names }, apply }));
}

/** Closes the dialog, and replays a trial. @param name the name of the branch on which it is played */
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
