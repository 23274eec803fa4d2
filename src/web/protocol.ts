// What the page and its worker say to each other. The worker has the world; the page draws, and asks.

import type { Diagnosis } from '../explain/diagnosis.ts';
import type { Explanation } from '../explain/explanation.ts';
import type { Flight, MachinePicture, Picture, RequestLeg } from '../observe/view-model.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { Fault } from '../sim/fault.ts';

/** From the page. All times are virtual, in microseconds. */
export type ToWorker =
  | { readonly kind: 'begin'; readonly world: WorldSource }
  /** Somebody typed a line at a machine. In the past it begins a branch. */
  | {
      readonly kind: 'line';
      readonly machine: string;
      readonly text: string;
      /** A click typed it. */
      readonly clicked: boolean;
      /** Machines that would do as well, if a command runs there at the moment that is shown. */
      readonly others?: readonly string[];
    }
  | { readonly kind: 'interrupt'; readonly machine: string }
  /** 0.001 to 600 virtual seconds in a second; 0 stands still. */
  | { readonly kind: 'speed'; readonly speed: number }
  | { readonly kind: 'seek'; readonly to: number }
  /** One event on or back, or on until something happens that the time line marks. */
  | { readonly kind: 'step'; readonly by: 'event' | 'event-back' | 'happening' }
  /** Shows a branch, at its end. */
  | { readonly kind: 'branch'; readonly branch: number }
  | { readonly kind: 'rename'; readonly branch: number; readonly name: string }
  /** Shows another branch beside this one, at the same moment; undefined ends that. */
  | { readonly kind: 'beside'; readonly branch: number | undefined }
  /** Whether elections slow time down by themselves. */
  | { readonly kind: 'slow-elections'; readonly on: boolean }
  /** The other future that is being played is not wanted any more. */
  | { readonly kind: 'stop-imagining' }
  /** Answered by `answer` with the same `id`. */
  | { readonly kind: 'ask'; readonly id: number; readonly question: Question };

/** Where a world comes from. */
export type WorldSource =
  | { readonly kind: 'plan'; readonly plan: Plan }
  /** What stands after the `#` of an address. */
  | { readonly kind: 'link'; readonly text: string }
  /** The run of a server, which is followed. */
  | { readonly kind: 'live'; readonly address: string }
  /** The text of a file: a plan, a script, a saved session or what the page kept. */
  | { readonly kind: 'file'; readonly name: string; readonly text: string };

export type Question =
  | { readonly about: 'completion'; readonly machine: string; readonly line: string }
  /** A task's ID, a service, a machine, `leader`, a message: whatever the lab explains. In the branch and at the moment that are shown, if it says nothing else. */
  | { readonly about: 'why'; readonly subject: string; readonly branch?: number; readonly at?: number }
  | { readonly about: 'compare'; readonly a: number; readonly b: number }
  /** What would have become of the branch that is shown, or would become of it: another branch, up to the same moment. */
  | { readonly about: 'what-if'; readonly name: string; readonly otherwise: Otherwise }
  /** The text of a file to save, or the plan of the branch that is shown, with its digest. `page`: all branches, for a reload of the page. */
  | { readonly about: 'file'; readonly as: 'plan' | 'script' | 'link' | 'session' | 'page' };

/** What is different in a branch from the one that it is compared with. */
export type Otherwise =
  /** This line is typed at the moment that is shown. */
  | { readonly kind: 'line'; readonly machine: string; readonly text: string }
  /** A line that was typed is another one, or is not typed at all. */
  | {
      readonly kind: 'instead';
      readonly at: number;
      readonly machine: string;
      readonly line: string;
      readonly text?: string;
    }
  /** The swarm has so many managers from its beginning. */
  | { readonly kind: 'managers'; readonly managers: number };

export interface Answers {
  readonly completion: { readonly word: string; readonly candidates: readonly string[] };
  readonly why: Explained;
  readonly compare: Comparison;
  readonly 'what-if': { readonly branch: number };
  readonly file: { readonly text: string; readonly digest: string };
}

/** To the page. */
export type ToPage =
  | { readonly kind: 'frame'; readonly frame: Frame }
  /**
   * What a terminal of the branch that is shown prints; `all`: instead of all it had. Lines that were typed are part of it, with the prompt
   * before them: the page shows only the line that somebody is typing now. `clickMark` stands before the prompt of a line that a click typed.
   */
  | { readonly kind: 'output'; readonly machine: string; readonly text: string; readonly all: boolean }
  /** A terminal waits for a line; undefined: a command runs there. */
  | { readonly kind: 'prompt'; readonly machine: string; readonly prompt: string | undefined }
  /** The files in the folder that all machines share. */
  | { readonly kind: 'files'; readonly files: readonly UserFile[] }
  /** At which machine a line was typed, if it is another one than was asked for. */
  | { readonly kind: 'typed'; readonly machine: string }
  | { readonly kind: 'branches'; readonly branches: readonly Branch[]; readonly shown: number }
  | {
      readonly kind: 'answer';
      readonly id: number;
      readonly answer: Answers[keyof Answers] | { readonly refused: string };
    }
  /** How much of another future has been played, from 0 to 1. */
  | { readonly kind: 'imagined'; readonly part: number }
  | { readonly kind: 'notice'; readonly notice: Notice };

export interface UserFile {
  readonly name: string;
  readonly text: string;
}

/** Characters. Larger files are not offered for editing. */
export const maxFileLength = 256_000;

/** The name of the worker that checks one stack file. It receives a `CheckRequest` and sends `CheckProgress`. */
export const checkerName = 'checker';

export interface CheckRequest extends UserFile {
  readonly stack: string;
}

export type CheckProgress =
  | { readonly kind: 'trial'; readonly trial: string }
  /** `fixed` is the file with all suggested fixes applied. */
  | { readonly kind: 'report'; readonly report: string; readonly fixed: string }
  | { readonly kind: 'failed'; readonly reason: string };

/** An escape sequence that terminals do not show. */
export const clickMark = '\u001b]7700;click\u0007';

/** What the page draws. Sent some 30 times a second while something changes. */
export interface Frame {
  readonly now: number;
  /** The last moment of the branch; `now` is less when the past is shown. */
  readonly end: number;
  /** Virtual seconds in a second at which time runs now: 0 while it stands still. */
  readonly speed: number;
  /** Time cannot keep up with the speed that was chosen. */
  readonly behind: boolean;
  /** Everything but the machines; absent if nothing has changed. */
  readonly picture?: Omit<Picture, 'machines'>;
  /** Machines that have changed, by their place in the row. */
  readonly machines?: readonly (readonly [place: number, machine: MachinePicture])[];
  /** How many machines there are. */
  readonly machineCount: number;
  /** Messages that were sent since the last frame. */
  readonly flights: readonly Flight[];
  /** What requests have done since then; absent if there were none. */
  readonly requests?: readonly RequestLeg[];
  /** Links that are cut or slow. */
  readonly links?: readonly LinkPicture[];
  /** What the time line shows of the branch; absent if nothing has changed. */
  readonly marks?: Marks;
  /** The branch that is shown beside this one, at the same moment. */
  readonly beside?: {
    readonly picture: Picture;
    readonly marks: Marks;
    /** What its requests have done since the last frame; absent if there were none. */
    readonly requests?: readonly RequestLeg[];
  };
}

export interface LinkPicture {
  readonly from: string;
  readonly to: string;
  readonly state: 'cut' | 'slow';
}

/** What the time line shows of a branch. */
export interface Marks {
  /** Terms with their leaders, oldest first. Between two of them nobody led. */
  readonly terms: readonly {
    readonly from: number;
    readonly to?: number;
    readonly term: number;
    readonly leader: string;
  }[];
  readonly happenings: readonly Happening[];
  /** An update or the start of tasks is under way. */
  readonly busy: readonly Span[];
  /** Fewer tasks run than are wanted. */
  readonly missing: readonly Span[];
}

export interface Span {
  readonly from: number;
  readonly to?: number;
}

/** Something that the time line marks and the story tells, as facts: the page has the words. */
export type Happening = { readonly at: number } & (
  | { readonly what: 'line'; readonly machine: string; readonly line: string; readonly clicked: boolean }
  | {
      readonly what: 'created' | 'removed';
      readonly service: string;
      readonly wanted: number;
      readonly stack?: string;
    }
  /** Several services of a stack that were created or removed at once. Only the page combines them. */
  | {
      readonly what: 'stack';
      readonly stack: string;
      readonly change: 'created' | 'removed';
      readonly services: number;
    }
  /** A change of a service other than its image or its replicas. */
  | { readonly what: 'reconfigured'; readonly service: string }
  /** The scheduler finds no node for a task of the service. */
  | { readonly what: 'pending'; readonly service: string }
  /** Tasks that ran on a machine when it lost power. */
  | { readonly what: 'tasks-lost'; readonly machine: string; readonly tasks: readonly string[] }
  /** Tasks of a node that is down or drained run again on other machines. */
  | {
      readonly what: 'moved';
      readonly from: string;
      readonly to: readonly string[];
      readonly tasks: readonly string[];
    }
  | { readonly what: 'initialized' | 'joined' | 'left' | 'node-removed'; readonly machine: string }
  | {
      readonly what: 'availability';
      readonly machine: string;
      readonly availability: MachinePicture['availability'];
    }
  | { readonly what: 'role'; readonly machine: string; readonly role: 'manager' | 'worker' }
  | { readonly what: 'labels'; readonly machine: string; readonly labels: readonly string[] }
  | {
      readonly what: 'object';
      readonly action: 'create' | 'remove';
      readonly kind: 'network' | 'secret' | 'config' | 'volume';
      readonly name: string;
    }
  | { readonly what: 'quorum-lost' | 'quorum-back' }
  | { readonly what: 'scaled'; readonly service: string; readonly from: number; readonly to: number }
  | { readonly what: 'updated'; readonly service: string; readonly image: string }
  /** All tasks of a service run. */
  | { readonly what: 'whole'; readonly service: string; readonly running: number; readonly wanted: number }
  | {
      readonly what: 'update-ended';
      readonly service: string;
      readonly how: 'completed' | 'paused' | 'rollback_paused' | 'rollback_completed';
    }
  | { readonly what: 'task-failed'; readonly task: string; readonly machine: string; readonly error: string }
  | { readonly what: 'power-lost' | 'power-back' | 'cut-off'; readonly machine: string }
  /** Every cut is mended. */
  | { readonly what: 'mended' }
  /** Any other fault, in the lab's words. */
  | { readonly what: 'fault'; readonly text: string; readonly fault: Fault }
  /** The managers believe something else of a machine. */
  | { readonly what: 'believed'; readonly machine: string; readonly belief: 'ready' | 'down' | 'unknown' }
  | { readonly what: 'asks'; readonly machine: string; readonly term: number }
  | { readonly what: 'leads'; readonly machine: string; readonly term: number }
  | { readonly what: 'no-leader' }
);

export interface Branch {
  readonly id: number;
  readonly name: string;
  /** Where it parted from its parent; absent for the first. */
  readonly parted?: { readonly from: number; readonly at: number };
  /** Its first line of its own. */
  readonly line?: string;
  readonly end: number;
}

/** Two branches at the same moment: the later end of the shorter one. */
export interface Comparison {
  readonly at: number;
  readonly parted: number;
  /** The first line that was typed in one of them alone. Neither has one if they began differently. */
  readonly lines: readonly [a: string | undefined, b: string | undefined];
  /** `true`: both are the same. */
  readonly rows: readonly ComparisonRow[];
  /** What to ask about in each, so that its causes say why they differ. */
  readonly subjects: readonly [a: string | undefined, b: string | undefined];
}

export type ComparisonRow = { readonly same: boolean } & (
  | {
      readonly what: 'tasks';
      readonly a: readonly [running: number, wanted: number];
      readonly b: readonly [running: number, wanted: number];
    }
  | {
      readonly what: 'managers';
      readonly a: readonly [up: number, all: number];
      readonly b: readonly [up: number, all: number];
    }
  | { readonly what: 'leader'; readonly a: Led | undefined; readonly b: Led | undefined }
  /** Without a leader since they parted, microseconds. */
  | { readonly what: 'leaderless'; readonly a: number; readonly b: number }
  /** From a loss of power to the managers' knowing it, microseconds. */
  | { readonly what: 'noticed'; readonly a: Noticed; readonly b: Noticed }
  | { readonly what: 'moved'; readonly a: readonly string[]; readonly b: readonly string[] }
  /** Since they parted. */
  | {
      readonly what: 'requests';
      readonly a: readonly [lost: number, ended: number];
      readonly b: readonly [lost: number, ended: number];
    }
);

export type Noticed = number | 'not yet' | 'no loss';

export interface Led {
  readonly machine: string;
  readonly term: number;
}

/** Something the visitor must know. What was there stays. */
export type Notice =
  /** A link or file cannot be read; `reason` says where and what to do, in plain English. */
  | { readonly what: 'damaged'; readonly reason: string }
  | { readonly what: 'newer'; readonly release: string }
  /** This version plays the plan differently, from `at` on if that is known. */
  | { readonly what: 'differs'; readonly release: string; readonly at?: number }
  /** The world outgrows the memory that a tab has. */
  | { readonly what: 'full' }
  /** A defect of swarmlab. */
  | { readonly what: 'broken'; readonly text: string };

/** An explanation in English, with the messages from which other languages are rendered. */
export interface Explained extends Explanation {
  readonly diagnosis?: Diagnosis;
}
