// What `swarmlab check stack.yml` has found out, as data. Times are virtual seconds.

import type { Plan } from '../session/plan/plan.ts';

/** What is promised of every stack: ports answer, changes lose nothing, what was written is there, all copies run again, commands are taken. */
export type StackPromise = 'answers' | 'change' | 'data' | 'back' | 'commands';

/** Tries of one kind, such as each machine drained in turn. */
export type TryGroup =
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

/** Each names one cause. Users write these names into `accept:`, so they stay. */
export const weaknessNames = [
  /** Data stays on a machine when its service moves. */
  'data-left-behind',
  /** Data is written beside the volume, or under another name each time. */
  'data-not-in-volume',
  /** Two programs write to the same files during an update. */
  'two-writers',
  /** An update loses requests. */
  'update-loses',
  /** An update never ends. */
  'update-stuck',
  /** A bad image takes the place of every good copy. */
  'bad-image-spreads',
  /** It does not run even without a failure. */
  'never-comes-up',
  /** It runs on one machine only, for what it needs is nowhere else. */
  'machine-tied',
  /** It does not run again after a failure, though there is a place for it. */
  'never-back',
  /** There is room for all copies only while all machines are on. */
  'no-room',
  /** Several copies, and one machine that is off silences them all. */
  'one-machine',
  /** Requests are lost for long though several copies are there. */
  'loss-silences',
  /** No manager takes commands while one machine is off. */
  'no-majority',
  /** Members of a cluster do not find each other. */
  'members-apart',
  /** A network has no address left for new tasks. */
  'network-full',
  /** What its operator promised does not hold. */
  'promise-broken',
] as const;

export type WeaknessName = (typeof weaknessNames)[number];

export interface Weakness {
  readonly name: WeaknessName;
  /** As the file calls it; empty for what is about the whole swarm. */
  readonly service: string;
  readonly promise: StackPromise;
  /** `db starts without its data` */
  readonly breaks: string;
  /** The smallest failure that shows it: `worker3 is drained, as for a reboot`. */
  readonly when: string;
  /** The reason in one sentence, without a full stop. */
  readonly why: string;
  /** The name of the try that showed it. */
  readonly try: string;
  /** Shows it again. */
  readonly plan: Plan;
  /** What it costs, where that was measured. */
  readonly measured?: Measured;
  /** The names of other tries that show the same. */
  readonly also: readonly string[];
}

export interface Measured {
  readonly sent: number;
  readonly lost: number;
  /** Lost requests by the requests of a second: it does not depend on the load. */
  readonly lostSeconds: number;
  /** The longest time without an answer. */
  readonly silence: number;
}

/** What somebody has chosen, as one copy of a service, or what is good to know: never an alarm. */
export interface Fact {
  readonly name:
    | 'one-copy'
    | 'pinned'
    | 'no-limits'
    | 'few-managers'
    | 'waits-for-room'
    | 'one-machine-swarm';
  /** Those it is about, as the file calls them. */
  readonly services: readonly string[];
  readonly text: string;
}

/** How a service came through the tries of one kind: the worst of them. */
export interface Held {
  readonly service: string;
  readonly group: TryGroup;
  /** Requests; undefined where nobody outside asks it. */
  readonly requests?: Measured;
  /** Nobody got an answer until somebody helped, so the requests tell only how long the check has waited. */
  readonly staysSilent?: true;
  /** After how long all its copies ran again; undefined if they did not. */
  readonly backAfter?: number;
  /** Undefined where it keeps none. */
  readonly data?: 'kept' | 'lost';
  /** How an update ended. */
  readonly update?: 'completed' | 'paused' | 'rolled back' | 'never ended';
}

/** A setting of an image that nobody has said. */
export interface Assumed {
  readonly image: string;
  readonly services: readonly string[];
  /** `answers after 3 s` */
  readonly what: string;
  /** The entry below `images` in swarmlab.yml that says so. */
  readonly entry: string;
  /** The line of `lab image` that says so, and is changed to say otherwise. */
  readonly setting: string;
}

export interface StackResult {
  readonly stack: string;
  readonly managers: number;
  readonly workers: number;
  /** How many failures were tried. */
  readonly tried: number;
  readonly comesUp:
    | { readonly after: number }
    /** Why not, and how long was waited. */
    | { readonly not: string; readonly waited: number };
  /** The worst first. */
  readonly weaknesses: readonly Weakness[];
  readonly facts: readonly Fact[];
  readonly held: readonly Held[];
  readonly assumed: readonly Assumed[];
  /** What the file asks for and was made: labels, networks, secrets. In whole sentences. */
  readonly made: readonly string[];
  readonly untried: readonly { readonly what: string; readonly why: string }[];
}
