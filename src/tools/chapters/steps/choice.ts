// Chooses the events of a chapter that get a step (see step.ts).

import { type Group, groupsOf } from '../../../lab/base/groups.ts';

import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { maxGroups, merge } from './merge.ts';
import { type EntryEvent, isEntryEvent, isOnMajority, type ServiceEvent, type StepEvent } from './step.ts';

/** The kinds of event that get no step. Other events, or the volumes in the picture, show the same. */
const unlisted: readonly StepEvent['what'][] = [
  'line',
  'whole',
  'moved',
  'task-failed',
  'unknown-image',
  'without-data',
  'data-back',
];
/** The number of commands in a chapter whose log entries are followed. */
const maxEntries = 2;

/** The log entry of a run's first command, and each term's first entry that is committed without some managers. */
export function exampleEntries(events: readonly StepEvent[]): readonly EntryEvent[] {
  const entries = events.filter(isEntryEvent);
  const partial = entries.filter(
    ({ what, reachable, managers }) => what === 'committed' && reachable < managers,
  );
  return [...entries.slice(0, 1), ...groupsOf(partial, ({ term }) => term).map(([first]) => first)];
}

/** Chooses and groups the events. An entry's replication is shown if it is the topic, is held up, or is an example. */
export function chosenGroups(
  events: readonly StepEvent[],
  examples: readonly EntryEvent[],
  isAboutEntries = false,
): readonly Group<StepEvent>[] {
  const notable = new Set(notableEvents(events));
  const logged = groupsOf(events.filter(isEntryEvent), ({ index, term }) => [index, term]);
  const withEntries = (shown: readonly EntryEvent[]): readonly StepEvent[] => {
    const progress = new Set<StepEvent>(
      logged
        .filter((entry) => isAboutEntries || isHeldUp(entry) || entry.some((each) => shown.includes(each)))
        .slice(0, maxEntries)
        .flatMap((entry) => progressOf(entry[0], entry)),
    );
    return events.filter((event) => notable.has(event) || progress.has(event));
  };
  // The first command is followed only if the chapter has room.
  const all = merge(withEntries(examples), maxGroups + 1);
  return all.length <= maxGroups ? all : merge(withEntries(examples.slice(1)));
}

/** The events of one log entry: its append on the leader, its copies up to a majority, and its commit. */
export function progressOf({ index, term }: EntryEvent, events: readonly StepEvent[]): readonly EntryEvent[] {
  return events
    .filter(isEntryEvent)
    .filter((event) => event.index === index && event.term === term)
    .filter(
      ({ what, holders, managers }) => what !== 'copied' || !isOnMajority({ holders: holders - 1, managers }),
    );
}

/** @param entry the events of one entry in the chapter */
function isHeldUp(entry: Group<EntryEvent>): boolean {
  const [first] = entry;
  const commit = entry.find(({ what }) => what === 'committed');
  return first.what !== 'appended' || commit === undefined || commit.at - first.at > second;
}

/** Whether an update is in progress or paused. The steps then show slots, and leave out the choice of nodes. */
function isUpdating({ update }: ServiceEvent): boolean {
  return update !== undefined && !update.endsWith('completed');
}

/** The events that get a step, except those of log entries. Only the first campaign and first win show each vote. */
function notableEvents(events: readonly StepEvent[]): readonly StepEvent[] {
  const campaigns = ['asks', 'leads'].flatMap((kind) => events.find(({ what }) => what === kind) ?? []);
  const isDetailed = (candidate: string, term: number): boolean =>
    campaigns.some(
      (each) => 'term' in each && each.term === term && 'machine' in each && each.machine === candidate,
    );
  const isFollowedBy = (event: StepEvent, isNext: (next: StepEvent) => boolean): boolean =>
    events.some((next) => next.at >= event.at && next.at - event.at < second && isNext(next));
  // A leader changes the logs of others before it acts as one. If a step shows that, the win has to come first.
  const earlyWins = events
    .filter((event) => event.what === 'elected')
    .filter((win) =>
      isFollowedBy(win, (next) => next.what === 'discarded' || (isEntryEvent(next) && next.term < win.term)),
    );
  return events.filter((event) => {
    switch (event.what) {
      // A winner can lose its term before it has acted as a leader.
      case 'elected':
        return (
          earlyWins.includes(event) ||
          !events.some((next) => next.what === 'leads' && next.term === event.term)
        );
      case 'leads':
        return !earlyWins.some(({ term }) => term === event.term);
      // Skip the vote request if the step of the timeout has already said which managers the candidate cannot ask.
      case 'asks':
        return (
          isDetailed(event.machine, event.term) &&
          !events.some(
            (each) =>
              each.what === 'timeout' &&
              each.machine === event.machine &&
              each.term === event.term &&
              each.unconnected.length > 0,
          )
        );
      case 'refused':
        return event.refusal.reason !== 'later term' || isDetailed(event.candidate, event.term);
      case 'voted':
        return (
          isDetailed(event.candidate, event.term) &&
          !events.some((win) => win.what === 'elected' && win.term === event.term && win.at <= event.at)
        );
      case 'updated':
      case 'reconfigured':
        return !isFollowedBy(
          event,
          (next) => next.what === 'update-started' && next.service === event.service,
        );
      // Skip the wait for the health check if the container exits at once.
      case 'checking':
        return !isFollowedBy(
          event,
          (next) => next.what === 'failed' && next.task === event.task && next.image === event.image,
        );
      // Skip lost tasks just before an election, because the picture of an election shows no tasks.
      case 'tasks-lost':
        return !isFollowedBy(event, ({ what }) => what === 'no-leader');
      case 'excluded':
        // The reasons why no node fits are shown only together with the step that says that the task is pending.
        if (event.isUnplaced)
          return isFollowedBy(
            event,
            (next) => next.what === 'pending' && next.at === event.at && next.service === event.service,
          );
        return (
          !isUpdating(event) &&
          !isFollowedBy(
            event,
            (next) => next.what === 'excluded' && next.isUnplaced && equalData(next.reasons, event.reasons),
          )
        );

      case 'placed':
        return !isUpdating(event) || event.unnoticed !== undefined;
      default:
        return !unlisted.includes(event.what) && !isEntryEvent(event);
    }
  });
}
