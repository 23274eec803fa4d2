// Turns a step into its sentence, in the language of a catalogue.

import { groupsOf } from '../../../lab/base/groups.ts';
import { plain } from '../../../lab/base/sentence.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import type { ChapterTexts } from '../catalogue/en/chapters.ts';
import type { StepTexts, TaskGroup } from '../catalogue/en/steps.ts';
import {
  isEntryEvent,
  isOnMajority,
  isTaskEvent,
  machinesOf,
  printedBy,
  type Step,
  type StepEvent,
  type TaskEvent,
} from './step.ts';

type Texts = StepTexts & { readonly chapters: Pick<ChapterTexts, 'event' | 'translated'> };

/** Of more events in one step, only the first are stated. */
const maxSentences = 3;

export function sentenceOf(step: Step, t: Texts): string {
  const sentences = new Set(
    step.merged.length > 1 && isMergedByKind(step.event)
      ? [wordsOf(step.event, step, t)]
      : step.merged.map((event) => wordsOf(event, step, t)),
  );
  return t.sentences([...sentences].slice(0, maxSentences), Math.max(0, sentences.size - maxSentences));
}

/** Whether the sentence of the last event covers the earlier ones. */
function isMergedByKind(event: StepEvent): boolean {
  return (
    isTaskEvent(event) ||
    isEntryEvent(event) ||
    ['timeout', 'voted', 'follows', 'split', 'result', 'excluded'].includes(event.what)
  );
}

function wordsOf(event: StepEvent, step: Step, t: Texts): string {
  switch (event.what) {
    case 'placed':
    case 'started':
    case 'stopped':
    case 'finished':
    case 'failed':
      return t.tasks[event.what](taskGroupOf(event, step));
    case 'timeout':
      return step.merged.length > 1
        ? t.timeouts(event.machine, step.merged.length, event.term)
        : t.timeout(event.machine, event.term, event.isFirst);
    case 'asks':
      return event.isPreVote ? plain(t.chapters.event(event)) : t.asks(event.machine, event.term);
    case 'voted':
      return t.voted(machinesOf(step), event.candidate, event.term);
    case 'follows':
      return t.follows(machinesOf(step), event.leader, event.term);
    case 'leads': {
      const { voters = [], of = 1 } = event.votes ?? {};
      // A voter may have lost power before its candidate starts to lead.
      const hasMajority = isOnMajority({ holders: voters.length, managers: of });
      return hasMajority
        ? t.wins(event.machine, event.term, voters.length, of)
        : plain(t.chapters.event(event));
    }
    case 'appended':
    case 'committed':
      return t[event.what](event);
    case 'copied':
      return t.copied(machinesOf(step), event, isOnMajority(event));
    case 'update-started':
      return t.updateStarted(event.service, event.formerImage, event.image);
    case 'excluded':
      return t.excluded(event.service, event.reasons, event.constraints);
    case 'opening':
    case 'caption':
      return t.chapters.translated(event) ?? event.text;
    case 'note':
      return printedBy(event) === undefined ? event.text : t.longNote;
    case 'result':
      return t.result(event.hasFailed);
    case 'violated':
      return t.violated(event.property);
    case 'start':
    case 'end':
      return t[event.what];
    default:
      return plain(t.chapters.event(event));
  }
}

function taskGroupOf(last: TaskEvent, step: Step): TaskGroup {
  const all = step.merged.filter(isTaskEvent).sort((a, b) => compareNatural(a.task, b.task));
  const names = [...new Set(all.map(({ task }) => task))];
  const machines = machinesOf(step);
  const slots = groupsOf(all, ({ task, machine, rule }) => (rule === 'global' ? machine : task));
  return {
    ...last,
    all,
    names,
    machines,
    times: slots.some(({ length }) => length > 1)
      ? Math.min(...slots.map((changes) => Math.max(...changes.map(({ nth }) => nth))))
      : 1,
    sharesSlot: all.every(({ sharesSlot }) => sharesSlot),
    replaced: all.every(({ replaced }) => replaced === last.replaced) ? last.replaced : undefined,
  };
}
