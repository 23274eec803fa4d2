// Reduces the events of a chapter to about a dozen groups, one for each step.
//
// Events of one kind that happen together form a group. Of groups that repeat, the first stays, and the others
// become one. So a rolling update of ten slots has a stop and a start for its first slot, and one step for the other
// nine. If there are still too many groups, the least important ones are left out.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import { isEntryEvent, isTaskEvent, type StepEvent } from './step.ts';

type Kinds = readonly StepEvent['what'][];

/** With its caption at the start and the end, a chapter has at most 13 steps. */
export const maxGroups = 11;

export const faults: Kinds = [
  'power-lost',
  'power-back',
  'daemon-stopped',
  'daemon-started',
  'cut-off',
  'healed',
  'fault',
];
const faultEffects: Kinds = ['steps-down', 'no-leader', 'quorum-lost', 'quorum-back', 'tasks-lost'];
/** Only the first group of each is shown. */
const shownOnce: Kinds = ['excluded', 'placed', 'stopped', 'refused'];
const repeating: Kinds = ['timeout', 'split', 'started', 'failed', 'finished', 'result'];
/** The kinds that are left out when there are too many groups, in this order. */
const dispensable: readonly Kinds[] = [
  ['note', 'placed', 'object', 'labels', 'container'],
  ['stopped', 'asks', 'created', 'follows'],
  ['excluded', 'voted', 'refused', 'started', 'finished', 'split'],
  ['timeout', 'believed', 'result', 'failed', 'pending'],
];

/** Events with the same key can share a sentence. */
function keyOf(event: StepEvent): unknown {
  const { what } = event;
  if (isTaskEvent(event)) return [what, event.service, event.image, event.error];
  if (isEntryEvent(event)) return [what, event.index, event.term];
  if (faults.includes(what) || faultEffects.includes(what)) return 'fault';
  switch (event.what) {
    case 'timeout':
      return [what, event.machine];
    case 'voted':
      return [what, event.candidate, event.term];
    case 'refused':
      return [what, event.candidate, event.refusal.reason];
    case 'excluded':
    case 'update-started':
      return [what, event.service];
    case 'result':
      return [what, event.line];
    case 'leads':
    case 'note':
      return event;
    default:
      return what;
  }
}

function burstsOf(alike: Group<StepEvent>): Group<StepEvent>[] {
  const window = isTaskEvent(alike[0]) ? 2 * second : 50 * millisecond;
  const bursts: [StepEvent, ...StepEvent[]][] = [];
  for (const event of alike) {
    const burst = bursts.at(-1);
    if (burst !== undefined && event.at - burst[0].at < window) burst.push(event);
    else bursts.push([event]);
  }
  const [first, next, ...rest] = bursts;
  if (first === undefined || next === undefined) return bursts;
  if (shownOnce.includes(first[0].what)) return [first];
  return repeating.includes(first[0].what) ? [first, [...next, ...rest.flat()]] : bursts;
}

export function lastOf(group: Group<StepEvent>): StepEvent {
  return group.at(-1) ?? group[0];
}

/** @param events in order of time @returns the groups in the order of their last events */
export function merge(events: readonly StepEvent[]): readonly Group<StepEvent>[] {
  const order = new Map(events.map((event, i) => [event, i]));
  const position = (group: Group<StepEvent>): number => order.get(lastOf(group)) ?? 0;
  return groupsOf(events, keyOf)
    .flatMap(burstsOf)
    .sort((a, b) => position(a) - position(b));
}

/** Within a rank, the middle of a chapter is left out first. */
export function mostImportant(groups: readonly Group<StepEvent>[]): readonly Group<StepEvent>[] {
  const weighted = groups.map((group, i) => {
    const rank = dispensable.findIndex((kinds) => kinds.includes(group[0].what));
    return { group, i, rank: rank < 0 ? dispensable.length : rank, edge: Math.min(i, groups.length - 1 - i) };
  });
  return weighted
    .sort((a, b) => b.rank - a.rank || a.edge - b.edge)
    .slice(0, maxGroups)
    .sort((a, b) => a.i - b.i)
    .map(({ group }) => group);
}
