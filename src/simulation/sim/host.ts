// A host, which is one simulated machine: its power state, clock, disk and volatile state. world.ts and
// faults.ts change it.

import type { HostClock } from './clock.ts';
import { createDisk, type Disk } from './disk.ts';
import type { Delivery, WorldTypes } from './event.ts';
import type { Firewall } from './firewall.ts';

/** How long a sync of an ordinary disk takes, microseconds. */
export const defaultSyncLatency = 1_000;

/** Plain data. */
export interface Host<T extends WorldTypes> {
  readonly name: string;
  config: T['config'];
  up: boolean;
  /** Set while the machine is on but its program has exited. `up` is false then. */
  exited?: true | undefined;
  /** When a machine or program that has stopped starts again by itself, in world time. */
  restartAt?: number | undefined;
  paused: boolean;
  /** How often the machine has booted. Events that were meant for an earlier boot are dropped. */
  boots: number;
  /** When its program was started again since the machine was last off, in world time. Absent until the first time. */
  starts?: readonly number[];
  readonly clock: HostClock;
  /** The ports on which nothing from other machines is accepted. */
  readonly closed: Set<string>;
  /** Absent until it is first configured. */
  firewall?: Firewall;
  /** The network devices that were left behind in its kernel. Absent until there is one. */
  devices?: Set<string>;
  /** The addresses that it has given up, oldest first. Absent until there is one. */
  formerAddresses?: readonly string[];
  disk: Disk<T['record']>;
  /** The program's volatile state; undefined while the machine is down. */
  state: T['state'] | undefined;
  /** The events that arrived during a pause, in order. */
  backlog: Delivery<T>[];
}

/** A machine that has not booted yet. */
export function createHost<T extends WorldTypes>(name: string, config: T['config']): Host<T> {
  return {
    name,
    config,
    up: false,
    paused: false,
    boots: 0,
    clock: { since: 0, reading: 0, ratePpm: 1_000_000 },
    closed: new Set(),
    disk: createDisk(defaultSyncLatency),
    state: undefined,
    backlog: [],
    exited: undefined,
    restartAt: undefined,
  };
}

/** Forgets how the host was last stopped. */
export function clearStop<T extends WorldTypes>(host: Host<T>): void {
  host.exited = undefined;
  host.restartAt = undefined;
}

/** Stops the machine or its process. Its volatile state and its backlog are lost. */
export function goDown<T extends WorldTypes>(host: Host<T>): void {
  host.up = false;
  host.paused = false;
  host.state = undefined;
  host.backlog = [];
}
