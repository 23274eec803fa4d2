// Derives the steps of a run from its events.

import type { Group } from '../../../lab/base/groups.ts';
import { compareStrings } from '../../../lab/base/wording.ts';
import type { Chapter } from '../../../lab/session/plan/narration.ts';
import { second } from '../../../simulation/model/duration.ts';
import { faults } from '../entries.ts';
import { chosenGroups, exampleEntries, progressOf } from './choice.ts';
import { type Write, withCommands } from './commands.ts';
import { lastOf, merge } from './merge.ts';
import { type EntryEvent, isEntryEvent, type Step, type StepEvent } from './step.ts';
import { captionSubjects, existingSubjects, subjectsOf } from './subjects.ts';

/** These commands and faults start a part of a run without chapters. */
const actions: readonly StepEvent['what'][] = ['line', 'timed-out', 'initialized', 'forced', ...faults];
/** A chapter that ends more than this long after its last step gets a step for its end. */
const quietEnd = 2 * second;

/**
 * @param unordered the events after `from`
 * @param chapters the chapters of the narration, if there is one. The run may go on after the last
 */
export function stepsOf(
  unordered: readonly StepEvent[],
  chapters: readonly Chapter[],
  { from, to }: Pick<Chapter, 'from' | 'to'>,
  writes: readonly Write[],
): readonly Step[] {
  const events = unordered.toSorted(byCause);
  const examples = exampleEntries(events);
  const between = (start: number, end: number) => events.filter(({ at }) => at > start && at <= end);
  const narrated = chapters.map((chapter) => {
    const [start, end] = [Math.max(from, chapter.from), Math.max(from, chapter.to)];
    return chapterSteps({ ...chapter, from: start, to: end }, between(start, end), events, examples);
  });
  const unnarrated = partsOf(between(chapters.at(-1)?.to ?? from - 1, to))
    .map((part) => stepsFor(chosenGroups(part, examples)))
    .filter(({ length }) => length > 0);
  const parts = [...narrated, ...unnarrated];
  if (chapters.length === 0) parts[0] = [singleStep({ what: 'start', at: from }, []), ...(parts[0] ?? [])];
  const failures = chapters.flatMap(({ entries }) =>
    entries.flatMap((entry) => (entry.what === 'check' && !entry.held ? entry.text : [])),
  );
  const all = [
    ...parts.flatMap((steps, chapter) =>
      steps.map((step) => ({ ...step, chapter, subjects: existingSubjects(step, events) })),
    ),
    { ...singleStep({ what: 'end', at: to, failures }, []), chapter: parts.length - 1 },
  ];
  return withCommands(all, events, writes);
}

/** The steps that follow the entry of the first command, up to its commit. */
export function entrySteps(events: readonly StepEvent[]): readonly Step[] {
  const first = events.find(isEntryEvent);
  return stepsFor(merge(first ? progressOf(first, events) : [])).map((step) => ({ ...step, chapter: 0 }));
}

/**
 * Orders events by time. Within one moment, a win comes first, then the events of machines and logs, and then those of
 * each service. A request comes last, because it travels through the swarm that the other events have left.
 */
function byCause(a: StepEvent, b: StepEvent): number {
  const key = (event: StepEvent): string => ('service' in event ? event.service : '');
  const rank = ({ what }: StepEvent): number => (what === 'leads' ? -1 : Number(what === 'request'));
  return a.at - b.at || rank(a) - rank(b) || compareStrings(key(a), key(b));
}

type ChapterStep = Omit<Step, 'chapter'>;

function singleStep(event: StepEvent, subjects: Step['subjects']): ChapterStep {
  return { at: event.at, event, merged: [event], subjects };
}

function stepsFor(groups: readonly Group<StepEvent>[], named?: Step['subjects']): readonly ChapterStep[] {
  const subjects = subjectsOf(groups, named);
  return groups.map((merged, i) => ({ ...singleStep(lastOf(merged), subjects[i] ?? []), merged }));
}

function partsOf(events: readonly StepEvent[]): readonly (readonly StepEvent[])[] {
  const parts: StepEvent[][] = [];
  for (const event of events) {
    const part = parts.at(-1);
    const isAction = actions.includes(event.what);
    if (part === undefined || (isAction && event.at > (part.at(-1)?.at ?? 0))) parts.push([event]);
    else part.push(event);
  }
  return parts;
}

function chapterSteps(
  { text, zh, from, to, subjects: named, entries = [], logs }: Chapter,
  events: readonly StepEvent[],
  runEvents: readonly StepEvent[],
  examples: readonly EntryEvent[],
): readonly ChapterStep[] {
  // The output of a command that scales a service or changes a role repeats the step of that change.
  const hasChanged = (line: string, end: number): boolean =>
    !entries.some((entry) => entry.what === 'command' && entry.line === line && entry.isRead) &&
    events.some(({ what, at }) => (what === 'scaled' || what === 'role') && at <= end && end - at < second);
  // The requests of a large swarm are not traced, so their notes are shown instead.
  const hasTraces = runEvents.some(({ what }) => what === 'request');
  const printed = entries.flatMap((entry) =>
    entry.at > from &&
    ((entry.what === 'result' && (entry.hasFailed || !hasChanged(entry.line, entry.at))) ||
      (entry.what === 'note' && !(entry.isRequest && hasTraces)))
      ? entry
      : [],
  );
  // The nodes of `lab.raft` are drawn only as they are at the chapter's end.
  const all = logs === undefined ? [...events, ...printed].sort((a, b) => a.at - b.at) : [];
  const isAboutEntries = named?.some(({ kind }) => kind === 'entry');
  const steps = stepsFor(chosenGroups(all, examples, isAboutEntries), named);
  const caption = (what: 'opening' | 'caption', at: number): ChapterStep => {
    const event = { what, at, text, ...(zh !== undefined && { zh }) };
    return singleStep(event, captionSubjects(event, named, steps, runEvents));
  };
  const last = steps.at(-1);
  if (last === undefined) return [caption('caption', to)];
  const isUnseen = named !== undefined && !steps.some((step) => step.subjects[0]?.kind === named[0]?.kind);
  // The caption is repeated at the end only if no step has shown the picture that the chapter names.
  const end = caption('caption', to);
  const quiet = to - last.at > quietEnd ? [singleStep({ what: 'chapter-end', at: to }, end.subjects)] : [];
  return [caption('opening', from), ...steps, ...(isUnseen ? [end] : quiet)];
}
