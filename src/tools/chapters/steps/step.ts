// A step is an event of a run that a teacher would stop at. The presentation and the lessons show one sentence for it.
// Times are virtual, in microseconds.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import type { machineOutage } from '../../../lab/observe/cause/outages.ts';
import type { SwarmEvent } from '../../../lab/observe/timeline/swarm-event.ts';
import type { RequestTrace, TraceOutcome } from '../../../lab/observe/view-model/network/network-view.ts';
import type { DiagramSubject } from '../../../lab/observe/view-model/subject.ts';
import type { Caption, SavedEntry } from '../../../lab/session/plan/narration.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import type { FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import type { UpdateConfig } from '../../../simulation/model/spec.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';

export interface Step {
  /** The time of `event`. */
  readonly at: number;
  /** The index of its chapter. A run without chapters is divided at its commands and faults. */
  readonly chapter: number;
  readonly event: StepEvent;
  /** The events that are merged into this step, oldest first. The last is `event`. */
  readonly merged: Group<StepEvent>;
  /** What the step's picture shows. Empty if it shows all machines. */
  readonly subjects: readonly DiagramSubject[];
  /** The docker commands that caused the events. If `areCause` is false, they only came just before the events. */
  readonly commands?: { readonly lines: readonly string[]; readonly areCause: boolean };
  /** The services whose tasks wait for a node at this time. Set only in a presentation. */
  readonly waiting?: readonly Refusal[];
  /** Set only in a presentation, and only if memory gets scarce in the run. */
  readonly memory?: readonly MachineMemory[];
}

export interface MachineMemory {
  readonly machine: string;
  /** The tasks whose programs have a stated use of memory. */
  readonly tasks: readonly { readonly name: string; readonly bytes: number }[];
  readonly neededBytes: number;
  readonly totalBytes: number;
}

export type StepEvent = SwarmEvent | RaftEvent | ServiceEvent | RequestEvent | NarrationEvent;

/** The details of Raft that the timeline leaves out. */
export type RaftEvent = { readonly at: number; readonly machine: string; readonly term: number } & (
  | Timeout
  | { readonly what: 'voted'; readonly candidate: string }
  /** A candidate has counted a majority. The timeline's `leads` follows when it has committed its first entry. */
  | { readonly what: 'elected'; readonly votes: number; readonly managers: number }
  /** The leader of an earlier term has not stepped down yet. */
  | { readonly what: 'two-leaders'; readonly rival: string; readonly rivalTerm: number }
  /** A leader gets a message with this higher term, and so will step down. */
  | { readonly what: 'higher-term'; readonly sender: string; readonly isReply: boolean }
  /** A manager that has missed an election learns who won it. */
  | { readonly what: 'follows'; readonly leader: string }
  | EntryProgress
);

/** How many managers there are, and how many of them `machine` reaches, including itself. */
interface Reach {
  readonly managers: number;
  readonly reachable: number;
}

interface Timeout extends Reach {
  readonly what: 'timeout';
  /** There is no leader, and this is the first timeout of a running manager since the last election was won. */
  readonly isFirst: boolean;
  /** The manager was already a candidate. */
  readonly isRepeated: boolean;
  /** The managers that are reachable again, but to which this manager has not reconnected yet (R-R231). */
  readonly unconnected: readonly string[];
}

/** The log entry of a docker command. `holders` counts the managers that have it, including `machine`. */
interface EntryProgress extends Reach {
  readonly what: 'appended' | 'copied' | 'committed';
  readonly index: number;
  readonly command: string;
  /** The name of the object that the command changes. */
  readonly subject: string;
  readonly holders: number;
  /** At a commit, the manager whose acknowledgement has completed the majority. */
  readonly sender?: string;
}

/**
 * An event of a service. `at` is when the managers record it, unless only a machine knows of it. `update` is the
 * service's update status at that time.
 */
export type ServiceEvent = {
  readonly at: number;
  readonly service: string;
  readonly update: UpdateState | undefined;
} & (
  | {
      readonly what: 'update-started';
      readonly image: string;
      readonly formerImage: string;
      readonly config: UpdateConfig;
    }
  /** The nodes that cannot take a new task, under the first filter that rejects each. */
  | {
      readonly what: 'excluded';
      readonly reasons: readonly Exclusion[];
      /** The number of all machines. */
      readonly machineCount: number;
      /** The scheduler has tried to place the task, and found no node. */
      readonly isUnplaced: boolean;
    }
  /** No container of the service is healthy any more. A global service has no `replicas`. */
  | { readonly what: 'outage'; readonly replicas: number | undefined }
  | TaskChange
);

export interface Exclusion {
  /** The filter that rejects the machines. In place of `ready`, it is the state of a down or inactive node. */
  readonly reason: FilterName | 'down' | 'drain' | 'pause';
  /** The constraints that these machines do not meet. Empty for another reason. */
  readonly constraints: readonly string[];
  readonly machines: readonly string[];
}

/** The nodes that refuse a task of a service. */
export interface Refusal {
  readonly service: string;
  readonly reasons: readonly Exclusion[];
}

/** In a larger swarm, a machine's card has no room to say why it refuses a task, so the step's sentence says it. */
export const maxMachinesWithReasons = 8;

interface TaskChange {
  /** Only its machine knows that a container waits for its health check (`checking`), or has become `unhealthy`. */
  readonly what: 'placed' | 'checking' | 'started' | 'unhealthy' | 'stopped' | 'finished' | 'failed';
  /** How often its slot has changed in this way with this image, including now. */
  readonly nth: number;
  readonly task: string;
  readonly taskId: string;
  readonly machine: string;
  readonly image: string;
  /** The image that ran in its slot before, if that was another one. */
  readonly replaced: string | undefined;
  /** Whether another task of its slot runs and is meant to: the old one at a start, or the new one at a stop. */
  readonly sharesSlot: boolean;
  /** Whether the service has another image by now. */
  readonly isOutdated: boolean;
  /** Docker's error message, or empty. */
  readonly error: string;
  readonly isRejected: boolean;
  /** How the scheduler chooses its node. */
  readonly rule: 'global' | 'only node' | 'spread' | 'fewest failures' | 'fewest tasks';
  /** Set for a placement that follows a spread preference. */
  readonly spread?: Spread | undefined;
  /** For a placement: the outage of the chosen machine, if the managers have not marked it as down yet. */
  readonly unnoticed?: ReturnType<typeof machineOutage>;
  /** At a start, the machine that is marked as down, but still runs the slot's former task. */
  readonly duplicateOn?: string | undefined;
}

/** The tasks of a service for each value of the label of its first preference. A missing label has an empty value. */
export interface Spread {
  readonly label: string;
  readonly shares: readonly { readonly value: string; readonly tasks: number }[];
}

export type RequestEvent = { readonly at: number; readonly trace: RequestTrace } & (
  | { readonly what: 'request' }
  | LoadEnd
);

/** A stream has sent its last request. `trace` and `others` are its latest requests with each outcome. */
interface LoadEnd {
  readonly what: 'load';
  readonly others: readonly RequestTrace[];
  readonly sent: number;
  readonly totals: readonly (readonly [outcome: TraceOutcome, requests: number])[];
}

type NarrationEvent =
  | Extract<SavedEntry, { readonly what: 'result' | 'note' }>
  | ({ readonly at: number } & (
      | /** An `opening` is the caption at the start of its chapter, before what it describes has happened. */
      ({ readonly what: 'opening' | 'caption' } & Pick<Caption, 'text' | 'zh'>)
      /** The state at the end of a chapter, a while after its last step. */
      | { readonly what: 'chapter-end' }
      | { readonly what: 'violated'; readonly property: string }
      | { readonly what: 'start' }
      /** `failures` says why the run has failed, if it has. */
      | { readonly what: 'end'; readonly failures: readonly string[] }
    ));

export type TaskEvent = ServiceEvent & TaskChange;
export type TimeoutEvent = RaftEvent & Timeout;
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

/** In characters. A longer note would not fit above the picture. */
const maxNote = 200;

/** The text that an event shows in place of a picture. */
export function printedBy(event: StepEvent): string | undefined {
  if (event.what === 'result') return `$ ${event.line}\n${event.output}${event.omitted > 0 ? '\n…' : ''}`;
  if (event.what === 'end' && event.failures.length > 0) return event.failures.join('\n');
  return event.what === 'note' && event.text.length > maxNote ? event.text : undefined;
}

/** The requests that the picture of a step draws. Requests with the same path are drawn as one, with a count. */
export function requestsOf({ event, merged }: Step): readonly RequestTrace[] {
  if (event.what === 'load') return [event.trace, ...event.others];
  const traces = merged.flatMap((each) => (each.what === 'request' ? each.trace : []));
  return groupsOf(traces, ({ steps }) => steps).map((same) => ({ ...same[0], count: same.length }));
}

/** The machines that the sentence of a step names or counts. */
export function machinesOf({ merged }: Step): readonly string[] {
  return [...new Set(merged.flatMap(machinesIn))].sort(compareNatural);
}

/** The manager whose message has caused an event. Empty if there is none. */
export function senderOf(event: StepEvent): string {
  if (event.what === 'refused') return event.candidate;
  return 'leader' in event ? event.leader : 'sender' in event ? (event.sender ?? '') : '';
}

function machinesIn(event: StepEvent): readonly string[] {
  if (event.what === 'excluded') return event.reasons.flatMap(({ machines }) => machines);
  if (event.what === 'split') return event.candidates.map(({ name }) => name);
  if (event.what === 'fault') {
    const { fault } = event;
    return 'host' in fault ? [fault.host] : 'from' in fault ? [fault.from, fault.to].flat() : [];
  }
  return [
    ('machine' in event && event.machine) || [],
    event.what === 'higher-term' ? event.sender : [],
    'candidate' in event ? event.candidate : [],
    'leader' in event ? event.leader : [],
    'rival' in event ? event.rival : [],
    (isTaskEvent(event) && event.duplicateOn) || [],
  ].flat();
}
