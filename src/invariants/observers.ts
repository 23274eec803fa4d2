// The checks of all invariants, sorted by what they want to be told, so that an event reaches only those that it concerns.

import type { RaftMessage } from '../manager/peer.ts';
import type { ManagerCall } from '../model/calls.ts';
import { type Aspect, aspects } from './course.ts';
import type { Checks, Interests } from './invariant.ts';

type Hook = Exclude<keyof Checks, 'only'>;
type List<Name extends Hook> = readonly NonNullable<Checks[Name]>[];
type Lists<Names extends Hook> = { readonly [Name in Names]: List<Name> };
type OfMessages = 'arriving' | 'sent' | 'message';
type OfKind = Lists<OfMessages> & { readonly kind: RaftMessage['kind'] };

export class Observers {
  /** All checks of each hook. */
  readonly of: Lists<Exclude<Hook, OfMessages | 'called'>>;
  readonly #all: readonly Checks[];
  readonly #byKind = new Map<RaftMessage['kind'], OfKind>();
  /** Messages of one kind mostly come in a row. */
  #last: OfKind | undefined;
  readonly #byMethod = new Map<ManagerCall['method'], List<'called'>>();
  /** By the set of aspects; negative for leaders. */
  readonly #byChange = new Map<number, List<'manager'>>();

  constructor(all: readonly Checks[]) {
    this.#all = all;
    this.of = {
      fault: this.#list('fault'),
      asked: this.#list('asked'),
      forced: this.#list('forced'),
      committed: this.#list('committed'),
      manager: this.#list('manager'),
      leads: this.#list('leads'),
      sessions: this.#list('sessions'),
      tick: this.#list('tick'),
      leaderTick: this.#list('leaderTick'),
      found: this.#list('found'),
      node: this.#list('node'),
      network: this.#list('network'),
      handed: this.#list('handed'),
      office: this.#list('office'),
      answered: this.#list('answered'),
    };
  }

  ofMessage(kind: RaftMessage['kind']): Lists<OfMessages> {
    if (this.#last?.kind !== kind) this.#last = this.#byKind.get(kind) ?? this.#sortByKind(kind);
    return this.#last;
  }

  ofCall(method: ManagerCall['method']): List<'called'> {
    return this.#byMethod.get(method) ?? this.#sortByMethod(method);
  }

  /** @param changed a set of aspects */
  ofChange(changed: number, leads: boolean): List<'manager'> {
    const key = leads ? -changed : changed;
    return this.#byChange.get(key) ?? this.#sortByChange(key);
  }

  #sortByKind(kind: RaftMessage['kind']): OfKind {
    const lists = {
      kind,
      arriving: this.#list('arriving', ({ arriving }) => arriving?.includes(kind)),
      sent: this.#list('sent', ({ sent }) => sent?.includes(kind)),
      message: this.#list('message', ({ message }) => message?.includes(kind)),
    };
    this.#byKind.set(kind, lists);
    return lists;
  }

  #sortByMethod(method: ManagerCall['method']): List<'called'> {
    const list = this.#list('called', ({ called }) => called?.includes(method));
    this.#byMethod.set(method, list);
    return list;
  }

  #sortByChange(key: number): List<'manager'> {
    const hasChanged = (aspect: Aspect): boolean => (Math.abs(key) & aspects[aspect]) !== 0;
    const list = this.#list('manager', ({ manager, leader }) =>
      manager === undefined && leader === undefined
        ? undefined
        : [...(manager ?? []), ...((key < 0 && leader) || [])].some(hasChanged),
    );
    this.#byChange.set(key, list);
    return list;
  }

  /** @param isConcerned undefined where an invariant does not say */
  #list<Name extends Hook>(name: Name, isConcerned?: (only: Interests) => boolean | undefined): List<Name> {
    const list: NonNullable<Checks[Name]>[] = [];
    for (const checks of this.#all) {
      const check = checks[name];
      if (check !== undefined && (checks.only && isConcerned?.(checks.only)) !== false) list.push(check);
    }
    return list;
  }
}
