// A served swarm as a test sees it, and a client: the user's function that talks to it (docs/guides/test-double.md).

import type { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type Check, duration } from '../../lab/base/validate.ts';
import { hour, millisecond, second } from '../../simulation/model/duration.ts';

/** A client as a workload. It is called once per run, each time with a new swarm, and fails by throwing. */
export type Client = (swarm: ServedSwarm) => Promise<unknown>;

/** A program of the host as a workload. It is started once per run, with `DOCKER_HOST` set to that run's swarm. */
export interface HostProgram {
  /** The file and its arguments. No shell reads them. */
  readonly command: readonly string[];
  /** The machine of `DOCKER_HOST`. Default: the first one. */
  readonly machine?: string;
  /** Conditions that must be true whenever it exits with 0. */
  readonly onSuccess?: readonly string[];
  /** Lines of the simulated shell that must succeed at the end of the run, unless it has reported a failure. */
  readonly verify?: readonly string[];
  /** The exit codes with which it may report a failure after a fault. Default: none, or any with `rerun`. */
  readonly allowExit?: readonly number[] | 'any';
  /** For a program that keeps running: for how long in real time, such as `20s`, and again after the last fault. */
  readonly duration?: string;
  /** With `duration`: starts it again 5 virtual seconds after each exit, as Swarm would. Default: false. */
  readonly restart?: boolean;
  /**
   * Runs it again after the repair, if a fault has made it fail or has killed it. It must then succeed.
   * Default: false.
   */
  readonly rerun?: boolean;
  /**
   * On Linux: runs it in namespaces in which the simulator is the only engine, also at
   * `/var/run/docker.sock`. Default: false.
   */
  readonly confine?: boolean;
}

/** How a client or a program is served. */
export interface ClientOptions {
  /** Virtual seconds per real second. Default: 1 for a program, and 0 for a function, which is manual time. */
  readonly speed?: number | 'max';
  /**
   * The real time that it may take in one run. Default: `1m` for a function; `2m` after the last fault for a
   * program.
   */
  readonly timeout?: string;
  /** In manual time, a request does not wait for the leader's follow-up writes. Default: false. */
  readonly backToBack?: boolean;
}

export const maxSpeed = hour / second;

export const checkSpeed: Check = (what, value) => {
  if (value === 'max' || (typeof value === 'number' && value >= 0 && value <= maxSpeed)) return;
  throw new ScenarioFailure(`${what} must be a number from 0 to ${maxSpeed}, or 'max'`);
};

/**
 * @returns milliseconds
 * @throws ScenarioFailure unless the value is a duration of up to a day
 */
export function realTime(what: string, value: unknown): number {
  const time = duration(what, value);
  if (time > 0 && time <= 24 * hour) return time / millisecond;
  throw new ScenarioFailure(`${what} must be more than 0s and at most 24h, not ${String(value)}`);
}

/** Its functions need no `this`, so `swarm.sleep` can be passed to a tool. */
export interface ServedSwarm {
  /** The names of the machines, managers first. */
  readonly machines: readonly string[];
  /** The lab object of scenarios: the swarm's state, faults and commands. Its methods are synchronous. */
  readonly lab: Lab;
  /** The engine of a machine as a value of `DOCKER_HOST`: `tcp://127.0.0.1:PORT`. Default: the first machine. */
  readonly host: (machine?: string) => string;
  /** The same in parts, as dockerode takes them: `new Docker(swarm.address())`. */
  readonly address: (machine?: string) => EngineAddress;
  /** Runs a line of the simulated shell on the first machine. It does not reject if the line fails. */
  readonly run: (line: string, options?: LineOptions) => Promise<LineResult>;
  /** Lets virtual time pass: milliseconds, or a duration such as `1m30s`. */
  readonly sleep: (time: number | string) => Promise<void>;
  /** The present as the engines report it, in milliseconds since 1970: a replacement for `Date.now`. */
  readonly now: () => number;
  /** A hash of every event so far. Two runs are the same if their digests are. */
  readonly digest: string;
  /** The latest 10,000 requests to the engines, oldest first. */
  readonly requests: readonly ClientRequest[];
}

export interface EngineAddress {
  readonly protocol: 'http';
  readonly host: string;
  readonly port: number;
}

export interface LineOptions {
  /** The standard input. Default: empty. */
  readonly input?: string;
}

export interface LineResult {
  readonly exitCode: number;
  /** Standard output and standard error, in the order in which they were written. */
  readonly output: string;
  readonly stdout: string;
  readonly stderr: string;
}

export interface ClientRequest {
  /** When it arrived, in microseconds of virtual time. */
  readonly at: number;
  readonly machine: string;
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** Absent while there is no response, and if the connection was dropped. */
  readonly status?: number;
  /** The engine's message, if the status is 400 or higher. */
  readonly message?: string;
}
