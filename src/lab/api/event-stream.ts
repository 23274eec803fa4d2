// Delivers the events of a session to listeners, and keeps the unread ones for `lab.next`.
//
// Events are kept while the caller acts, for example with a command or a fault. A wait drops them, because its caller
// asks to skip ahead. So most of a run builds no events unless something listens.

import { second } from '../../simulation/model/duration.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { type AnyEventKind, isOfKind, type LabEvent } from '../observe/events/lab-event.ts';
import { isQuietStep, type ManagerMarks, marksOf } from '../observe/events/quiet-steps.ts';
import { changesBetween, snapshotOf, type ViewSnapshot } from '../observe/events/view-changes.ts';
import { watchEvents } from '../observe/events/watch-events.ts';
import type { Session } from '../session/session.ts';

type AnyEvent = LabEvent<AnyEventKind>;

/** An action that takes longer has waited for something, as `docker service create` does without `--detach`. */
const longAction = second;

export class EventStream {
  readonly #session: Session;
  readonly #maxUnread: number;
  readonly #listeners = new Set<(event: AnyEvent) => void>();
  #changeListeners = 0;
  #isWatching = false;
  /** The views after the last step; undefined while no `change` event is wanted. */
  #snapshot: ViewSnapshot | undefined;
  #marks: ManagerMarks | undefined;
  /** What the outermost call of the lab is doing. */
  #activity: 'acting' | 'waiting' | undefined;
  #kept: AnyEvent[] = [];
  #readCount = 0;
  /** The number of steps of the world at the last `take`; undefined if there was none since the last wait. */
  #readAt: number | undefined;
  #hasOverflowed = false;
  #wasActionLong = false;

  /** @param maxUnread bounds the memory of a program that stops reading */
  constructor(session: Session, maxUnread = 50_000) {
    this.#session = session;
    this.#maxUnread = maxUnread;
  }

  /** @returns a function that unsubscribes */
  subscribe<Kind extends AnyEventKind>(kind: Kind, listener: (event: LabEvent<Kind>) => void): () => void {
    const filtered = (event: AnyEvent): void => {
      if (isOfKind(event, kind)) listener(event);
    };
    this.#listeners.add(filtered);
    if (kind === 'change') this.#changeListeners += 1;
    this.#prepare();
    return () => {
      if (this.#listeners.delete(filtered) && kind === 'change') this.#changeListeners -= 1;
    };
  }

  /**
   * Takes over the unread events of the lab whose world this one has copied.
   * @throws ScenarioFailure if that lab has a listener, which may be a check
   */
  continueFrom(original: EventStream): void {
    if (original.#listeners.size > 0)
      throw new ScenarioFailure(
        'a clone cannot call the listeners of lab.on, because they would read the original lab: unsubscribe first, and listen in each clone',
      );
    this.#kept = original.#kept.slice(original.#readCount);
    this.#readAt = original.#readAt;
    this.#hasOverflowed = original.#hasOverflowed;
    this.#wasActionLong = original.#wasActionLong;
  }

  /** Keeps the events that happen during `action`. */
  whileActing<Result>(action: () => Result): Result {
    if (this.#activity !== undefined) return action();
    // The first `next` after a blocking deployment and a crash is about the crash.
    if (this.#wasActionLong && this.#readAt === undefined) this.#drop();
    const { world } = this.#session.swarm;
    const start = world.now;
    this.#activity = 'acting';
    try {
      this.#prepare();
      return action();
    } finally {
      this.#activity = undefined;
      this.#wasActionLong = world.now - start > longAction;
    }
  }

  /** Drops the unread events and the events during `wait`, unless the wait is part of an action. */
  whileWaiting<Result>(wait: () => Result): Result {
    if (this.#activity !== undefined) return wait();
    this.#activity = 'waiting';
    try {
      return wait();
    } finally {
      this.#activity = undefined;
      if (this.#readAt !== this.#session.swarm.world.handled) this.#drop();
    }
  }

  /**
   * Returns the oldest unread event of a kind, and skips the events before it.
   * @throws ScenarioFailure once, if events were lost since the last call
   */
  take<Kind extends AnyEventKind>(kind: Kind | undefined): LabEvent<Kind> | undefined {
    this.#readAt = this.#session.swarm.world.handled;
    if (this.#hasOverflowed) {
      this.#hasOverflowed = false;
      throw new ScenarioFailure(
        `lab.next has lost events, because more than ${this.#maxUnread} were unread: use lab.on, or skip them with lab.wait('0s')`,
      );
    }
    while (this.#readCount < this.#kept.length) {
      const event = this.#kept[this.#readCount++];
      if (event !== undefined && isOfKind(event, kind)) return event;
    }
    return undefined;
  }

  #drop(): void {
    this.#kept = [];
    this.#readCount = 0;
    this.#readAt = undefined;
    this.#hasOverflowed = false;
  }

  get #isKeeping(): boolean {
    return this.#activity === 'acting' && !this.#hasOverflowed;
  }

  get #wantsChanges(): boolean {
    return this.#isKeeping || this.#changeListeners > 0;
  }

  /** Call it before events become wanted. */
  #prepare(): void {
    const session = this.#session;
    if (this.#wantsChanges) this.#snapshot ??= this.#viewsAfter(undefined, undefined);
    if (this.#isWatching) return;
    this.#isWatching = true;
    const isWanted = (): boolean => this.#snapshot !== undefined || this.#listeners.size > 0;
    const watch = (): void =>
      watchEvents(session.swarm, (events, host) => this.#onStep(events, host), isWanted);
    watch();
    session.onWorldReplaced(() => {
      this.#drop();
      watch();
      this.#onStep([], undefined);
    }, /* isFirst */ true);
  }

  /** @param host the only machine that may have changed since `before`, if there is one */
  #viewsAfter(before: ViewSnapshot | undefined, host: string | undefined): ViewSnapshot {
    const { swarm } = this.#session;
    if (before && this.#marks && host !== undefined && isQuietStep(this.#marks, swarm, host)) return before;
    this.#marks = marksOf(swarm);
    return snapshotOf(swarm, before);
  }

  #onStep(others: readonly AnyEvent[], host: string | undefined): void {
    const before = this.#snapshot;
    const after = this.#wantsChanges ? this.#viewsAfter(before, host) : undefined;
    this.#snapshot = after;
    const events =
      before && after && before !== after ? others.concat(changesBetween(before, after)) : others;
    if (events.length > 0 && this.#isKeeping) this.#keep(events);
    // The copy keeps a listener that another has just added from receiving the same event.
    for (const event of events)
      for (const each of [...this.#listeners]) if (this.#listeners.has(each)) each(event);
  }

  #keep(events: readonly AnyEvent[]): void {
    if (this.#kept.length - this.#readCount > this.#maxUnread) {
      this.#hasOverflowed = this.#readAt !== undefined;
      this.#readCount = this.#kept.length;
    }
    if (2 * this.#readCount > this.#kept.length) {
      this.#kept = this.#kept.slice(this.#readCount);
      this.#readCount = 0;
    }
    for (const event of events) this.#kept.push(event);
  }
}
