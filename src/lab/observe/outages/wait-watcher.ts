// Keeps the log of what a service waits for during an outage (phases.ts) up to date while a world runs.

import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Question } from '../cause/cause-of.ts';
import { isBackgroundTraffic } from '../running.ts';
import { logWaits, type Wait, type WaitLog } from './phases.ts';
import { waitsOf } from './waits.ts';

/** Reading the waits examines every task. Above this number of tasks, readings are spaced by 1 ms per task. */
const fewTasks = 100;
/**
 * A stuck swarm can wait for a day, so readings slow down: their interval grows by a second for each period of this
 * length without a commit or an input.
 */
const longSilence = 600 * second;

export class WaitWatcher {
  readonly #swarm: SwarmState;
  readonly #waits: () => readonly Wait[];
  #readAt = Number.NEGATIVE_INFINITY;
  #interval = 0;
  #isStale = false;
  #commitKey = '';
  #changedAt: number | undefined;

  constructor(swarm: SwarmState, waits: () => readonly Wait[]) {
    this.#swarm = swarm;
    this.#waits = waits;
  }

  /** Call it after each event of an outage. */
  handled(log: WaitLog, { kind, body }: SimEvent<SwarmTypes>): void {
    if (isRequestTraffic(body)) return;
    const swarm = this.#swarm;
    const { now } = swarm.world;
    const elapsed = now - this.#readAt;
    const isBackground = isBackgroundTraffic(body);
    const hasCommitted = commitKeyOf(swarm) !== this.#commitKey;
    if (hasCommitted || kind === 'fault' || (kind === 'command' && !isBackground)) this.#changedAt = now;
    // No event marks that a program has finished starting, so read again after a second even if nothing happened.
    this.#isStale ||= elapsed >= second || !isBackground || hasCommitted;
    this.#changedAt ??= now;
    const pause = Math.floor((now - this.#changedAt) / longSilence) * second;
    if (this.#isStale && elapsed >= Math.max(this.#interval, pause)) this.#read(log);
  }

  /** Call it when the outage begins, and when it ends. */
  read(log: WaitLog): void {
    this.#changedAt = this.#swarm.world.now;
    this.#read(log);
  }

  #read(log: WaitLog): void {
    const swarm = this.#swarm;
    logWaits(log, this.#waits(), swarm);
    [this.#readAt, this.#isStale, this.#commitKey] = [swarm.world.now, false, commitKeyOf(swarm)];
    const tasks = swarm.state()?.list('task').length ?? 0;
    this.#interval = tasks > fewTasks ? Math.min(second, tasks * millisecond) : 0;
  }
}

/** Whether an event belongs to a request. Other watchers send requests too, which must not affect the readings. */
function isRequestTraffic(body: SimEvent<SwarmTypes>['body']): boolean {
  if (body.kind === 'agent.network')
    return body.what === 'served' || body.what === 'asks' || body.what === 'query';
  return (
    body.kind.startsWith('request') || body.kind.startsWith('overlay.') || body.kind.startsWith('balancer.')
  );
}

/** A key that changes with each commit and each new leader. */
function commitKeyOf(swarm: SwarmState): string {
  const leader = swarm.leader();
  return leader === undefined ? '' : `${leader} ${swarm.managerOf(leader)?.store.version}`;
}

/** For each world, the waits that have been read since it last changed, keyed by question. */
const readings = new WeakMap<
  object,
  { readonly moment: string; readonly waits: Map<string, readonly Wait[]> }
>();

/** Like `waitsOf`, but cached, so that watchers that ask the same question at one moment share the result. */
export function sharedWaitsOf(swarm: SwarmState, question: Question): readonly Wait[] {
  const { world } = swarm;
  const moment = `${world.now} ${world.handled} ${world.journal.length}`;
  const last = readings.get(world);
  const reading = last?.moment === moment ? last : { moment, waits: new Map<string, readonly Wait[]>() };
  readings.set(world, reading);
  const key = JSON.stringify(question);
  const waits = reading.waits.get(key) ?? waitsOf(swarm, question);
  reading.waits.set(key, waits);
  return waits;
}
