// The work that the store calls for, and how long each piece of it has been outstanding.
//
// Time is counted in the Raft ticks on which the leader has nothing to write. These come once a second by the
// clock that also runs its timers, and never while it is paused or waits for a quorum. A deadline in ticks
// therefore holds under all faults.

import { second } from '../../model/duration.ts';
import type { Records } from '../../model/objects.ts';
import type { Reader } from '../../store/reader.ts';
import type { Write } from '../harness/watched-leadership.ts';

/** Something that is not done yet. */
export interface Work {
  /** What is outstanding. The deadline runs for as long as this text and `epoch` stay the same. */
  readonly what: string;
  /** How many ticks it may stay outstanding after the one on which it is first seen. */
  readonly ticks: number;
  /** A number that changes when there is progress, such as a record's version. */
  readonly epoch?: number;
}

/** Work that a component queues in reaction to a commit. It is done before the leader is idle again. */
export function immediately(what: string): Work {
  return { what, ticks: 0 };
}

/** Work that waits for a timer of up to `duration` microseconds. */
export function within(duration: number, what: string, epoch = 0): Work {
  return { what, ticks: Math.ceil(duration / second) + 2, epoch };
}

/** Work that cannot be done now. It has no deadline, but is checked again on every tick. */
export const blocked: Work = { what: '', ticks: Number.POSITIVE_INFINITY };

export type RecordKind = 'task' | 'service' | 'node' | 'network' | 'volume';
type Rule<Kind extends RecordKind> = (record: Records[Kind]) => Work | undefined;

/** By kind of record, the functions that find outstanding work for one record. */
export type RulesByKind = { readonly [Kind in RecordKind]?: readonly Rule<Kind>[] };

/** What one component owes. `applied` lets its rules remember what the store no longer shows. */
export type Rules = RulesByKind & { applied?(write: Write): void };

interface Outstanding {
  readonly work: Work;
  readonly since: number;
}

export class Backlog<Kind extends RecordKind> {
  /** The records to check on the next tick: those that may have changed, and those with outstanding work. */
  #due = new Set<string>();
  #outstanding = new Map<string, Outstanding[]>();
  #tick = 0;
  readonly #state: Reader;
  readonly #kind: Kind;
  readonly #rules: readonly Rule<Kind>[];

  constructor(state: Reader, kind: Kind, components: readonly RulesByKind[]) {
    this.#state = state;
    this.#kind = kind;
    this.#rules = components.flatMap((rules): readonly Rule<Kind>[] => rules[kind] ?? []);
  }

  add(id: string): void {
    this.#due.add(id);
  }

  addAll(records: readonly { readonly id: string }[]): void {
    for (const { id } of records) this.#due.add(id);
  }

  /** Counts a tick. Returns work whose deadline has passed, if there is any. */
  tick(): Work | undefined {
    this.#tick += 1;
    if (this.#due.size === 0) return undefined;
    const [due, before] = [this.#due, this.#outstanding];
    this.#due = new Set();
    this.#outstanding = new Map();
    for (const id of due) {
      const record = this.#state.get(this.#kind, id);
      if (record === undefined) continue;
      for (const rule of this.#rules) {
        const work = rule(record);
        if (work === undefined) continue;
        const since = before.get(id)?.find((old) => isSame(old.work, work))?.since ?? this.#tick;
        if (this.#tick - since >= work.ticks) return work;
        this.#due.add(id);
        this.#outstanding.set(id, [...(this.#outstanding.get(id) ?? []), { work, since }]);
      }
    }
    return undefined;
  }
}

function isSame(one: Work, other: Work): boolean {
  return one.epoch === other.epoch && one.what === other.what;
}
