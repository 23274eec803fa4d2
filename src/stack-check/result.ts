// The result of `swarmlab check STACK.yml`. Field names are keys of the `--json` output. Times are in virtual
// seconds.

import type { Plan } from '../session/plan/plan.ts';

/**
 * The built-in properties of every stack: ports respond, updates lose no requests, data survives, all
 * replicas run again, and the managers have a quorum.
 */
export type StackProperty = 'answers' | 'change' | 'data' | 'back' | 'commands';

/** A kind of trial, such as draining each machine in turn. */
export type TrialGroup =
  | 'new image'
  | 'bad image'
  | 'machine drained'
  | 'machine lost'
  | 'leader lost during an update'
  | 'power cut'
  /** A machine is lost after all have been rebooted in turn. */
  | 'rebooted'
  /** What `--survive` asks for. */
  | 'asked for';

/** Each name identifies one cause. Users write them under `accept:`, so they must not change. */
export const findingNames = [
  /** Data stays on a machine when its service moves. */
  'data-left-behind',
  /** Data is written outside the volume, or under a different name each time. */
  'data-not-in-volume',
  /** Two programs write to the same files during an update. */
  'two-writers',
  /** An update loses requests. */
  'update-loses',
  /** An update never ends. */
  'update-stuck',
  /** A bad image replaces every good replica. */
  'bad-image-spreads',
  /** The service does not run even without a failure. */
  'never-comes-up',
  /** A constraint or a bind mount ties the service to one machine. */
  'machine-tied',
  /** The service does not run again after a failure, although a node is available. */
  'never-back',
  /** The replicas fit only while all machines are up. */
  'no-room',
  /** All replicas are on one machine, whose loss is an outage. */
  'one-machine',
  /** Requests fail for too long after a machine is lost. */
  'loss-silences',
  /** The loss of one machine costs the managers their quorum. */
  'no-majority',
  /** Members of a cluster do not find each other. */
  'members-apart',
  /** A network has no address left for new tasks. */
  'network-full',
  /** A property of the user's is violated. */
  'promise-broken',
] as const;

export type FindingName = (typeof findingNames)[number];

export interface Finding {
  readonly name: FindingName;
  /** The name in the stack file; empty for a finding about the whole swarm. */
  readonly service: string;
  readonly promise: StackProperty;
  /** The symptom, such as `db starts without its data`. */
  readonly breaks: string;
  /** The smallest failure that shows it: `worker3 is drained, as for a reboot`. */
  readonly when: string;
  /** The reason in one sentence, without a full stop. */
  readonly why: string;
  /** The name of the trial that showed it. */
  readonly try: string;
  /** Reproduces the finding. */
  readonly plan: Plan;
  /** The failed requests, if they were measured. */
  readonly measured?: RequestStats;
  /** The names of other trials with the same finding. */
  readonly also: readonly string[];
}

export interface RequestStats {
  readonly sent: number;
  readonly lost: number;
  /** Lost requests divided by the request rate, so that it does not depend on the load. */
  readonly lostSeconds: number;
  /** The longest time without a successful request. */
  readonly silence: number;
}

/** A note in the report, such as the cost of running a single replica. It does not fail the check. */
export interface Fact {
  readonly name:
    | 'one-copy'
    | 'pinned'
    | 'no-limits'
    | 'few-managers'
    | 'waits-for-room'
    | 'one-machine-swarm';
  /** The services it concerns, by their names in the stack file. */
  readonly services: readonly string[];
  readonly text: string;
}

/** The worst result of a service in one trial group. */
export interface ServiceSummary {
  readonly service: string;
  readonly group: TrialGroup;
  /** Absent if the service publishes no port. */
  readonly requests?: RequestStats;
  /** The service did not recover by itself, so `requests` only reflects how long the check waited. */
  readonly staysSilent?: true;
  /** The time until all replicas ran again; absent if they did not. */
  readonly backAfter?: number;
  /** Absent if the service has no data. */
  readonly data?: 'kept' | 'lost';
  /** How an update ended. */
  readonly update?: 'completed' | 'paused' | 'rolled back' | 'never ended';
}

/** The assumed startup time of an image that the user has not configured. */
export interface Assumption {
  readonly image: string;
  readonly services: readonly string[];
  /** Such as `answers after 3s`. */
  readonly what: string;
  /** The equivalent entry under `images` in swarmlab.yml. */
  readonly entry: string;
  /** The equivalent `lab image` command. */
  readonly setting: string;
}

export interface StackResult {
  readonly stack: string;
  readonly managers: number;
  readonly workers: number;
  /** The number of trials. */
  readonly tried: number;
  readonly comesUp:
    | { readonly after: number }
    /** The reason, and how long the check waited. */
    | { readonly not: string; readonly waited: number };
  /** The findings, worst first. */
  readonly weaknesses: readonly Finding[];
  readonly facts: readonly Fact[];
  readonly held: readonly ServiceSummary[];
  readonly assumed: readonly Assumption[];
  /** Descriptions of what was created for the stack: labels, networks, secrets. */
  readonly made: readonly string[];
  readonly untried: readonly { readonly what: string; readonly why: string }[];
}
