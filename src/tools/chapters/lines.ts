// Turns the entries of a chapter (a captioned section of a run, see record.ts) into lines in the reader's language, for
// the terminal, the HTML page and the playground.

import { groupsOf } from '../../lab/base/groups.ts';
import { plain } from '../../lab/base/sentence.ts';
import type { Caption } from '../../lab/session/plan/narration.ts';
import { second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import type { Entry, TaskEntry } from './entries.ts';

export interface Line {
  /** The time since the start of the chapter. Empty if the line above has the same time. */
  readonly time: string;
  readonly kind: 'command' | 'output' | 'error' | 'change' | 'held' | 'failed';
  readonly text: string;
}

type Group = [Entry, ...Entry[]];

/**
 * Tasks that change in the same way within this time share a line, which states how long they took. Failures and
 * rejections with the same error share a line whenever nothing else comes between them.
 */
const groupWindow = 2 * second;
/** If more than this many lines about tasks follow each other, the middle ones are left out. */
const maxTaskLines = 10;
const maxLines = 60;

function offsetText(time: number): string {
  return `+${(Math.max(0, time) / second).toFixed(1)}s`;
}

export function linesOf(
  chapter: Caption & { readonly from: number },
  entries: readonly Entry[],
  t: ChapterTexts,
): readonly Line[] {
  // The descriptions of checks have no translation, so a translated chapter counts those that held.
  const countsChecks = t.translated(chapter) !== undefined;
  const groups = runsOf(
    withoutRepeats(entries),
    (first, next) => (countsChecks && isHeld(first) && isHeld(next)) || areAlike(first, next),
  );
  const parts = runsOf(groups, ([first], [next]) => first.what === 'task' && next.what === 'task');
  const lines = parts.flatMap((part, i) =>
    withoutMiddle(
      part.flatMap((group) =>
        textsOfGroup(group, parts[i - 1]?.[0][0], countsChecks, t).map(([kind, text]) => ({
          time: offsetText(group[0].at - chapter.from),
          kind,
          text,
        })),
      ),
      maxTaskLines,
      t,
    ),
  );
  const hasTimes = entries.some(({ at, what }) => at > chapter.from + 1 || what === 'event');
  return withoutMiddle(
    lines.filter(({ kind, text }, i) => i > 0 || kind !== 'command' || text !== chapter.text),
    maxLines,
    t,
  ).map((line, i, all) => (hasTimes && line.time !== all[i - 1]?.time ? line : { ...line, time: '' }));
}

function textsOfGroup(
  group: Group,
  previous: Entry | undefined,
  countsChecks: boolean,
  t: ChapterTexts,
): readonly (readonly [Line['kind'], string])[] {
  const [entry] = group;
  switch (entry.what) {
    case 'command':
      return [['command', `$ ${entry.line}`]];
    case 'result': {
      const { line, hasFailed, omitted } = entry;
      const output = entry.output + (omitted > 0 ? `\n${t.omitted(omitted)}` : '');
      // Other entries may have come between the command and its end.
      const name = previous?.what === 'command' && previous.line === line ? undefined : line;
      if (hasFailed) return [['error', t.commandFails(name, output)]];
      return name === undefined
        ? [['output', output]]
        : [
            ['change', t.commandEnds(name)],
            ['output', output],
          ];
    }
    case 'task': {
      const tasks = group.filter((each): each is TaskEntry => each.what === 'task');
      const tenths = Math.round((((tasks.at(-1) ?? entry).at - entry.at) * 10) / second);
      const places = groupsOf(tasks, ({ task }) => task).map((attempts): [string, string[]] => [
        attempts[0].task,
        groupsOf(attempts, ({ machine }) => machine).map(({ 0: { machine }, length }) =>
          length > 1 ? t.repeated(machine, length) : machine,
        ),
      ]);
      return [['change', t.tasks(entry, places, tenths / 10)]];
    }
    case 'check':
      return [
        entry.held
          ? ['held', `✓ ${countsChecks ? t.checksHeld(group.length) : entry.text}`]
          : ['failed', `✕ ${entry.text}`],
      ];
    case 'end':
      return [['change', t.ends]];
    case 'note':
      return [['change', entry.text]];
    case 'event':
      return [['change', plain(t.event(entry.event))]];
  }
}

export function isHeld(entry: Entry): boolean {
  return entry.what === 'check' && entry.held;
}

function areAlike(first: Entry, next: Entry): boolean {
  return (
    first.what === 'task' &&
    next.what === 'task' &&
    first.change === next.change &&
    first.error === next.error &&
    (first.error !== '' || next.at - first.at < groupWindow)
  );
}

/** If a command is repeated with the same result, keeps only its first and its last call. */
function withoutRepeats(entries: readonly Entry[]): readonly Entry[] {
  const callAt = (i: number): unknown => [entries[i], entries[i + 1]].map((entry) => ({ ...entry, at: 0 }));
  const isRepeat = (i: number): boolean =>
    entries[i]?.what === 'command' &&
    entries[i + 1]?.what === 'result' &&
    [i - 2, i + 2].every((other) => equalData(callAt(i), callAt(other)));
  return entries.filter((_, i) => !isRepeat(i) && !isRepeat(i - 1));
}

function runsOf<T>(items: readonly T[], continues: (first: T, next: T) => boolean): readonly [T, ...T[]][] {
  const runs: [T, ...T[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run !== undefined && continues(run[0], item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

/** Replaces the middle of more than `max` lines with a count. Failed checks are always kept. */
function withoutMiddle(lines: readonly Line[], max: number, t: ChapterTexts): readonly Line[] {
  if (lines.length <= max) return lines;
  const kept = max / 2 - 1;
  const middle = lines.slice(kept, -kept);
  const failed = middle.filter(({ kind }) => kind === 'failed');
  return [
    ...lines.slice(0, kept),
    { time: '', kind: 'change', text: t.omitted(middle.length - failed.length) },
    ...failed,
    ...lines.slice(-kept),
  ];
}
