// A step is an event of a run that a teacher would stop at. The presentation and the lessons show one sentence for it.
// Times are virtual, in microseconds.

import type { Group } from '../../../lab/base/groups.ts';
import type { SwarmEvent } from '../../../lab/observe/timeline/swarm-event.ts';
import type { DiagramSubject } from '../../../lab/observe/view-model/subject.ts';
import type { Caption, SavedEntry } from '../../../lab/session/plan/narration.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import type { FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';

export interface Step {
  /** The time of `event`. */
  readonly at: number;
  /** The index of its chapter. A run without chapters is divided at its commands and faults. */
  readonly chapter: number;
  readonly event: StepEvent;
  /** The events that are merged into this step, oldest first. The last is `event`. */
  readonly merged: Group<StepEvent>;
  /** What its picture shows. Empty for all machines. */
  readonly subjects: readonly DiagramSubject[];
}

export type StepEvent = SwarmEvent | RaftEvent | ServiceEvent | NarrationEvent;

/** The details of Raft that the timeline leaves out. */
export type RaftEvent = { readonly at: number; readonly machine: string; readonly term: number } & (
  | /** `isFirst`: there is no leader, and the timeout of no other running manager has expired since the last one won. */
  { readonly what: 'timeout'; readonly isFirst: boolean }
  | { readonly what: 'voted'; readonly candidate: string }
  /** A manager that has missed an election learns who won it. */
  | { readonly what: 'follows'; readonly leader: string }
  | EntryProgress
);

/** The log entry of a docker command. `holders` counts the managers that have it, including `machine`. */
interface EntryProgress {
  readonly what: 'appended' | 'copied' | 'committed';
  readonly index: number;
  readonly command: string;
  readonly holders: number;
  readonly managers: number;
}

/** At the time at which the managers record it. `update` is the update status of the service at that time. */
export type ServiceEvent = {
  readonly at: number;
  readonly service: string;
  readonly update: UpdateState | undefined;
} & (
  | { readonly what: 'update-started'; readonly image: string; readonly formerImage: string }
  /** The nodes that cannot take a new task, under the first filter that rejects each. */
  | {
      readonly what: 'excluded';
      readonly reasons: readonly Exclusion[];
      readonly constraints: readonly string[];
    }
  | TaskChange
);

export interface Exclusion {
  /** A filter. In place of `ready`, a node that is down or not active has that state. */
  readonly reason: FilterName | 'down' | 'drain' | 'pause';
  readonly machines: readonly string[];
}

interface TaskChange {
  readonly what: 'placed' | 'started' | 'stopped' | 'finished' | 'failed';
  /** How often its slot has changed in this way with this image, including now. */
  readonly nth: number;
  readonly task: string;
  readonly machine: string;
  readonly image: string;
  /** The image that ran in its slot before, if that was another one. */
  readonly replaced: string | undefined;
  /** Whether another task of its slot runs and is meant to: the old one at a start, or the new one at a stop. */
  readonly sharesSlot: boolean;
  /** Docker's, or empty. */
  readonly error: string;
  readonly isRejected: boolean;
  /** How the scheduler chooses its node. */
  readonly rule: 'global' | 'spread' | 'fewest failures' | 'fewest tasks';
}

type NarrationEvent =
  | Extract<SavedEntry, { readonly what: 'result' | 'note' }>
  | ({ readonly at: number } & (
      | /** An `opening` is the caption at the start of its chapter, before what it describes has happened. */
      ({ readonly what: 'opening' | 'caption' } & Pick<Caption, 'text' | 'zh'>)
      | { readonly what: 'violated'; readonly property: string }
      | { readonly what: 'start' | 'end' }
    ));

export type TaskEvent = ServiceEvent & TaskChange;
export type EntryEvent = RaftEvent & EntryProgress;

export function isTaskEvent(event: StepEvent): event is TaskEvent {
  return 'rule' in event;
}

export function isEntryEvent(event: StepEvent): event is EntryEvent {
  return 'holders' in event;
}

export function isOnMajority({ holders, managers }: Pick<EntryEvent, 'holders' | 'managers'>): boolean {
  return 2 * holders > managers;
}

/** Characters. A longer note would not fit above the picture. */
const maxNote = 200;

/** The text that an event shows in place of a picture. */
export function printedBy(event: StepEvent): string | undefined {
  if (event.what === 'result') return `$ ${event.line}\n${event.output}${event.omitted > 0 ? '\n…' : ''}`;
  return event.what === 'note' && event.text.length > maxNote ? event.text : undefined;
}

/** The machines that the events of a step are about. */
export function machinesOf({ merged }: Step): readonly string[] {
  const names = merged.flatMap((event) => {
    if (event.what === 'excluded') return event.reasons.flatMap(({ machines }) => machines);
    return 'machine' in event ? event.machine : [];
  });
  return [...new Set(names)].sort(compareNatural);
}
