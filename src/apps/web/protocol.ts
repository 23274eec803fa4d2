// The messages between the playground's page and its web worker. The worker runs the world; the page draws it.
// A "branch" is one of several alternative runs. The page shows one of them, at its present or at a past moment.

import type { Language } from '../../lab/base/language.ts';
import type { Explanation } from '../../lab/explain/explanation.ts';
import type { SwarmEvent, SwarmMarks } from '../../lab/observe/timeline/swarm-event.ts';
import type { NetworkViewModel } from '../../lab/observe/view-model/network/network-view.ts';
import type { VersionMap } from '../../lab/observe/view-model/task-versions.ts';
import type { UpdateViewModel } from '../../lab/observe/view-model/update-view.ts';
import type {
  Flight,
  MachineViewModel,
  RequestLeg,
  ViewModel,
} from '../../lab/observe/view-model/view-model.ts';
import type { Narration } from '../../lab/session/plan/narration.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Step } from '../../tools/chapters/steps/step.ts';
import type { Inline, Lesson, Position } from '../../tools/lessons/lesson.ts';
import type { PlayerState } from '../../tools/lessons/step-state.ts';
import type { FeedbackText } from '../../tools/lessons/unmet-text.ts';
import type { OpeningMoment } from '../../tools/run/plan.ts';
import type { Replay, Watched } from '../../tools/stack-check/grid/replay.ts';
import type { PropertyEvent, PropertyView } from './property-view.ts';
import type { TrialFocus } from './trial-focus.ts';

/** Messages from the page. All times are virtual, in microseconds. */
export type ToWorker =
  /** Replaces all branches, unless the new world cannot be read. Answered by `begun`. */
  | {
      readonly kind: 'begin';
      readonly world: WorldSource;
      /** The speed of the new world, unless it opens paused. Default: the current speed. */
      readonly speed?: number;
      /** Leaves the branches as they are if they have work of the user's. */
      readonly keepsWork?: boolean;
    }
  /** The answer to `may-discard`. */
  | { readonly kind: 'discard'; readonly discards: boolean }
  /** The user typed a line at a machine. In the past, a line that is not read-only starts a branch. */
  | {
      readonly kind: 'line';
      readonly machine: string;
      readonly text: string;
      /** Whether a click typed it. */
      readonly clicked: boolean;
      /** Fallback machines, in case a command is running at `machine` at the moment that is shown. */
      readonly others?: readonly string[];
      /** The comparison branch, if the line is typed there. */
      readonly beside?: number;
    }
  | { readonly kind: 'interrupt'; readonly machine: string }
  /** Virtual seconds per second, 0.001 to 600; 0 pauses. */
  | { readonly kind: 'speed'; readonly speed: number }
  | { readonly kind: 'seek'; readonly to: number }
  /** Simulates up to this moment, because a restored world may have been stored a little earlier. */
  | { readonly kind: 'catch-up'; readonly to: number }
  /** Plays a chapter of the shown scenario, and pauses at its end. With `back` or `skipsWaits`, it jumps to the end. */
  | { readonly kind: 'chapter'; readonly to: number | 'next' | 'back'; readonly skipsWaits: boolean }
  /** Plays the past from one step to another, and pauses there. */
  | ({ readonly kind: 'play' } & Playback)
  /**
   * Moves to the next or previous event, to the next one that the timeline marks, or until a Raft message is
   * sent or arrives.
   */
  | { readonly kind: 'step'; readonly by: 'event' | 'event-back' | 'timelineEvent' | 'message' }
  /** Shows a branch at its end. The comparison branch instead swaps places with the shown one, at the same moment. */
  | { readonly kind: 'branch'; readonly branch: number }
  | { readonly kind: 'rename'; readonly branch: number; readonly name: string }
  /** Shows another branch beside this one, at the same moment; undefined ends the comparison. */
  | { readonly kind: 'beside'; readonly branch: number | undefined }
  /** Whether elections are shown in slow motion. */
  | { readonly kind: 'slow-elections'; readonly on: boolean }
  /** Whether frames have `network`. */
  | { readonly kind: 'watch-network'; readonly on: boolean }
  /** Whether frames hide passwords, as they do in a presentation. */
  | { readonly kind: 'hide-values'; readonly on: boolean }
  /** The language in which commands print help, explanations and findings. */
  | { readonly kind: 'language'; readonly language: Language }
  /** Cancels the what-if branch that is being computed. */
  | { readonly kind: 'cancel-what-if' }
  /** Shows the start of a trial (one failure test of the stack check). Its branch replaces that of an earlier trial. */
  | {
      readonly kind: 'show-trial';
      readonly name: string;
      readonly replay: Replay;
      /** For reduced motion: it pauses at the violation instead, or else at the end. */
      readonly skipsWaits: boolean;
    }
  | LessonMessage
  /** Answered by `answer` with the same `id`. */
  | { readonly kind: 'ask'; readonly id: number; readonly question: Question };

/** The virtual times between which to play, and the speed. */
export interface Playback {
  readonly from: number;
  readonly to: number;
  readonly speed: number;
}

export type LessonMessage =
  /** Starts a lesson on the lesson branch, in place of an earlier one. The other branches stay. */
  | {
      readonly kind: 'open-lesson';
      readonly file: UserFile;
      /** `test` is the step that the final test plays. */
      readonly position: Position | 'test';
      /** Default: 1. */
      readonly seed?: string;
      /** For reduced motion: waits run at full speed. */
      readonly skipsWaits: boolean;
      /** The seed of the final test that the lesson is an item of. */
      readonly test?: string | undefined;
      /** The learner's earlier work, which is replayed once the lesson has opened, for example after a reload. */
      readonly work?: LessonWork | undefined;
    }
  /** Plays the open lesson again in another language, with the learner's work. */
  | { readonly kind: 'translate-lesson'; readonly file: UserFile }
  /** Replays the lesson up to the start of a step or what-if branch. */
  | { readonly kind: 'go-to-step'; readonly position: Position }
  /** Restarts the step and plays it with the suggested commands. */
  | { readonly kind: 'solve-step' }
  | { readonly kind: 'lesson-action'; readonly action: LessonAction }
  /** The lesson's branch stays as an ordinary branch, unless the lesson is an item of the final test. */
  | { readonly kind: 'close-lesson' };

export type LessonAction =
  | { readonly do: 'answer'; readonly choice: number }
  /** `run` types the next block, `wait` runs the clock until the goal is reached, and `check` asks what it lacks. */
  | { readonly do: 'run' | 'wait' | 'check' | 'hint' | 'solution' | 'next' };

/** A message by which a learner changes a lesson or its world. */
export type LessonMove = Extract<
  ToWorker,
  { readonly kind: 'line' | 'interrupt' | 'speed' | 'lesson-action' | 'solve-step' }
>;

/** What a learner has done since a lesson was opened. The lesson is deterministic, so this restores it. */
export interface LessonWork {
  readonly moves: readonly { readonly at: number; readonly move: LessonMove }[];
  /** The virtual time that the lesson has reached. */
  readonly end: number;
}

/** The message that restores a lesson, without the text of its file. */
export type LessonRecord = Omit<Extract<LessonMessage, { readonly kind: 'open-lesson' }>, 'file'> & {
  readonly name: string;
};

/** The open lesson, and the learner's progress in its current step. */
export interface LessonView {
  /** The name of its file. */
  readonly name: string;
  /** The variant for `seed`. */
  readonly lesson: Lesson;
  readonly seed: string;
  /** Whether other seeds give other faults. */
  readonly hasVariants: boolean;
  /** The step is an item of the final test. */
  readonly isTest: boolean;
  /** The step is the repair of an exercise. */
  readonly isRepair: boolean;
  /** Whether the page must still hide the cause of the exercise. */
  readonly isCauseHidden: boolean;
  readonly state: PlayerState;
  /** The machine at which the lesson types. */
  readonly machine: string;
  /** The lesson is running the clock, until its commands have ended or the goal is reached. */
  readonly isDriving: boolean;
  /** A command is running or incomplete, so the goal is not evaluated. */
  readonly isBusy: boolean;
  /** The output of the step's command blocks, by index. */
  readonly outputs: readonly (string | undefined)[];
  /** Whether the learner can choose an answer now. */
  readonly isQuestionOpen: boolean;
  /** The learner has run commands that the lesson did not suggest, so the swarm may differ from the text. */
  readonly hasDetour: boolean;
  /** The goal of a task, line by line. Absent in other steps. */
  readonly checklist?: readonly { readonly text: readonly Inline[]; readonly isMet: boolean }[];
  /** The trade-offs of the learner's repair of an exercise. */
  readonly tradeOffs: readonly (readonly Inline[])[];
  readonly unmet?: FeedbackText;
  /** In the phase `differs`, the sentences that say how the outcome differs from the usual one. */
  readonly differences?: readonly (readonly Inline[])[];
  readonly record?: LessonRecord;
}

/** Where a world comes from. */
export type WorldSource =
  | { readonly kind: 'plan'; readonly plan: Plan }
  /** The fragment of a share link. */
  | { readonly kind: 'link'; readonly text: string }
  /** The live run of a server. */
  | { readonly kind: 'live'; readonly address: string }
  /** A plan, a saved session, the output of `docker inspect`, or a stored page. `watched`: it replays a failure. */
  | {
      readonly kind: 'file';
      readonly name: string;
      readonly text: string;
      readonly watched?: Watched | OpeningMoment | undefined;
    };

/** After `failed`, a notice has the reason. */
export type BeginOutcome = 'opened' | 'has work' | 'failed';

export type Question =
  | { readonly about: 'completion'; readonly machine: string; readonly line: string }
  /** The subject is anything that `lab explain` accepts, such as a task's ID, a service, a machine or `leader`. */
  | { readonly about: 'why'; readonly subject: string; readonly branch: number; readonly at: number }
  /** The steps of the shown branch. With `entrySince`, only those of the first command's log entry from then on. */
  | { readonly about: 'steps'; readonly entrySince?: number }
  /** Computes a variation of the shown branch up to the shown moment, as a new branch. */
  | { readonly about: 'what-if'; readonly name: string; readonly variation: Variation }
  /** Exports the branch and moment that are shown, with the digest. `page` exports all branches, for a reload. */
  | {
      readonly about: 'file';
      readonly as: 'plan' | 'script' | 'link' | 'session' | 'page';
      readonly isPaused?: boolean;
    };

/** How a what-if branch differs from its parent. */
export type Variation =
  /** This line is typed at the moment that is shown. */
  | { readonly kind: 'line'; readonly machine: string; readonly text: string }
  /** A typed line is replaced by `text`, or left out. */
  | {
      readonly kind: 'instead';
      readonly at: number;
      readonly machine: string;
      readonly line: string;
      readonly text?: string;
    }
  /** The swarm starts with this number of managers. */
  | { readonly kind: 'managers'; readonly managers: number };

export interface Answers {
  readonly completion: { readonly word: string; readonly candidates: readonly string[] };
  readonly why: PageExplanation;
  readonly steps: {
    readonly steps: readonly Step[];
    /** Every update up to its end, oldest first. */
    readonly updates: readonly UpdateViewModel[];
    readonly versions: VersionMap;
  };
  readonly 'what-if': { readonly branch: number };
  /** `hasWork`, for `page`: whether the user has done anything in the world. */
  readonly file: { readonly text: string; readonly digest: string; readonly hasWork?: boolean };
}

/** Messages to the page. */
export type ToPage =
  | { readonly kind: 'frame'; readonly frame: Frame }
  | { readonly kind: 'begun'; readonly outcome: BeginOutcome }
  /** A typed command would replace the user's work with another world. The worker pauses until it gets `discard`. */
  | { readonly kind: 'may-discard' }
  /**
   * Terminal output of the shown branch. With `all` it replaces the earlier output. It includes submitted lines
   * with their prompts, so the page adds only the line being typed. `clickMark` precedes the prompt of a line that
   * a click typed.
   */
  | { readonly kind: 'output'; readonly machine: string; readonly text: string; readonly all: boolean }
  /** A terminal's prompt; undefined while a command runs there. */
  | { readonly kind: 'prompt'; readonly machine: string; readonly prompt: string | undefined }
  /** The files in the folder that all machines share. */
  | { readonly kind: 'files'; readonly files: readonly UserFile[] }
  /** The line was typed at a fallback machine. */
  | { readonly kind: 'typed'; readonly machine: string }
  | { readonly kind: 'branches'; readonly branches: readonly Branch[]; readonly shown: number }
  | {
      readonly kind: 'answer';
      readonly id: number;
      readonly answer: Answers[keyof Answers] | Refusal;
    }
  /** The progress of a what-if branch, from 0 to 1. */
  | { readonly kind: 'what-if-progress'; readonly part: number }
  /** Undefined when the lesson is closed. */
  | { readonly kind: 'lesson'; readonly view: LessonView | undefined }
  | { readonly kind: 'notice'; readonly notice: Notice };

export interface UserFile {
  readonly name: string;
  readonly text: string;
}

/** The maximum length of a file that can be edited, in characters. */
export const maxFileLength = 256_000;

/** The OSC code of `clickMark`. */
export const clickCode = 7700;
/** Marks a line that a click has typed. It is an escape sequence that terminals do not display. */
export const clickMark = `\u001b]${clickCode};click\u0007`;

/** What the page draws. Sent about 30 times per second while something changes. */
export interface Frame {
  readonly now: number;
  /** The last moment of the branch; `now` is less when the past is shown. */
  readonly end: number;
  /** The current speed in virtual seconds per second; 0 while paused. */
  readonly speed: number;
  /** The simulation cannot keep up with the chosen speed. */
  readonly behind: boolean;
  /** Everything but the machines; absent if nothing has changed. */
  readonly picture?: Omit<ViewModel, 'machines'>;
  /** Machines that have changed, with their indexes. */
  readonly machines?: readonly (readonly [place: number, machine: MachineViewModel])[];
  readonly machineCount: number;
  /** Messages that were sent since the last frame. */
  readonly flights: readonly Flight[];
  /** Request legs since the last frame; absent if there were none. */
  readonly requests?: readonly RequestLeg[];
  /** The network view. Present only after `watch-network`, and only if it has changed. */
  readonly network?: NetworkViewModel;
  /** Links that are cut or slow. */
  readonly links?: readonly LinkViewModel[];
  /** The latest update of each service, newest first; absent if they have not changed. */
  readonly updates?: readonly UpdateViewModel[];
  /** The timeline of the branch; absent if it has not changed. */
  readonly marks?: Marks;
  /** The branch that is shown beside this one, at the same moment. */
  readonly beside?: {
    readonly branch: number;
    readonly comparison: Comparison;
    readonly picture: ViewModel;
    readonly marks: Marks;
    /** Its request legs since the last frame; absent if there were none. */
    readonly requests?: readonly RequestLeg[];
  };
}

export interface LinkViewModel {
  readonly from: string;
  readonly to: string;
  readonly state: 'cut' | 'slow';
}

/** The timeline of a branch. */
export interface Marks extends SwarmMarks<PropertyEvent> {
  /** In the order in which they were stated. Default: none. */
  readonly properties?: readonly PropertyView[];
}

export type TimelineEvent = SwarmEvent | PropertyEvent;

export interface Branch {
  readonly id: number;
  readonly name: string;
  /** The parent branch and the time of branching; absent for the first branch. */
  readonly parted?: { readonly from: number; readonly at: number };
  /** The command that distinguishes it from its parent. */
  readonly line?: string;
  /** Whether lessons are played on it. */
  readonly isLesson?: boolean;
  readonly trial?: TrialFocus;
  readonly narration?: Narration;
}

/** The shown branch and the one beside it, at the moment that is shown. */
export interface Comparison {
  /** The time of the first line that was typed in only one of them. It can be later than the moment that is shown. */
  readonly parted: number;
  /** The first line that only this branch has, preferably one that changes the swarm. None if their starts differ. */
  readonly lines: readonly [a: OwnLine | undefined, b: OwnLine | undefined];
  readonly rows: readonly ComparisonRow[];
  /** The subject to explain in each branch, so that the causes show why they differ. */
  readonly subjects: readonly [a: string | undefined, b: string | undefined];
}

interface OwnLine {
  readonly at: number;
  readonly text: string;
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
  | {
      readonly what: 'leader';
      readonly a: LeadershipSummary | undefined;
      readonly b: LeadershipSummary | undefined;
    }
  /** Time without a leader since branching, in microseconds. */
  | { readonly what: 'leaderless'; readonly a: number; readonly b: number }
  /** Time from a power loss until the managers detected it, in microseconds. */
  | { readonly what: 'noticed'; readonly a: DetectionTime; readonly b: DetectionTime }
  /** The images that run, for each service for which they differ, such as `web: nginx:1.28`. */
  | { readonly what: 'images'; readonly a: readonly string[]; readonly b: readonly string[] }
  /** The slots that run without their data. */
  | { readonly what: 'data'; readonly a: readonly string[]; readonly b: readonly string[] }
  | { readonly what: 'moved'; readonly a: readonly string[]; readonly b: readonly string[] }
  /** Counted since branching. */
  | {
      readonly what: 'requests';
      readonly a: readonly [lost: number, ended: number];
      readonly b: readonly [lost: number, ended: number];
    }
);

/** `back`: the machine has power again, and the managers have not marked it as down. */
export type DetectionTime = number | 'not yet' | 'back' | 'no loss';

export interface LeadershipSummary {
  readonly machine: string;
  readonly term: number;
}

/** A problem to report to the user. The current world is kept. */
export type Notice =
  /** A link or file cannot be read. `reason` gives the place and the remedy, in English. */
  | { readonly what: 'damaged'; readonly reason: string }
  | { readonly what: 'newer'; readonly release: string }
  /** This release replays the plan differently, starting at `at` if that is known. */
  | { readonly what: 'differs'; readonly release: string; readonly at?: number }
  /** The world is too large for the memory of a tab. */
  | { readonly what: 'full' }
  /** A bug in swarmlab. */
  | { readonly what: 'broken'; readonly text: string };

/** An explanation in every language. The worker renders them, so that the page needs no catalogue of their texts. */
export type PageExplanation = Readonly<Record<Language, Explanation>>;

/** The worker's reason for not answering a question. A string is an error of the lab, which is not translated. */
export interface Refusal {
  readonly refused: string | { readonly id: 'branch gone' | 'begun elsewhere' };
}
