// Indexes the checks of all invariants by hook and event filter, so that an event reaches only the checks
// that asked for it.

import type { RaftMessage } from '../../manager/peer.ts';
import type { ManagerCall } from '../../model/calls.ts';
import type { Checks, EventFilter } from './invariant.ts';
import { type RaftField, raftFieldBits } from './raft-summary.ts';

type Hook = Exclude<keyof Checks, 'only'>;
type List<Name extends Hook> = readonly NonNullable<Checks[Name]>[];
type Lists<Names extends Hook> = { readonly [Name in Names]: List<Name> };
type MessageHook = 'arriving' | 'sent' | 'message';
type MessageChecks = Lists<MessageHook> & { readonly kind: RaftMessage['kind'] };

export class HookRegistry {
  /** All checks of each hook. */
  readonly byHook: Lists<Exclude<Hook, MessageHook | 'called'>>;
  readonly #all: readonly Checks[];
  readonly #byKind = new Map<RaftMessage['kind'], MessageChecks>();
  /** Caches the last lookup, because messages of one kind usually come in a row. */
  #last: MessageChecks | undefined;
  readonly #byMethod = new Map<ManagerCall['method'], List<'called'>>();
  /** By the set of changed fields; the key is negative for leaders. */
  readonly #byChange = new Map<number, List<'manager'>>();

  constructor(all: readonly Checks[]) {
    this.#all = all;
    this.byHook = {
      fault: this.#list('fault'),
      rephased: this.#list('rephased'),
      voteDecided: this.#list('voteDecided'),
      forcedNewCluster: this.#list('forcedNewCluster'),
      committed: this.#list('committed'),
      manager: this.#list('manager'),
      leaderEvent: this.#list('leaderEvent'),
      sessions: this.#list('sessions'),
      tick: this.#list('tick'),
      leaderTick: this.#list('leaderTick'),
      existingNode: this.#list('existingNode'),
      node: this.#list('node'),
      network: this.#list('network'),
      stranger: this.#list('stranger'),
      sampledMessage: this.#list('sampledMessage'),
      leadership: this.#list('leadership'),
      controlCall: this.#list('controlCall'),
      controlAnswer: this.#list('controlAnswer'),
      controlReply: this.#list('controlReply'),
    };
  }

  forMessage(kind: RaftMessage['kind']): Lists<MessageHook> {
    if (this.#last?.kind !== kind) this.#last = this.#byKind.get(kind) ?? this.#indexKind(kind);
    return this.#last;
  }

  forCall(method: ManagerCall['method']): List<'called'> {
    return this.#byMethod.get(method) ?? this.#indexMethod(method);
  }

  /** @param changed the changed fields, as a sum of `raftFieldBits` */
  forChange(changed: number, isLeader: boolean): List<'manager'> {
    const key = isLeader ? -changed : changed;
    return this.#byChange.get(key) ?? this.#indexChange(key);
  }

  #indexKind(kind: RaftMessage['kind']): MessageChecks {
    const lists = {
      kind,
      arriving: this.#list('arriving', ({ arriving }) => arriving?.includes(kind)),
      sent: this.#list('sent', ({ sent }) => sent?.includes(kind)),
      message: this.#list('message', ({ message }) => message?.includes(kind)),
    };
    this.#byKind.set(kind, lists);
    return lists;
  }

  #indexMethod(method: ManagerCall['method']): List<'called'> {
    const list = this.#list('called', ({ called }) => called?.includes(method));
    this.#byMethod.set(method, list);
    return list;
  }

  #indexChange(key: number): List<'manager'> {
    const hasChanged = (field: RaftField): boolean => (Math.abs(key) & raftFieldBits[field]) !== 0;
    const list = this.#list('manager', ({ manager, leader }) =>
      manager === undefined && leader === undefined
        ? undefined
        : [...(manager ?? []), ...((key < 0 && leader) || [])].some(hasChanged),
    );
    this.#byChange.set(key, list);
    return list;
  }

  /** @param matches tests an event filter; returns undefined if the filter does not restrict this hook */
  #list<Name extends Hook>(name: Name, matches?: (only: EventFilter) => boolean | undefined): List<Name> {
    const list: NonNullable<Checks[Name]>[] = [];
    for (const checks of this.#all) {
      const check = checks[name];
      if (check !== undefined && (checks.only && matches?.(checks.only)) !== false) list.push(check);
    }
    return list;
  }
}
