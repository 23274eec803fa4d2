// A run as a story with chapters. A plan can carry it, so that the playground and its links tell the story too.

export interface Chapter {
  /** The text of `lab.say`. In a run without any, it is the command or the fault that starts the chapter. */
  readonly text: string;
  /** The virtual times of its start and its end, in microseconds. */
  readonly from: number;
  readonly to: number;
  /** Its faults, and its commands that change something. A command starts with `$ `. */
  readonly actions: readonly string[];
  /** The main changes that follow, in order. */
  readonly changes: readonly string[];
  readonly checks: readonly ChapterCheck[];
}

export interface ChapterCheck {
  readonly text: string;
  readonly held: boolean;
}

export interface Narration {
  readonly title: string;
  readonly chapters: readonly Chapter[];
}

/** The index of the chapter that a moment belongs to; -1 up to the start of the first. */
export function chapterAt({ chapters }: Narration, now: number): number {
  return chapters.findLastIndex(({ from }) => from < now);
}
