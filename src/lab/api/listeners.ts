// The part of the lab object that reports events.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { WaitFailure } from '../base/failure.ts';
import { callback, duration, oneOf } from '../base/validate.ts';
import { forgetReads } from '../observe/cause/reads.ts';
import {
  type AnyEventKind,
  eventKinds,
  type LabEvent,
  type LabEventKind,
} from '../observe/events/lab-event.ts';
import { observe, verdictOfError } from './observer.ts';
import type { Duration } from './options.ts';
import { LabRaft } from './raft.ts';

const checkKind = oneOf(...eventKinds, 'change');

export class LabListeners extends LabRaft {
  /**
   * Calls a listener for each event of a kind, from now on: `lab.on('task', ({ task }) => console.log(task.state))`.
   * The listener may only read. If it throws, the run fails.
   * @returns a function that unsubscribes
   */
  on<Kind extends AnyEventKind>(kind: Kind, listener: (event: LabEvent<Kind>) => void): () => void {
    checkKind('the first argument of lab.on', kind);
    callback('the second argument of lab.on', listener);
    const { session, events } = this.driver;
    const { properties } = session;
    properties.hasListeners = true;
    let failedIn: Swarm | undefined;
    return events.subscribe(kind, (event) => {
      if (failedIn === session.swarm) return;
      try {
        this.clients.evaluate({ countsUnhealthy: false }, () => observe(this.driver, () => listener(event)));
      } catch (error) {
        failedIn = session.swarm;
        const { verdict, found } = verdictOfError(error);
        properties.thrown ??= error;
        properties.failCheck(`the listener of ${kind} events succeeds`, verdict, found);
      }
    });
  }

  /**
   * Returns the next event of a kind, and lets virtual time pass if there is none yet: `lab.next('leader').name`.
   * Events that happen during commands and faults are kept for it. `wait` and the `until` methods drop them.
   * @param kind default: any kind but `change`
   * @param timeout default: `5m`
   * @throws ScenarioFailure after `timeout`
   */
  next<Kind extends AnyEventKind = LabEventKind, T extends string = '5m'>(
    kind?: Kind,
    timeout: Duration<T> | '5m' = '5m',
  ): LabEvent<Kind> {
    if (kind !== undefined) checkKind('the first argument of lab.next', kind);
    const limit = duration('the timeout of lab.next', timeout);
    const { events } = this.driver;
    let found = events.take(kind);
    this.driver.runUntil(() => {
      found ??= events.take(kind);
      return found !== undefined;
    }, limit);
    const what = kind === undefined ? 'the next event' : `the next ${kind} event`;
    if (found !== undefined) {
      this.driver.session.onWaitMet?.(what);
      return found;
    }
    // An event has no subject, so a report must not blame what was read before the wait.
    forgetReads(this.driver.session.swarm.world);
    throw new WaitFailure(this.time, what, timeout, undefined);
  }
}
