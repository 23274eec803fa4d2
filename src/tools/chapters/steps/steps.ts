// Derives the steps of a run from its events.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { type DiagramSubject, viewOf } from '../../../lab/observe/view-model/subject.ts';
import type { Chapter } from '../../../lab/session/plan/narration.ts';
import { second } from '../../../simulation/model/duration.ts';
import { faults, lastOf, maxGroups, merge, mostImportant } from './merge.ts';
import { type EntryEvent, isEntryEvent, isOnMajority, type Step, type StepEvent } from './step.ts';
import { commonSubjects, openingSubjects, subjectsOf } from './subjects.ts';

/** Other events state the same, in more detail. */
const unlisted: readonly StepEvent['what'][] = ['line', 'whole', 'moved', 'task-failed', 'unknown-image'];
/** They start a part of a run without chapters, as faults do. */
const commands: readonly StepEvent['what'][] = ['line', 'timed-out', 'initialized', 'forced'];
/** A chapter that ends this long after its last step shows its end too. */
const quietEnd = 2 * second;
/** The number of commands in a chapter whose log entries are followed. */
const maxEntries = 2;
/** The number of services that a step draws, if its chapter concerns several. */
const maxServices = 3;

/**
 * @param events those after `from`, in order of time
 * @param chapters those of the narration, if there is one. The run may go on after the last
 */
export function stepsOf(
  events: readonly StepEvent[],
  chapters: readonly Chapter[],
  { from, to }: Pick<Chapter, 'from' | 'to'>,
): readonly Step[] {
  const firstEntry = events.find(isEntryEvent);
  const between = (start: number, end: number) => events.filter(({ at }) => at > start && at <= end);
  const told = chapters.map((chapter) => {
    const [start, end] = [Math.max(from, chapter.from), Math.max(from, chapter.to)];
    return chapterSteps({ ...chapter, from: start, to: end }, between(start, end), firstEntry);
  });
  const untold = partsOf(between(chapters.at(-1)?.to ?? from - 1, to))
    .map((part) => eventSteps(part, undefined, firstEntry).steps)
    .filter(({ length }) => length > 0);
  const parts = [...told, ...untold];
  if (chapters.length === 0) parts[0] = [single({ what: 'start', at: from }, []), ...(parts[0] ?? [])];
  return [
    ...parts.flatMap((steps, chapter) => steps.map((step) => ({ ...step, chapter }))),
    { ...single({ what: 'end', at: to }, []), chapter: parts.length - 1 },
  ];
}

/** The steps that follow the entry of the first command, up to its commit. */
export function entrySteps(events: readonly StepEvent[]): readonly Step[] {
  const first = events.find(isEntryEvent);
  const { steps } = eventSteps(first ? progressOf(first, events) : [], undefined, first);
  return steps.map((step) => ({ ...step, chapter: 0 }));
}

type ChapterStep = Omit<Step, 'chapter'>;

function single(event: StepEvent, subjects: Step['subjects']): ChapterStep {
  return { at: event.at, event, merged: [event], subjects };
}

function partsOf(events: readonly StepEvent[]): readonly (readonly StepEvent[])[] {
  const parts: StepEvent[][] = [];
  for (const event of events) {
    const part = parts.at(-1);
    const isAction = commands.includes(event.what) || faults.includes(event.what);
    if (part === undefined || (isAction && event.at > (part.at(-1)?.at ?? 0))) parts.push([event]);
    else part.push(event);
  }
  return parts;
}

function chapterSteps(
  { text, zh, from, to, subjects: named, entries = [], logs }: Chapter,
  events: readonly StepEvent[],
  firstEntry: EntryEvent | undefined,
): readonly ChapterStep[] {
  // The output of a command that scales a service or changes a role repeats the step of that change.
  const hasChanged = (line: string, end: number): boolean =>
    !entries.some((entry) => entry.what === 'command' && entry.line === line && entry.isRead) &&
    events.some(({ what, at }) => (what === 'scaled' || what === 'role') && at <= end && end - at < second);
  const printed = entries.flatMap((entry) =>
    entry.at > from &&
    ((entry.what === 'result' && (entry.hasFailed || !hasChanged(entry.line, entry.at))) ||
      entry.what === 'note')
      ? entry
      : [],
  );
  // The nodes of `lab.raft` are drawn only as they are at the chapter's end.
  const all = logs === undefined ? [...events, ...printed].sort((a, b) => a.at - b.at) : [];
  const { steps, subjects } = eventSteps(all, named, firstEntry);
  const caption = { text, ...(zh !== undefined && { zh }) };
  const end = single({ what: 'caption', ...caption, at: to }, subjects);
  const last = steps.at(-1);
  if (last === undefined) return [end];
  const isUnseen = named !== undefined && !steps.some((step) => step.subjects[0]?.kind === named[0]?.kind);
  const start = single({ what: 'opening', ...caption, at: from }, openingSubjects(subjects, events));
  return [start, ...steps, ...(isUnseen || to - last.at > quietEnd ? [end] : [])];
}

/** @returns also the subjects of the whole chapter */
function eventSteps(
  events: readonly StepEvent[],
  named: readonly DiagramSubject[] | undefined,
  firstEntry: EntryEvent | undefined,
): { readonly steps: readonly ChapterStep[]; readonly subjects: readonly DiagramSubject[] } {
  const isAboutEntries = named?.some(({ kind }) => kind === 'entry') === true;
  const notable = new Set(notableEvents(events));
  const logged = groupsOf(events.filter(isEntryEvent), ({ index, term }) => [index, term]).map(
    ([first]) => first,
  );
  const withEntries = (entries: readonly EntryEvent[]): readonly Group<StepEvent>[] => {
    const shown = new Set<StepEvent>(
      entries.slice(0, maxEntries).flatMap((each) => progressOf(each, events)),
    );
    return merge(events.filter((event) => notable.has(event) || shown.has(event)));
  };
  // Replication is shown where it is the subject or is held up. It is also shown for the run's first command, if
  // the chapter has room.
  const wanted = logged.filter((entry) => isAboutEntries || isHeldUp(entry, events));
  const withFirst = withEntries(logged.filter((entry) => entry === firstEntry || wanted.includes(entry)));
  const groups = withFirst.length <= maxGroups ? withFirst : mostImportant(withEntries(wanted));
  const own = groups.map((group, i) => subjectsOf(group, groups.slice(0, i).flat()));
  const subjects = named ?? commonSubjects(own);
  const [main] = subjects;
  // Events without a picture of their own, such as faults, show on the machines.
  const showsMachines = main !== undefined && viewOf(main) === 'machines' && main.kind !== 'task';
  const services = groupsOf(
    own.flatMap((each) => each?.filter(({ kind }) => kind === 'service') ?? []),
    ({ name }) => name,
  ).map(([first]) => first);
  const steps = groups.map((merged, i): ChapterStep => {
    const event = lastOf(merged);
    // One service's task can be the reason for another's failure, so they are drawn together.
    const together = services.filter(
      ({ name }) =>
        !events.some((each) => each.what === 'created' && each.service === name && each.at > event.at),
    );
    const isTogether = own[i]?.[0]?.kind === 'service' && services.length <= maxServices;
    return {
      at: event.at,
      event,
      merged,
      subjects:
        (isTogether ? together : own[i]) ?? (showsMachines && event.what !== 'result' ? subjects : []),
    };
  });
  return { steps, subjects };
}

/** An entry on the leader, its copies up to a majority, and its commit. */
function progressOf({ index, term }: EntryEvent, events: readonly StepEvent[]): readonly EntryEvent[] {
  return events
    .filter(isEntryEvent)
    .filter((event) => event.index === index && event.term === term)
    .filter(
      ({ what, holders, managers }) => what !== 'copied' || !isOnMajority({ holders: holders - 1, managers }),
    );
}

/** @param first the first event of an entry in the chapter */
function isHeldUp(first: EntryEvent, events: readonly StepEvent[]): boolean {
  const commit = progressOf(first, events).find(({ what }) => what === 'committed');
  return first.what !== 'appended' || commit === undefined || commit.at - first.at > second;
}

/** Without log entries. Only the first campaign and the first that wins are shown vote by vote. */
function notableEvents(events: readonly StepEvent[]): readonly StepEvent[] {
  const campaigns = ['asks', 'leads'].flatMap((kind) => events.find(({ what }) => what === kind) ?? []);
  const isDetailed = (candidate: string, term: number): boolean =>
    campaigns.some(
      (each) => 'term' in each && each.term === term && 'machine' in each && each.machine === candidate,
    );
  const isFollowedBy = (event: StepEvent, isNext: (next: StepEvent) => boolean): boolean =>
    events.some((next) => next.at >= event.at && next.at - event.at < second && isNext(next));
  return events.filter((event) => {
    switch (event.what) {
      case 'asks':
        return isDetailed(event.machine, event.term);
      case 'voted':
        return (
          isDetailed(event.candidate, event.term) &&
          !events.some((win) => win.what === 'leads' && win.term === event.term && win.at <= event.at)
        );
      case 'updated':
      case 'reconfigured':
        return !isFollowedBy(
          event,
          (next) => next.what === 'update-started' && next.service === event.service,
        );
      // A global service has nothing to show until its tasks are placed.
      case 'created':
        return (
          event.wanted > 0 ||
          !isFollowedBy(event, (next) => next.what === 'placed' && next.service === event.service)
        );
      case 'tasks-lost':
        return !isFollowedBy(event, ({ what }) => what === 'no-leader');
      // An update is about its slots, and not about their nodes.
      case 'excluded':
      case 'placed':
        return event.update === undefined || event.update.endsWith('completed');
      default:
        return !unlisted.includes(event.what) && !isEntryEvent(event);
    }
  });
}
