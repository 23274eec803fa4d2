// The host facilities that a manager may use: clock, network, disk and random streams. The world's host
// context implements this interface.

import type { ManagerCall, ManagerReply } from '../model/calls.ts';
import type { CallMessage, ReplyMessage } from '../model/messages.ts';
import type { NotSimulatedNote } from '../model/not-simulated.ts';
import type { Entry } from '../raft/index.ts';
import type { AddressBook } from '../sim/addresses.ts';
import type { Race } from '../sim/races.ts';
import type { StoreEvent } from '../store/event.ts';
import type { EntryData, ManagerRecord, ManagerTimer, PeerMessage } from './peer.ts';
import type { ReactorTimer } from './reactors.ts';

/** The last entry of a log. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/** Why a manager does not vote for a candidate. Managers are named by their hosts. */
export type VoteRefusal =
  | { readonly reason: 'voted'; readonly for: string }
  | { readonly reason: 'old log'; readonly own: LogEnd; readonly candidate: LogEnd }
  /** The manager already knows the leader of that term. */
  | { readonly reason: 'has leader'; readonly leader: string }
  /** The manager has heard from the leader within the base election timeout, and sends no response (R-R58). */
  | { readonly reason: 'lease'; readonly leader: string; readonly seconds: number }
  /** The manager is in a later term than the candidate, and sends no response (R-R59). */
  | { readonly reason: 'later term'; readonly term: number };

/** The events that a manager reports to observers. */
export type ManagerNote =
  | NotSimulatedNote
  | { readonly kind: 'raft.campaign'; readonly term: number; readonly preVote: boolean }
  | { readonly kind: 'raft.elected'; readonly term: number }
  /** All entries of earlier terms are applied: from now on the manager acts as leader (R-R22). */
  | { readonly kind: 'raft.announced'; readonly term: number }
  | { readonly kind: 'raft.deposed'; readonly term: number }
  | {
      readonly kind: 'raft.refused';
      readonly candidate: string;
      readonly term: number;
      readonly refusal: VoteRefusal;
    }
  /** Uncommitted entries were overwritten by entries from the leader of `term`. */
  | {
      readonly kind: 'raft.discarded';
      readonly entries: readonly Entry<EntryData>[];
      readonly leader: string;
      readonly term: number;
    }
  | { readonly kind: 'raft.member'; readonly change: 'added' | 'removed'; readonly host: string }
  /** The changes of an applied entry; only the leader reports them. */
  | { readonly kind: 'store.changed'; readonly index: number; readonly events: readonly StoreEvent[] };

export type ManagerBody = ManagerTimer | ReactorTimer;

export interface ManagerContext {
  readonly host: string;
  readonly addresses: AddressBook;
  now(): number;
  send(to: string, body: PeerMessage | CallMessage<ManagerCall> | ReplyMessage<ManagerReply>): void;
  later(delay: number, body: ManagerBody): number;
  cancel(timerId: number): void;
  random(stream: string, bound: number): number;
  /** Whether the run takes the harmful side of a race. Call it only where both sides are possible. */
  race(race: Race, subject: string): boolean;
  append(file: string, record: ManagerRecord): void;
  replace(file: string, records: readonly ManagerRecord[]): void;
  sync(body: ManagerTimer): void;
  readonly watched: boolean;
  note(note: ManagerNote): void;
  mix(value: number): void;
}
