// The fault model: everything that can go wrong in a world, as data. faults.ts applies it.
//
// Machines
// - crash: volatile state, timers, unsynced writes and messages in flight to the machine are lost. What it
//   had sent still arrives. With `torn`, some of the unsynced writes reach the disk and the last record is
//   damaged.
// - stop: the program ends or the machine shuts down, so the operating system still completes its writes.
// - restart: the machine boots from its disk.
// - pause: the machine is alive but not scheduled. Its events wait, and are handled in order on resume.
// - wipe: empties the disk of a machine that is down.
// - address: the machine gets another IP address (addresses.ts).
//
// Clocks and disks
// - clock: sets a machine's rate and offset. Timers run on the machine's own clock.
// - slow-disk: sets how long a sync takes.
//
// Links (one direction between two machines)
// - link: sets latency, jitter, loss, duplication, reordering and MTU.
// - cut: nothing passes, and messages in flight are lost. `mend` restores the given links, `heal` all links.
// - partition: cuts both directions between groups.
//
// Single messages
// - drop: one message in flight is lost. delay: it arrives later, and others may overtake it.
//
// Ports
// - close: drops what arrives on that port from other machines, as a firewall does. `open` undoes it, or
//   else adds a first rule that admits the port to the machine's enabled firewall.
// - firewall: replaces the machine's own firewall (firewall.ts).
//
// Network devices
// - leave-device: one that no program uses stays in the machine's kernel, until `delete-device` or the machine is off.

import type { Firewall } from './firewall.ts';

/** A probability as an integer ratio: `num` in `den`. */
export interface Ratio {
  readonly num: number;
  readonly den: number;
}

/** One direction of a connection between two hosts. Times in microseconds. */
export interface LinkSettings {
  readonly latency: number;
  /** Added to the latency, uniform in [0, jitter]. */
  readonly jitter: number;
  readonly loss: Ratio;
  readonly duplicate: Ratio;
  /**
   * The share of messages that can overtake others and be overtaken. They take up to four further latencies,
   * and the order of the link does not apply to them.
   */
  readonly reorder: Ratio;
  /** Larger packets are dropped silently. In bytes; default: no limit. */
  readonly mtu?: number;
}

/** One message in flight. A fault does nothing if it has arrived. */
export interface MessageTarget {
  readonly sender: string;
  readonly receiver: string;
  /** The number of its event. */
  readonly seq: number;
  /** Its type, for texts. */
  readonly type: string;
}

export type Fault =
  | { readonly kind: 'crash'; readonly host: string; readonly torn?: boolean }
  | {
      readonly kind: 'stop';
      readonly host: string;
      /** Only the program ends. Its machine stays on, and refuses connections. */
      readonly exited?: true;
      /** Microseconds until it starts again by itself, unless it is stopped or crashes again. Default: never. */
      readonly restartAfter?: number;
    }
  /** `automatic`: it is the one that a `stop` has scheduled. */
  | { readonly kind: 'restart'; readonly host: string; readonly automatic?: true }
  | { readonly kind: 'pause'; readonly host: string }
  | { readonly kind: 'resume'; readonly host: string }
  /** Without `address`, the machine gets its first address back. */
  | { readonly kind: 'address'; readonly host: string; readonly address?: string }
  | { readonly kind: 'wipe'; readonly host: string }
  | { readonly kind: 'clock'; readonly host: string; readonly ratePpm: number; readonly offset: number }
  | { readonly kind: 'slow-disk'; readonly host: string; readonly syncLatency: number }
  | { readonly kind: 'cut'; readonly from: readonly string[]; readonly to: readonly string[] }
  | { readonly kind: 'mend'; readonly from: readonly string[]; readonly to: readonly string[] }
  | { readonly kind: 'partition'; readonly groups: readonly (readonly string[])[] }
  | { readonly kind: 'heal' }
  | ({ readonly kind: 'drop' } & MessageTarget)
  /** `by`: microseconds. */
  | ({ readonly kind: 'delay'; readonly by: number } & MessageTarget)
  | { readonly kind: 'close'; readonly host: string; readonly port: string }
  | { readonly kind: 'open'; readonly host: string; readonly port: string }
  | { readonly kind: 'leave-device'; readonly host: string; readonly device: string }
  | { readonly kind: 'delete-device'; readonly host: string; readonly device: string }
  | { readonly kind: 'firewall'; readonly host: string; readonly firewall: Firewall }
  | {
      readonly kind: 'link';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly settings: Partial<LinkSettings>;
    };
