// Turns a step (an event that a presentation stops at, see step.ts) into its sentence, in the reader's language.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { plain } from '../../../lab/base/sentence.ts';
import type { SwarmEvent } from '../../../lab/observe/timeline/swarm-event.ts';
import { isSuccess, type RequestTrace } from '../../../lab/observe/view-model/network/network-view.ts';
import { isInProgress } from '../../../lab/observe/view-model/update-view.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import type { ChapterTexts } from '../catalogue/en/chapters.ts';
import type { StepTexts, TaskGroup } from '../catalogue/en/steps.ts';
import { lastOf, topicOf } from './merge.ts';
import {
  isOnMajority,
  isTaskEvent,
  maxMachinesWithReasons,
  printedBy,
  type Step,
  type StepEvent,
  type TaskEvent,
} from './step.ts';

type Texts = StepTexts & { readonly chapters: Pick<ChapterTexts, 'ends' | 'event' | 'translated'> };

/** A step states at most this many topics (`topicOf`), and only counts its other events. */
const maxSentences = 4;

export function sentenceOf({ merged }: Step, t: Texts): string {
  const topics = groupsOf(merged, topicOf);
  const sentences = topics.slice(0, maxSentences).flatMap((events) => topicSentences(events, t));
  const others = topics.slice(maxSentences).flat().length;
  return t.sentences(sentences, others);
}

const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].sort(compareNatural);

/** @param events the events of one topic */
function topicSentences(events: Group<StepEvent>, t: Texts): string | readonly string[] {
  const event = lastOf(events);
  const machines = sorted(events.flatMap((each) => ('machine' in each ? (each.machine ?? []) : [])));
  switch (event.what) {
    case 'placed':
    case 'checking':
    case 'started':
    case 'unhealthy':
    case 'stopped':
    case 'finished':
    case 'failed':
      return taskSentences(event, events.filter(isTaskEvent), t);
    case 'timeout':
      return [
        t.timeout(event, isOnMajority({ holders: event.reachable, managers: event.managers })),
        ...(event.unconnected.length > 0 ? [t.unconnected(event.unconnected)] : []),
      ];
    case 'higher-term':
      return t.higherTerm(event.machine, event.sender, event.term, event.isReply);
    case 'voted':
      return t.voted(machines, event.candidate, event.term);
    case 'follows':
      return t.follows(machines, event.leader, event.term);
    case 'elected':
      return t.wins(event.machine, event.term, event.votes, event.managers);
    case 'two-leaders':
      return t.twoLeaders(event.machine, event.term, event.rival, event.rivalTerm);
    case 'appended':
    case 'committed':
      return t[event.what](event);
    case 'copied':
      return t.copied(machines, event, isOnMajority(event));
    case 'update-started':
      return [t.updateStarted(event.service, event.formerImage, event.image), t.pace(event.config)];
    case 'excluded':
      // Several reasons would make a long sentence, and the picture shows each reason on its machine's card.
      return event.reasons.length > 1 && event.machineCount <= maxMachinesWithReasons
        ? t.excludedMachines(event.service, sorted(event.reasons.flatMap((each) => each.machines)))
        : t.excluded(event.service, event.reasons);
    case 'outage':
      return t.outage(event.service, event.replicas);
    case 'tasks-lost':
      return t.tasksLost(sorted(events.flatMap((each) => ('tasks' in each ? each.tasks : []))), machines);
    case 'power-lost':
    case 'power-back':
      return t.power(machines, event.what === 'power-back');
    case 'believed':
      return t.believed(machines, event.belief === 'down');
    case 'request':
      return requestSentence(
        events.flatMap((each) => (each.what === 'request' ? each.trace : [])),
        event.trace,
        t,
      );
    case 'load':
      return t.load(
        event.trace,
        event.sent,
        event.totals.filter(([outcome]) => !isSuccess(outcome)),
      );
    case 'opening':
    case 'caption':
      return t.chapters.translated(event) ?? event.text;
    case 'chapter-end':
      return t.chapters.ends;
    case 'note':
      return printedBy(event) === undefined ? event.text : t.longNote;
    case 'result':
      return t.result(event.hasFailed, event.machine);
    case 'violated':
      return t.violated(event.property);
    case 'start':
      return t.start;
    case 'end':
      return event.failures.length === 0 ? t.end : t.failedEnd;
    default:
      return timelineSentences(event, machines, t);
  }
}

/** @param all requests with the client, the target and the outcome of `last` */
function requestSentence(all: readonly RequestTrace[], last: RequestTrace, t: Texts): string {
  if (last.outcome === undefined || !isSuccess(last.outcome)) return t.requestsFail(last, all.length);
  const servers = all.flatMap(({ steps }) => steps.find(({ kind }) => kind === 'accept')?.to ?? []);
  const tasks = groupsOf(
    servers.filter((stop) => stop.kind === 'container'),
    ({ name, host }) => [name, host],
  )
    .map((same) => ({ task: same[0].name, machine: same[0].host, requests: same.length }))
    .sort((a, b) => compareNatural(a.task, b.task));
  return t.requestsAnswered(last, all.length, tasks);
}

/** @param machines all machines to which the same has happened, including the machine of `event` */
function timelineSentences(event: SwarmEvent, machines: readonly string[], t: Texts): readonly string[] {
  if (event.what === 'asks' && !event.isPreVote) return [t.asks(event.machine, event.term)];
  // A voter may have lost power before its candidate starts to lead.
  if (event.what === 'leads' && event.votes !== undefined) {
    const { voters, of } = event.votes;
    if (isOnMajority({ holders: voters.length, managers: of }))
      return [t.wins(event.machine, event.term, voters.length, of)];
  }
  const others = machines.filter((name) => 'machine' in event && name !== event.machine);
  return [
    plain(t.chapters.event(event)),
    event.what === 'refused' && event.refusal.reason === 'old log' ? t.oldLog : [],
    others.length > 0 ? t.likewise(others) : [],
  ].flat();
}

function taskSentences(last: TaskEvent, events: readonly TaskEvent[], t: Texts): readonly string[] {
  const groupOf = (some: readonly TaskEvent[]): TaskGroup => ({
    ...last,
    all: some.toSorted((a, b) => compareNatural(a.task, b.task)),
    names: sorted(some.map(({ task }) => task)),
    machines: sorted(some.map(({ machine }) => machine)),
    nth: Math.min(...some.map(({ nth }) => nth)),
    sharesSlot: some.every(({ sharesSlot }) => sharesSlot),
    replaced: some.every(({ replaced }) => replaced === last.replaced) ? last.replaced : undefined,
    rule:
      last.rule === 'only node' && some.some(({ machine }) => machine !== last.machine)
        ? 'fewest tasks'
        : last.rule,
  });
  const misplaced = events.filter(({ unnoticed }) => unnoticed !== undefined);
  const duplicates = events.filter(({ duplicateOn }) => duplicateOn !== undefined);
  return [
    t.tasks[last.what](groupOf(events)),
    ['checking', 'started'].includes(last.what) && last.isOutdated && isInProgress(last.update)
      ? t.notReached(groupOf(events.filter(({ isOutdated }) => isOutdated)).names, last.update !== 'updating')
      : [],
    misplaced.length > 0
      ? t.misplaced(
          groupOf(misplaced),
          misplaced.every(({ unnoticed }) => unnoticed === 'off'),
        )
      : [],
    duplicates.length > 0
      ? t.duplicates(
          groupOf(duplicates).names,
          sorted(duplicates.flatMap(({ duplicateOn = [] }) => duplicateOn)),
        )
      : [],
  ].flat();
}
