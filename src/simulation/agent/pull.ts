// One image pull from the registry, used by tasks and by `docker pull`. The registry first announces how long
// the transfer takes, then reports its end or an error. Messages can be lost, so every step has a timeout.

import { second } from '../model/duration.ts';
import { registryOf } from '../model/images/image-behaviour.ts';
import type { PullMessage } from '../model/messages.ts';

/** The timeout for the registry's first reply. A transfer may also be late by this much. */
const replyTimeout = 15 * second;

/** A pull in progress. Plain data. */
export interface Pull {
  readonly message: PullMessage;
  /** The registry has announced the transfer. */
  started: boolean;
  timer: number;
}

export interface PullContext {
  /** Sends the pull request to the registry. It may be lost silently. */
  send(message: PullMessage): void;
  /** Sets the timer that calls `pullTimedOut` after `delay` microseconds. */
  startTimeout(message: PullMessage, delay: number): number;
  cancel(timerId: number): void;
}

export function beginPull(context: PullContext, message: PullMessage): Pull {
  return { message, started: false, timer: request(context, message) };
}

function request(context: PullContext, message: PullMessage): number {
  context.send(message);
  return context.startTimeout(message, replyTimeout);
}

/** The registry has announced that the transfer takes `time` microseconds. */
export function transferStarted(context: PullContext, pull: Pull, time: number): void {
  context.cancel(pull.timer);
  pull.started = true;
  pull.timer = context.startTimeout(pull.message, time + replyTimeout);
}

/**
 * Handles a timeout. A transfer that had started is requested again.
 * @returns the error of the failed pull; undefined if it continues
 */
export function pullTimedOut(context: PullContext, pull: Pull): string | undefined {
  if (pull.started) {
    pull.started = false;
    pull.timer = request(context, pull.message);
    return undefined;
  }
  const text = 'net/http: request canceled while waiting for connection';
  return `Get "https://${registryOf(pull.message.image)}/v2/": ${text} (Client.Timeout exceeded while awaiting headers)`;
}
