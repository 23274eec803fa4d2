// Adds the chapters of a run (its captioned sections, see record.ts) to its plan, the list of timed command lines that
// the playground replays.
//
// A chapter ends in the same microsecond in which the next one injects its fault or types its command, and the page
// shows whole microseconds. So each chapter is moved one microsecond further than the chapter before it. Its last
// moment then shows its own result, and nothing of the next chapter.
//
// A scenario's requests change nothing, so its plan lacks them. They are added too, because the page draws them.

import { quoted } from '../../lab/base/shell-words.ts';
import type { Chapter, ChapterSummary } from '../../lab/session/plan/narration.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { formatDuration, parseDuration, second } from '../../simulation/model/duration.ts';
import { chapterTexts } from './catalogue/en/chapters.ts';
import { type Entry, isFaultEntry } from './entries.ts';
import { linesOf } from './lines.ts';
import type { Load, RecordedChapter } from './record.ts';

export function narratedPlan(
  plan: Plan,
  { title, zh }: { readonly title: string; readonly zh?: string | undefined },
  recorded: readonly RecordedChapter[],
): Plan {
  const times = plan.lines.map(({ at }) => parseDuration(at));
  let latest = recorded.find(({ linesBefore }) => linesBefore !== undefined)?.from ?? 0;
  const starts = recorded.map(({ from, linesBefore }, i) => {
    // A command is typed some time before its first effect starts a chapter.
    const start = linesBefore === undefined ? latest : Math.min(from, times[linesBefore] ?? from);
    latest = i === 0 ? start : Math.max(latest, start);
    return latest;
  });
  const end = Math.max(parseDuration(plan.until ?? '0s'), recorded.at(-1)?.to ?? 0);
  const chapters = recorded.map(
    ({ picture, linesBefore, loads, updates, entries, ...chapter }, i): Chapter => {
      const [from, to] = [(starts[i] ?? 0) + i, (starts[i + 1] ?? end) + i + 1];
      const saved = entries.flatMap((entry) =>
        entry.what === 'event' ? [] : { ...entry, at: Math.max(from, Math.min(entry.at + i + 1, to)) },
      );
      return { ...chapter, from, to, entries: saved, ...summaryOf(chapter, entries) };
    },
  );
  const lines = plan.lines.map((line, index) => {
    const chapter = recorded.findLastIndex(({ linesBefore = 0 }) => linesBefore <= index);
    return { ...line, at: formatDuration(parseDuration(line.at) + chapter + 1) };
  });
  const loads = recorded.flatMap(({ loads }, i) => loads.map((load) => ({ load, shift: i + 1 })));
  for (const { load, shift } of loads.toReversed())
    lines.splice(load.linesBefore, 0, { at: formatDuration(load.from + shift), type: loadLine(load, end) });
  return {
    ...plan,
    lines,
    until: formatDuration(end + chapters.length),
    narration: { title, ...(zh && { zh }), chapters },
  };
}

function summaryOf(chapter: Pick<Chapter, 'text' | 'from'>, entries: readonly Entry[]): ChapterSummary {
  const texts = (isWanted: (entry: Entry) => boolean): readonly string[] =>
    linesOf(chapter, entries.filter(isWanted), chapterTexts).map(({ text }) => text);
  return {
    actions: texts((entry) => entry.what === 'command' || isFaultEntry(entry)),
    changes: texts((entry) => entry.what === 'task' || (entry.what === 'event' && !isFaultEntry(entry))),
    checks: entries.flatMap((entry) =>
      entry.what === 'check' ? { text: entry.text, held: entry.held } : [],
    ),
  };
}

/** A `lab load` line, in the background so that it delays no other line. A load of 1 microsecond is one request. */
function loadLine({ options, from, to }: Load, end: number): string {
  const { every, perSecond, keepAlive, timeout } = options;
  const flags = [
    ['--for', formatDuration(Math.max(1, (to ?? end) - from))],
    ['--every', every ?? (perSecond && formatDuration(Math.floor(second / perSecond)))],
    ['--timeout', timeout],
    ['--from', options.from],
  ].flatMap(([flag, value]) => (value ? `${flag} ${quoted(value)}` : []));
  return ['lab load', ...flags, ...(keepAlive ? ['--keep-alive'] : []), quoted(options.to), '&'].join(' ');
}
