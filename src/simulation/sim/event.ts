// Types of a world's events and external inputs. All are plain data; world.ts handles them.

import type { DiskContent } from './disk.ts';
import type { Fault } from './fault.ts';
import type { RaceMode } from './races.ts';

/** The plain-data types of one kind of world. They make everything typed from end to end without casts. */
export interface WorldTypes {
  /** The properties of a host that are set from outside: its role, its address ... */
  config: unknown;
  /** The volatile state of a host. A crash deletes it. */
  state: unknown;
  /** What a host can receive: messages, timers, completed syncs and commands, discriminated by `kind`. */
  body: { readonly kind: string };
  /** A record on a disk. */
  record: unknown;
  /** The state that a program passes to its replacement. */
  kept?: unknown;
  /** What a host reports to watchers. Notes never affect the simulation. */
  note: { readonly kind: string };
}

/** The origin of an event. A `command` comes from outside the world, a `sync` from the host's disk. */
export type DeliveryKind = 'timer' | 'message' | 'sync' | 'command';

interface Pending {
  /** Virtual time, integer microseconds since the start of the run. */
  at: number;
  /**
   * Events are numbered as they are created. The number decides the order of events with equal `at`, so that
   * the order is total.
   */
  readonly seq: number;
  /** The `seq` of the event during which this one was created; 0 = from outside. */
  readonly cause: number;
  /** The host that the event happens to; empty for faults. */
  readonly to: string;
  /** The host that sent a message; otherwise empty. */
  readonly from: string;
  /** The credential of that host when it sent the message (`Program.credentialOf`). It is not in the digest. */
  readonly credential?: string | undefined;
}

/** An event for the program of host `to`. */
export interface Delivery<T extends WorldTypes> extends Pending {
  readonly kind: DeliveryKind;
  /**
   * Detects stale events at delivery: the host's boot count plus the link's cut count when the event was
   * created.
   */
  readonly epoch: number;
  readonly body: T['body'];
}

/** Adds a machine, which boots immediately. */
export interface AddHost<T extends WorldTypes> {
  readonly kind: 'add';
  readonly host: string;
  readonly config: T['config'];
}

/**
 * Changes a machine's config, such as its available images or its labels, whether the machine is up or not.
 * Its program sees the new config from then on.
 */
interface Configure<T extends WorldTypes> {
  readonly kind: 'configure';
  readonly host: string;
  readonly config: T['config'];
}

/** Replaces files on a disk, which must not be files that a running program writes. A file without records is removed. */
interface WriteFiles<T extends WorldTypes> {
  readonly kind: 'write-files';
  readonly host: string;
  readonly files: DiskContent<T['record']>;
}

/**
 * Chooses the side of a race. Unless it is scheduled for later, it takes effect without an event. The run
 * therefore stays the same, with the same digest, until a race ends differently.
 */
interface SetRace {
  readonly kind: 'race';
  readonly name: string;
  readonly mode: RaceMode;
}

/** Takes all later random numbers, and the phases of periodic timers, from another seed. */
interface Reseed {
  readonly kind: 'reseed';
  readonly seed: string;
}

/** Gives the periodic timers of all programs random phases, as if the world had been idle for a long time. */
interface Rephase {
  readonly kind: 'rephase';
}

/** Everything that can be done to machines and links from outside. */
export type Intervention<T extends WorldTypes> =
  | Fault
  | AddHost<T>
  | Configure<T>
  | WriteFiles<T>
  | SetRace
  | Reseed
  | Rephase;

/** An intervention in the queue. */
export interface FaultEvent<T extends WorldTypes> extends Pending {
  readonly kind: 'fault';
  readonly epoch: number;
  readonly body: Intervention<T>;
}

export type SimEvent<T extends WorldTypes> = Delivery<T> | FaultEvent<T>;

/** Everything that can come from outside the world, as data: an intervention, or a body for one host. */
export type Input<T extends WorldTypes> =
  | { readonly kind: 'fault'; readonly fault: Intervention<T> }
  | { readonly kind: 'command'; readonly host: string; readonly body: T['body'] };

/** The user command that caused an input, as it was written. It has no effect on the run. */
export interface Sender {
  readonly words: readonly string[];
  /** Its line in a script or scenario, such as `deploy.sh: line 3`. Absent if it was typed. */
  readonly location?: string;
  /** The errors, warnings and skipped settings of the command so far, each with its virtual time. */
  remarks?: readonly (Remark & { readonly at: number })[];
}

/**
 * An `error` or a `warning` has the docker client's text. `existing network` lists settings of a stack file
 * that were not applied because the network exists, which the real client does not report.
 */
export type Remark =
  | { readonly kind: 'error' | 'warning'; readonly text: string }
  | { readonly kind: 'existing network'; readonly network: string; readonly settings: readonly string[] };

/** An input with its virtual time. A plan is a list of these. */
export interface PlanStep<T extends WorldTypes> {
  readonly at: number;
  readonly input: Input<T>;
  /** Absent for a request of another client, and before session format 11. */
  readonly sender?: Sender;
}

/** A recorded input: received after `after` handled events, at time `given`, to take effect at time `at`. */
export interface JournalEntry<T extends WorldTypes> extends PlanStep<T> {
  readonly after: number;
  readonly given: number;
}
