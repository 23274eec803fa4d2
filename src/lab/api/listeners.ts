// The part of the lab object that reports events.

import { WaitFailure } from '../base/failure.ts';
import { callback, duration, oneOf } from '../base/validate.ts';
import { eventKinds, isOfKind, type LabEvent, type LabEventKind } from '../observe/events/lab-event.ts';
import { watchEvents } from '../observe/events/watch-events.ts';
import { observe, verdictOfError } from './observer.ts';
import type { Duration } from './options.ts';
import { LabRaft } from './raft.ts';

const checkKind = oneOf(...eventKinds);

export class LabListeners extends LabRaft {
  /** Undefined until the first subscription, so that a run without listeners does not pay for events. */
  #subscribers: Set<(event: LabEvent) => void> | undefined;
  /** One step of the world can have several events. These follow the one that `next` has returned last. */
  #unread: { readonly digest: string; readonly events: readonly LabEvent[] } | undefined;

  /**
   * Calls a listener for each event of a kind, from now on: `lab.on('task', ({ task }) => console.log(task.state))`.
   * The listener may only read. If it throws, the run fails.
   * @returns a function that unsubscribes
   */
  on<Kind extends LabEventKind>(kind: Kind, listener: (event: LabEvent<Kind>) => void): () => void {
    checkKind('the first argument of lab.on', kind);
    callback('the second argument of lab.on', listener);
    const { properties } = this.driver.session;
    properties.hasListeners = true;
    const unsubscribe = this.#subscribe((event) => {
      if (!isOfKind(event, kind)) return;
      try {
        this.clients.evaluate({ countsUnhealthy: false }, () => observe(this.driver, () => listener(event)));
      } catch (error) {
        unsubscribe();
        const { verdict, found } = verdictOfError(error);
        properties.thrown ??= error;
        properties.failCheck(`the listener of ${kind} events succeeds`, verdict, found);
      }
    });
    return unsubscribe;
  }

  /**
   * Lets virtual time pass until the next event of a kind, and returns it: `lab.next('leader').name`. Successive calls
   * miss no event, even of several at one instant.
   * @param kind default: any kind
   * @param timeout default: `5m`
   * @throws ScenarioFailure after `timeout`
   */
  next<Kind extends LabEventKind = LabEventKind, T extends string = '5m'>(
    kind?: Kind,
    timeout: Duration<T> | '5m' = '5m',
  ): LabEvent<Kind> {
    if (kind !== undefined) checkKind('the first argument of lab.next', kind);
    const limit = duration('the timeout of lab.next', timeout);
    const { world } = this.driver.session.swarm;
    let found: LabEvent<Kind> | undefined;
    const later: LabEvent[] = [];
    const take = (event: LabEvent): void => {
      if (found !== undefined) later.push(event);
      else if (isOfKind(event, kind)) found = event;
    };
    if (this.#unread?.digest === world.digest) this.#unread.events.forEach(take);
    const unsubscribe = this.#subscribe(take);
    try {
      this.driver.runUntil(() => found !== undefined, limit);
    } finally {
      unsubscribe();
    }
    this.#unread = { digest: world.digest, events: later };
    if (found !== undefined) return found;
    throw new WaitFailure(
      this.time,
      kind === undefined ? 'the next event' : `the next ${kind} event`,
      timeout,
      undefined,
    );
  }

  #subscribe(subscriber: (event: LabEvent) => void): () => void {
    this.#subscribers ??= this.#watch();
    this.#subscribers.add(subscriber);
    return () => void this.#subscribers?.delete(subscriber);
  }

  #watch(): Set<(event: LabEvent) => void> {
    const { session } = this.driver;
    const subscribers = new Set<(event: LabEvent) => void>();
    const watch = (): void =>
      watchEvents(session.swarm, (events) => {
        // The copy keeps a listener that another has just added from receiving the same event.
        for (const event of events)
          for (const each of [...subscribers]) if (subscribers.has(each)) each(event);
      });
    watch();
    session.onWorldReplaced(watch);
    return subscribers;
  }
}
