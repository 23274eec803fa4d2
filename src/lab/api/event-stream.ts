// Delivers the events of a session to listeners, and buffers the unread ones for `lab.next`.
//
// Events are buffered during an action: a call such as a command or a fault. A wait such as `lab.wait` drops them,
// because its caller asks to skip ahead. So for most of a run, no events are built unless there is a listener.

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
  /** The swarm's state after the last step, from which `change` events are derived. Undefined while none is wanted. */
  #snapshot: ViewSnapshot | undefined;
  #marks: ManagerMarks | undefined;
  /** What the outermost call of the lab is doing. */
  #activity: 'acting' | 'waiting' | undefined;
  #buffer: AnyEvent[] = [];
  #readCount = 0;
  /** The world's event count at the last `take`. Undefined if there was no `take` since the buffer was dropped. */
  #readAt: number | undefined;
  #hasOverflowed = false;
  #wasActionLong = false;

  /** @param maxUnread the most events to buffer, which limits the memory if a program stops reading */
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
   * For a cloned lab: takes over the unread events of the original.
   * @throws ScenarioFailure if the original has a listener, which may be a check that the clone would silently skip
   */
  continueFrom(original: EventStream): void {
    if (original.#listeners.size > 0)
      throw new ScenarioFailure(
        'a clone cannot call the listeners of lab.on, because they would read the original lab: unsubscribe first, and listen in each clone',
      );
    this.#buffer = original.#buffer.slice(original.#readCount);
    this.#readAt = original.#readAt;
    this.#hasOverflowed = original.#hasOverflowed;
    this.#wasActionLong = original.#wasActionLong;
  }

  /** Keeps the events that happen during `action`. */
  whileActing<Result>(action: () => Result): Result {
    if (this.#activity !== undefined) return action();
    // Drop the events of a long action if none was read. After a blocking deployment and a crash, `next` then starts
    // with the events of the crash.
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
    while (this.#readCount < this.#buffer.length) {
      const event = this.#buffer[this.#readCount++];
      if (event !== undefined && isOfKind(event, kind)) return event;
    }
    return undefined;
  }

  #drop(): void {
    this.#buffer = [];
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

  /**
   * Starts watching the world, and takes a snapshot if needed. Call it before the first step whose events are wanted.
   */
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
    // Iterate over a copy, so that a listener that another one has just added does not receive the same event.
    for (const event of events)
      for (const each of [...this.#listeners]) if (this.#listeners.has(each)) each(event);
  }

  #keep(events: readonly AnyEvent[]): void {
    if (this.#buffer.length - this.#readCount > this.#maxUnread) {
      this.#hasOverflowed = this.#readAt !== undefined;
      this.#readCount = this.#buffer.length;
    }
    if (2 * this.#readCount > this.#buffer.length) {
      this.#buffer = this.#buffer.slice(this.#readCount);
      this.#readCount = 0;
    }
    for (const event of events) this.#buffer.push(event);
  }
}
