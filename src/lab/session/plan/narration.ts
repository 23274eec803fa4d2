// A run as a story with chapters. A plan can carry it, so that the playground and its links tell the story too.

import type { DiagramSubject } from '../../observe/view-model/subject.ts';

export interface Caption {
  /** The text of `lab.say`. In a run without any, it is the command or the fault that starts the chapter. */
  readonly text: string;
  /** The text in Chinese. */
  readonly zh?: string;
  readonly subjects?: readonly DiagramSubject[];
}

export interface Chapter extends Caption, ChapterSummary {
  /** The virtual times of its start and its end, in microseconds. */
  readonly from: number;
  readonly to: number;
  /** In order of time. The replay adds the events of its timeline. */
  readonly entries: readonly SavedEntry[];
  /** The nodes of `lab.raft` at its end, which are drawn in place of the swarm. */
  readonly logs?: readonly RaftLog[];
}

/** What has happened in a chapter, in English, for a program that reads the plan without replaying it. */
export interface ChapterSummary {
  /** The commands and faults. */
  readonly actions: readonly string[];
  /** The main changes of tasks, nodes and leaders. */
  readonly changes: readonly string[];
  readonly checks: readonly ChapterCheck[];
}

export const taskChanges = [
  'starts',
  'healthy',
  'unhealthy',
  'stops',
  'finishes',
  'fails',
  'rejected',
] as const;

/** `at` is the virtual time in microseconds. A command with `isRead` has changed nothing, so the plan has no line for it. */
export type SavedEntry = {
  readonly at: number;
} & (
  | { readonly what: 'command'; readonly line: string; readonly isRead?: boolean }
  /** The end of the command `line`. `omitted` counts the lines that `output` lacks. */
  | {
      readonly what: 'result';
      /** Where a docker command has failed. */
      readonly machine?: string;
      readonly line: string;
      readonly hasFailed: boolean;
      readonly output: string;
      readonly omitted: number;
    }
  /** `error` is Docker's, or empty. */
  | {
      readonly what: 'task';
      readonly change: (typeof taskChanges)[number];
      readonly task: string;
      readonly machine: string;
      readonly error: string;
    }
  | ({ readonly what: 'check' } & ChapterCheck)
  /** The end of a chapter whose last seconds have no other entry. */
  | { readonly what: 'end' }
  /** A line of the story: a request that the plan repeats, an explanation, or a step of a node of `lab.raft`. */
  | { readonly what: 'note'; readonly text: string; readonly isRequest?: boolean }
);

export const raftRoles = ['leads', 'follows', 'asks', 'off'] as const;

export interface RaftLog {
  readonly name: string;
  readonly state: (typeof raftRoles)[number];
  readonly term: number;
  /** The terms of its entries, from index 1, and the last index that it knows to be committed. */
  readonly log: readonly number[];
  readonly commit: number;
}

interface ChapterCheck {
  readonly text: string;
  readonly held: boolean;
}

export interface Narration {
  readonly title: string;
  /** The title in Chinese. */
  readonly zh?: string;
  readonly chapters: readonly Chapter[];
  /** The virtual time at which the playground opens the plan, in microseconds. Default: before the first chapter. */
  readonly opensAt?: number | undefined;
}

/** The index of the chapter that a moment belongs to; -1 up to the start of the first. */
export function chapterAt({ chapters }: Narration, now: number): number {
  return chapters.findLastIndex(({ from }) => from < now);
}
