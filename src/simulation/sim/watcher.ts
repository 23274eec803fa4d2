// Watchers: hooks that observe a run while it executes.

import type { SimEvent, WorldTypes } from './event.ts';

/** An observer of a run. It may affect the world only with `inject`, which the journal records. */
export interface Watcher<T extends WorldTypes> {
  /** Before an event is handled. */
  event?(event: SimEvent<T>): void;
  /**
   * After an event was handled and its effects are visible. Not called if handling the event threw an error.
   * @param state the volatile state of the event's host; undefined for a fault
   */
  handled?(event: SimEvent<T>, state: T['state'] | undefined): void;
  /** After time has passed without an event. A world in which every host is down has no events at all. */
  idle?(): void;
  /** The kinds of message and timer after which `handled` is called. Default: all. It gets every fault and command. */
  readonly handledKinds?: readonly T['body']['kind'][];
  /** Whether its hooks, except `note`, are called before those of the watchers that were added earlier. */
  readonly isFirst?: true;
  /** The kinds of note that `note` gets. Default: all. */
  readonly noteKinds?: readonly T['note']['kind'][];
  /** A note that a host made while event `cause` was handled. */
  note?(host: string, note: T['note'], cause: number): void;
  /**
   * A host sent a message. Also called for messages that are lost.
   * @param due the arrival time; undefined if the link drops the message
   */
  sent?(from: string, to: string, body: T['body'], due: number | undefined): void;
  /** A number in [0, bound) that a program drew while event `cause` was handled. */
  draw?(stream: string, bound: number, drawn: number, cause: number): void;
}

/** The watchers of a world, listed by hook. The loop visits only those that have the hook. */
export class Watchers<T extends WorldTypes> {
  readonly event: Watcher<T>[] = [];
  readonly handled: Watcher<T>[] = [];
  readonly idle: Watcher<T>[] = [];
  readonly sent: Watcher<T>[] = [];
  readonly draw: Watcher<T>[] = [];
  readonly #byBodyKind = new Map<string, Watcher<T>[]>();
  readonly #note: Watcher<T>[] = [];
  readonly #byNoteKind = new Map<string, Watcher<T>[]>();

  add(watcher: Watcher<T>): void {
    for (const hook of ['event', 'handled', 'idle', 'sent', 'draw'] as const) {
      if (watcher[hook] !== undefined) insert(this[hook], watcher);
    }
    for (const [kind, watchers] of this.#byBodyKind) if (wantsBody(watcher, kind)) insert(watchers, watcher);
    if (watcher.note === undefined) return;
    this.#note.push(watcher);
    for (const [kind, watchers] of this.#byNoteKind) if (wantsNote(watcher, kind)) watchers.push(watcher);
  }

  /** Those whose `handled` is called after the event. */
  after({ kind, body }: SimEvent<T>): readonly Watcher<T>[] {
    if (kind === 'fault' || kind === 'command') return this.handled;
    return this.#byBodyKind.get(body.kind) ?? this.#listForBody(body.kind);
  }

  #listForBody(kind: string): readonly Watcher<T>[] {
    const watchers = this.handled.filter((watcher) => wantsBody(watcher, kind));
    this.#byBodyKind.set(kind, watchers);
    return watchers;
  }

  ofNote(kind: string): readonly Watcher<T>[] {
    return this.#byNoteKind.get(kind) ?? this.#listForNote(kind);
  }

  #listForNote(kind: string): readonly Watcher<T>[] {
    const watchers = this.#note.filter((watcher) => wantsNote(watcher, kind));
    this.#byNoteKind.set(kind, watchers);
    return watchers;
  }
}

function insert<T extends WorldTypes>(watchers: Watcher<T>[], watcher: Watcher<T>): void {
  if (watcher.isFirst) watchers.unshift(watcher);
  else watchers.push(watcher);
}

function wantsBody<T extends WorldTypes>({ handled, handledKinds }: Watcher<T>, kind: string): boolean {
  return handled !== undefined && (handledKinds?.includes(kind) ?? true);
}

function wantsNote<T extends WorldTypes>({ noteKinds }: Watcher<T>, kind: string): boolean {
  return noteKinds?.includes(kind) ?? true;
}
