// Helpers for tests of whole swarms: formed swarms, rejected calls, and timed recordings.

import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../src/simulation/cluster/types.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { maxReconnectDelay } from '../../../src/simulation/manager/connection.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { CallFailure } from '../../../src/simulation/model/failure.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';
import type { SimEvent } from '../../../src/simulation/sim/event.ts';
import { hashStore } from '../../../src/simulation/store/store.ts';
import { serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import { ordinaryCluster } from './shape.ts';

/** Machines that are in no swarm yet. */
export function machines(managers: number, workers: number, seed = 'cluster'): Swarm {
  const swarm = Swarm.create(seed, ordinaryCluster(managers, workers));
  watchInvariants(swarm);
  return swarm;
}

/** A swarm whose nodes are all ready; manager1 leads. */
export function assembledSwarm(managers: number, workers: number, seed = 'cluster'): Swarm {
  const swarm = machines(managers, workers, seed);
  assembleSwarm(swarm);
  return swarm;
}

/** The `Code: text` of the error that `act` throws; undefined if it succeeds. */
export function refusal(act: () => unknown): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    if (!(error instanceof CallFailure)) throw error;
    return `${error.code}: ${error.message}`;
  }
}

/** How much virtual time `act` takes, microseconds. */
export function timed(swarm: Swarm, act: () => unknown): number {
  const start = swarm.world.now;
  act();
  return swarm.world.now - start;
}

/** Creates a service with the given number of replicas and waits until all are running. */
export function createRunning(swarm: Swarm, at: string, name: string, replicas: number): void {
  new Client(swarm, at).createService(serviceSpec({ name, image: 'nginx', replicas }));
  if (!swarm.runUntil(() => runningTasks(swarm) >= replicas, 60 * second)) throw new Error(`${name} runs`);
}

/** How many tasks run by the newest committed state. */
export function runningTasks(swarm: Swarm): number {
  const tasks = swarm.state()?.list('task') ?? [];
  return tasks.filter(
    ({ status, desiredState }) => status.state === TaskState.Running && desiredState === TaskState.Running,
  ).length;
}

/** The hosts that act as leader. */
export function leaders(swarm: Swarm): string[] {
  return swarm.managers().flatMap(([host, { leadership }]) => (leadership === undefined ? [] : [host]));
}

/** Applied index and store of every running manager. */
export function states(swarm: Swarm): string[] {
  return swarm.managers().map(([, { store }]) => `${store.version}/${hashStore(store)}`);
}

/** Runs until a leader is announced, and returns how long that took in microseconds. */
export function awaitLeader(swarm: Swarm, limit = maxReconnectDelay + 60 * second): number {
  return timed(swarm, () => {
    if (!swarm.runUntil(() => leaders(swarm).length > 0, limit)) throw new Error('nobody leads');
  });
}

/** Records everything that `pick` selects from now on, with its time. */
export function record<Kept>(
  swarm: Swarm,
  pick: (event: SimEvent<SwarmTypes>) => Kept | undefined,
): { readonly at: number; readonly kept: Kept }[] {
  const found: { readonly at: number; readonly kept: Kept }[] = [];
  swarm.watch({
    event(event) {
      const kept = pick(event);
      if (kept !== undefined) found.push({ at: event.at, kept });
    },
  });
  return found;
}
