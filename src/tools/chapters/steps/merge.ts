// Reduces the events of a chapter (a captioned section of a simulation) to about a dozen groups. Each group becomes one
// step of a presentation, with one sentence (step.ts).
//
// Only neighbours are merged, and never across a turning point, such as a fault or a failed task. So each event of a
// step has happened since the step before it, and the steps are in the order of their causes. Leaving a group out can
// make its neighbours meet: a rolling update of ten slots has a stop and a start for its first slot, and without the
// later stops, one step for the other nine starts.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { compareStrings } from '../../../lab/base/wording.ts';
import { isInProgress } from '../../../lab/observe/view-model/update-view.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import { faults } from '../entries.ts';
import { isEntryEvent, isTaskEvent, type StepEvent } from './step.ts';

type Kinds = readonly StepEvent['what'][];

/** With its caption at the start and the end, a chapter has at most 16 steps. */
export const maxGroups = 14;

const faultsAndEffects: Kinds = [
  ...faults,
  'higher-term',
  'steps-down',
  'no-leader',
  'quorum-lost',
  'quorum-back',
  'tasks-lost',
];
/** An event after one of these causes is no repetition, even if the same has happened earlier in the chapter. */
const causes: Kinds = [
  ...faults,
  'leads',
  'elected',
  'believed',
  'availability',
  'labels',
  'scaled',
  'update-started',
  'rolled-back',
];
const turningPoints: Kinds = [
  ...causes.filter((kind) => kind !== 'believed'),
  'unhealthy',
  'failed',
  'outage',
];
/** An event of the key's kind shares the step of the event just before it, if that step starts with a listed kind. */
const results: Partial<Record<StepEvent['what'], Kinds>> = {
  outage: ['unhealthy', 'stopped', 'failed', 'finished'],
  pending: ['excluded'],
};
/** Repetitions of these kinds of event are never shown. */
const shownOnce: Kinds = ['excluded', 'placed', 'checking', 'stopped', 'refused'];
/** With too many groups, repetitions of these kinds are left out in this order, and then their other groups. */
const dispensable: readonly Kinds[] = [
  ['note', 'object', 'container', 'asks', 'follows'],
  ['stopped', 'excluded', 'checking', 'appended', 'copied'],
  ['placed', 'voted', 'split'],
  ['started', 'finished', 'timeout', 'result', 'request'],
  ['refused', 'committed', 'unhealthy', 'failed', 'outage', 'pending'],
];

/** A run of neighbouring events that become one step. */
interface EventRun {
  readonly events: [StepEvent, ...StepEvent[]];
  /** The number of turning points up to its last event. */
  phase: number;
  /** Whether all its topics (`topicOf`) have already occurred since the last cause. */
  isRepetition: boolean;
}

export function lastOf<T>(group: Group<T>): T {
  return group.at(-1) ?? group[0];
}

/** Events with the same topic differ only in their machine, task or term, so that one sentence can state them. */
export function topicOf(event: StepEvent): string {
  const details = (): unknown => {
    if (isTaskEvent(event)) return [event.service, event.image, event.error];
    if (isEntryEvent(event)) return [event.index, event.term];
    switch (event.what) {
      case 'excluded':
      case 'outage':
        return event.service;
      case 'refused':
        return [event.candidate, event.refusal.reason];
      case 'result':
        return event.line;
      case 'request':
        return [event.trace.client, event.trace.target, event.trace.outcome];
      case 'tasks-lost':
      case 'timeout':
      case 'split':
        return '';
      default:
        return { ...event, at: 0, machine: '' };
    }
  };
  return JSON.stringify([event.what, details()]);
}

/** A task that is placed on a dead machine, or that runs twice, is never a mere repetition of another. */
function isRemarkable(event: StepEvent): boolean {
  return isTaskEvent(event) && (event.unnoticed ?? event.duplicateOn) !== undefined;
}

/** Returns a key that is equal for events that can share a step. */
function kindOf(event: StepEvent): string {
  const { what } = event;
  if (faultsAndEffects.includes(what)) return 'fault';
  if (what === 'timeout' || what === 'leads' || what === 'result') return JSON.stringify(event);
  if (what === 'request') return `${what} ${event.trace.client} ${event.trace.target}`;
  const isAnyService = [
    'checking',
    'started',
    'stopped',
    'finished',
    'failed',
    'created',
    'removed',
  ].includes(what);
  return isAnyService ? what : topicOf(event);
}

function areClose(earlier: StepEvent, later: StepEvent): boolean {
  const isSlow = isTaskEvent(later) || ['outage', 'believed', 'created', 'removed'].includes(later.what);
  return later.at - earlier.at < (isSlow ? 2 * second : 50 * millisecond);
}

function runsOf(events: readonly StepEvent[]): readonly EventRun[] {
  const runs: EventRun[] = [];
  let phase = 0;
  for (const event of events) {
    const run = runs.at(-1);
    if (turningPoints.includes(event.what)) phase += 1;
    const continues =
      run !== undefined &&
      areClose(lastOf(run.events), event) &&
      (kindOf(run.events[0]) === kindOf(event) || results[event.what]?.includes(run.events[0].what));
    if (continues) {
      run.events.push(event);
      run.phase = phase;
    } else runs.push({ events: [event], phase, isRepetition: false });
  }
  return runs;
}

/**
 * Returns a function that tells whether an election timeout led to a win, or to a refusal because of an old log. Such a
 * timeout must not count as a repetition of other timeouts.
 */
function campaignOutcomes(runs: readonly EventRun[]): (event: StepEvent) => string | undefined {
  const outcomes = new Map<string, string>();
  for (const event of runs.flatMap(({ events }) => events)) {
    if (event.what === 'leads' || event.what === 'elected')
      outcomes.set(`${event.machine} ${event.term}`, 'won');
    if (event.what === 'refused' && event.refusal.reason === 'old log')
      outcomes.set(`${event.candidate} ${event.term}`, 'refused');
  }
  return (event) => (event.what === 'timeout' ? outcomes.get(`${event.machine} ${event.term}`) : undefined);
}

/** The task or machine of an event. Empty for a timeout, so that the timeouts of all managers count as the same. */
function actorOf(event: StepEvent): string {
  if (isTaskEvent(event) && event.rule !== 'global') return event.task;
  return 'machine' in event && event.what !== 'timeout' ? (event.machine ?? '') : '';
}

/** Marks the repetitions. Of runs with the same topics and the same tasks or machines, it keeps the first and last. */
function withoutRepeats(runs: readonly EventRun[]): readonly EventRun[] {
  const outcomeOf = campaignOutcomes(runs);
  const seen = new Set<string>();
  let [cause, update]: readonly (StepEvent | undefined)[] = [];
  const keyed = runs.map((run) => {
    const [first] = run.events;
    // The nodes of a rack are marked down one by one, which counts as one cause.
    const isSameCause = cause && topicOf(cause) === topicOf(first) && first.at - cause.at < 10 * second;
    if (causes.includes(first.what) && !isSameCause) cause = first;
    if (first.what === 'update-started' || first.what === 'rolled-back') update = first;
    const topics = run.events.map((event) => {
      const since = isTaskEvent(event) && isInProgress(event.update) ? update : cause;
      return `${since?.at} ${topicOf(event)} ${isRemarkable(event)} ${outcomeOf(event)}`;
    });
    run.isRepetition = topics.every((topic) => seen.has(topic));
    for (const topic of topics) seen.add(topic);
    const isRestart = first.what === 'started' && first.nth > 1;
    return { run, key: [topics, run.events.map(actorOf).sort(compareStrings), isRestart] };
  });
  const kept = new Set(groupsOf(keyed, ({ key }) => key).flatMap((same) => [same[0].run, lastOf(same).run]));
  return runs.filter(
    (run) => kept.has(run) && !(run.isRepetition && run.events.every(({ what }) => shownOnce.includes(what))),
  );
}

/** Joins the runs that have become neighbours. */
function joined(runs: readonly EventRun[]): readonly EventRun[] {
  const result: EventRun[] = [];
  for (const run of runs) {
    const earlier = result.at(-1);
    const isSamePhase = earlier?.phase === run.phase;
    // Failures within a moment are one turning point.
    const continues =
      earlier !== undefined &&
      kindOf(earlier.events[0]) === kindOf(run.events[0]) &&
      (areClose(earlier.events[0], lastOf(run.events))
        ? isSamePhase || run.events[0].what === 'failed'
        : isSamePhase && earlier.isRepetition && run.isRepetition);
    if (!continues) result.push(run);
    else
      result[result.length - 1] = {
        events: [...earlier.events, ...run.events],
        phase: run.phase,
        isRepetition: earlier.isRepetition && run.isRepetition,
      };
  }
  return result;
}

function importanceOf({ events, isRepetition }: EventRun): number {
  const last = lastOf(events);
  const rank = dispensable.findIndex((kinds) => kinds.includes(last.what));
  // A won election is left out last, because a later step can show how the winner steps down.
  if (rank < 0) return 2 * dispensable.length + Number(last.what === 'leads' || last.what === 'elected');
  // Changes of further slots, as in an update, rank above other repetitions: they explain how the chapter ends.
  const isProgress =
    (last.what === 'started' || last.what === 'unhealthy') &&
    (last.nth === 1 || (isInProgress(last.update) && !last.isOutdated));
  if (isRepetition) return isProgress ? dispensable.length + 2 : rank;
  return dispensable.length + (events.some(isRemarkable) ? dispensable.length - 1 : rank);
}

/** @param events in order of time @returns at most `max` groups, in the same order */
export function merge(events: readonly StepEvent[], max = maxGroups): readonly Group<StepEvent>[] {
  let runs = joined(withoutRepeats(runsOf(events)));
  const outcomeOf = campaignOutcomes(runs);
  const weightOf = (run: EventRun): number =>
    outcomeOf(lastOf(run.events)) === 'won' ? 2 * dispensable.length - 1 : importanceOf(run);
  while (runs.length > max) {
    // Among equals, the middle of a chapter is left out first.
    const weights = runs.map((run, i, { length }) => weightOf(run) * length + Math.abs(i - length / 2));
    runs = joined(runs.toSpliced(weights.indexOf(Math.min(...weights)), 1));
  }
  return runs.map((run) => run.events);
}
