// The interface through which the simulated processes of a container reach their daemon. A session is a process that
// the daemon has started, with its descendants: the main command, a health check or an exec.

import type { LogStream } from '../model/messages.ts';
import type { HttpRequest } from '../model/networking/traffic.ts';
import type { Omission } from '../model/not-simulated.ts';
import type { FileSystem } from './files.ts';
import type { Reply } from './state.ts';

/** The port of a request that is a ping. */
export const echoPort = 0;

export interface NetworkInterface {
  readonly name: string;
  /** The kernel's interface index. The other end of the veth pair has the next index. */
  readonly index: number;
  readonly mac: string;
  /** With the length of the prefix: `10.0.1.3/24`. */
  readonly address: string;
  readonly mtu: number;
  /** The gateway's address, if the default route uses this interface. */
  readonly gateway: string | undefined;
}

/** A connection of `wget`, `curl` or `nc`. */
export interface ConnectionReport {
  readonly program: string;
  /** The name or address on the command line. */
  readonly name: string;
  /** Empty if the name does not resolve. */
  readonly address: string;
  readonly port: number;
  /** The ID of its request; absent if none was sent. */
  readonly id?: number;
  /** Absent while it is in progress. */
  readonly outcome?: Reply | { readonly kind: 'unresolved' | 'unreachable' | 'timeout' };
  /** Microseconds since it began. */
  readonly time: number;
}

export interface Host {
  /** A connection has begun or ended. This only informs watchers. */
  reportConnection?(session: string, report: ConnectionReport): void;
  /** The host's clock, in microseconds. */
  now(): number;
  /** A uniform integer in [0, bound). */
  random(bound: number): number;
  readonly hostname: string;
  /** The container's files, as a session sees them. */
  files(session: string): FileSystem;
  /** Whether all writes have reached the machine's disk. */
  isSynced(): boolean;
  write(session: string, stream: LogStream, text: string): void;
  /** The first process of a session has exited. */
  exited(session: string, exitCode: number): void;
  /** Reports that a session without a user was ended, because it needs `what`, which is not simulated. */
  abandoned(session: string, what: string): void;
  /** Reports that a user's command has failed, because it needs something that is not simulated. */
  refused(omission: Omission): void;
  /**
   * Whether a session needs the real body of an HTTP response. An image's program is not simulated, so its responses
   * have a placeholder body, which must not decide a health check.
   */
  needsRealResponses(session: string): boolean;
  /** A process has signalled a PID 1 that is not in the process table: an init, or the image's program. */
  signalMain(signal: number): void;
  /** The addresses of a name in the order of the DNS answer; empty if it has none. */
  resolve(name: string): readonly string[];
  /** The container's network interfaces, without the loopback. @throws NotSimulated */
  interfaces(): readonly NetworkInterface[];
  /** Whether the container has a route to an address. */
  hasRoute(address: string): boolean;
  /**
   * Sends a request, whose reply comes through `deliver`, if at all.
   * @param id the ID of the request that this one repeats
   * @returns the request's ID
   * @throws NotSimulated
   */
  send(address: string, port: number, id?: number, http?: HttpRequest): number;
}
