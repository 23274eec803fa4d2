// The main events of a run as data. Times are virtual, in microseconds.

import type { CountedFailure } from '../../../simulation/cluster/waits.ts';
import type { VoteRefusal } from '../../../simulation/manager/context.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { ContainerChange } from '../plain-containers.ts';
import type { DiscardedEntries } from '../raft/entry-summary.ts';
import type { Restored } from '../view-model/restored.ts';
import type { DataLackView, MachineViewModel, SplitVote } from '../view-model/view-model.ts';

/** The timeline of a run. `Extra` is the type of the events that a subclass of `SwarmTimeline` adds. */
export interface SwarmMarks<Extra> {
  /** Terms with their leaders, oldest first. Between two terms there was no leader. */
  readonly terms: readonly Readonly<Term>[];
  readonly timelineEvents: readonly (SwarmEvent | Extra)[];
  /** Periods in which an update is in progress or tasks are starting. */
  readonly busy: readonly Span[];
  /** Periods in which fewer tasks run than desired. */
  readonly missing: readonly Span[];
  /** The downtimes that have ended, oldest first. Default: none. */
  readonly downtimes?: readonly Downtime[];
}

export interface Term {
  readonly from: number;
  to?: number;
  readonly term: number;
  readonly leader: string;
}

/** A period in which a service had no healthy container. */
export interface Downtime extends Required<Span> {
  readonly service: string;
}

export interface Span {
  readonly from: number;
  readonly to?: number;
}

/** `eventSentence` of each catalogue turns an event into text. */
export type SwarmEvent = { readonly at: number } & (
  | { readonly what: 'line'; readonly machine: string; readonly line: string; readonly clicked: boolean }
  | {
      readonly what: 'created' | 'removed';
      readonly service: string;
      /** Absent for a global service or job. */
      readonly wanted?: number;
      readonly stack?: string;
    }
  /** Several services of a stack that were created or removed at once. Only the page combines them. */
  | {
      readonly what: 'stack';
      readonly stack: string;
      readonly change: 'created' | 'removed';
      readonly services: number;
    }
  /** A change of a service other than its image or its replicas. */
  | { readonly what: 'reconfigured'; readonly service: string }
  /** The scheduler finds no node for a task of the service. */
  | { readonly what: 'pending'; readonly service: string }
  /** Tasks that ran on a machine when it lost power. */
  | { readonly what: 'tasks-lost'; readonly machine: string; readonly tasks: readonly string[] }
  /** Tasks of a node that is down or drained run again on other machines. */
  | {
      readonly what: 'moved';
      readonly from: string;
      readonly to: readonly string[];
      readonly tasks: readonly string[];
    }
  /** A slot begins to run without its data, or does so on another machine than before. */
  | ({ readonly what: 'without-data' } & DataLackView)
  | ({ readonly what: 'data-back' } & Omit<DataLackView, 'data'>)
  | { readonly what: 'initialized' | 'joined' | 'left' | 'node-removed'; readonly machine: string }
  /** `docker swarm init --force-new-cluster`. `discarded`: the uncommitted entries of the manager's log. */
  | { readonly what: 'forced'; readonly machine: string; readonly discarded?: DiscardedEntries }
  | {
      readonly what: 'availability';
      readonly machine: string;
      readonly availability: MachineViewModel['availability'];
    }
  | { readonly what: 'role'; readonly machine: string; readonly role: 'manager' | 'worker' }
  /** `labels` are new or changed, and `removed` are keys. */
  | {
      readonly what: 'labels';
      readonly machine: string;
      readonly labels: readonly string[];
      readonly removed: readonly string[];
    }
  | {
      readonly what: 'object';
      readonly action: 'create' | 'remove';
      readonly kind: 'network' | 'secret' | 'config' | 'volume';
      readonly name: string;
    }
  | { readonly what: 'quorum-lost' }
  /** A majority is up and connected again. */
  | { readonly what: 'quorum-back'; readonly hasLeader: boolean }
  | { readonly what: 'scaled'; readonly service: string; readonly from: number; readonly to: number }
  | { readonly what: 'updated'; readonly service: string; readonly image: string }
  | {
      readonly what: 'rolled-back';
      readonly service: string;
      readonly restored: Restored;
      readonly by: 'user' | 'updater';
      readonly failure?: CountedFailure;
    }
  /** All tasks of a service run. */
  | { readonly what: 'whole'; readonly service: string; readonly running: number; readonly wanted: number }
  | {
      readonly what: 'update-ended';
      readonly service: string;
      readonly how: 'completed' | 'paused' | 'rollback_paused' | 'rollback_completed';
      readonly failure?: CountedFailure;
    }
  | { readonly what: 'task-failed'; readonly task: string; readonly machine: string; readonly error: string }
  | { readonly what: 'power-lost' | 'power-back' | 'cut-off'; readonly machine: string }
  | { readonly what: 'daemon-stopped' | 'daemon-started'; readonly machine: string }
  | ({ readonly what: 'container' } & ContainerChange)
  /** The first use of an image that exists only because the registry has one for every name. */
  | { readonly what: 'unknown-image'; readonly image: string }
  /** All links are restored. */
  | { readonly what: 'healed' }
  /** Any other fault, as `lab` describes it. */
  | { readonly what: 'fault'; readonly text: string; readonly fault: Fault }
  /** The managers' view of a node has changed. */
  | { readonly what: 'believed'; readonly machine: string; readonly belief: 'ready' | 'down' | 'unknown' }
  | { readonly what: 'asks'; readonly machine: string; readonly term: number; readonly isPreVote?: true }
  | {
      readonly what: 'leads';
      readonly machine: string;
      readonly term: number;
      /** The managers that have voted for it, and the number of all managers. Absent for a single manager. */
      readonly votes?: { readonly voters: readonly string[]; readonly of: number };
    }
  | { readonly what: 'no-leader' }
  /** A leader has learned of `higherTerm`, or else has noticed that it reaches no majority. */
  | { readonly what: 'steps-down'; readonly machine: string; readonly higherTerm?: number }
  /** `lab timeout` has made a manager's election timeout expire. */
  | { readonly what: 'timed-out'; readonly machine: string }
  | {
      readonly what: 'refused';
      readonly machine: string;
      readonly candidate: string;
      readonly term: number;
      readonly refusal: VoteRefusal;
    }
  | ({ readonly what: 'split' } & SplitVote)
  | ({ readonly what: 'discarded'; readonly machine: string; readonly leader: string } & DiscardedEntries)
);
