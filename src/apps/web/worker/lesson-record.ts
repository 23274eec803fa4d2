// Records what a learner does in a lesson, and repeats it. A reload restores a lesson that way, and so does a change
// of language, after which all output and evidence are in the new language.

import type { Position } from '../../../tools/lessons/lesson.ts';
import type { LessonMessage, LessonMove, LessonView, LessonWork, UserFile } from '../protocol.ts';
import type { LessonRun } from './lesson-run.ts';
import type { PageBranch } from './worlds.ts';

type OpenLesson = Extract<LessonMessage, { readonly kind: 'open-lesson' }>;

interface Host {
  readonly lesson: () => LessonRun | undefined;
  /** Whether time runs. */
  readonly isRunning: () => boolean;
  /** Handles a move at the lesson's present, even if the past is shown. */
  readonly perform: (move: LessonMove) => Promise<void>;
  readonly onView: (view: LessonView) => void;
}

export class LessonRecorder {
  /** True while recorded moves are replayed. The page is sent nothing during that time. */
  isRepeating = false;
  readonly #host: Host;
  /** The message that opens the lesson at the position where `#moves` begin. */
  #opened: OpenLesson | undefined;
  #moves: LessonWork['moves'] = [];
  #view: LessonView | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  get isTest(): boolean {
    return this.#opened?.position === 'test';
  }

  /** Starts a record, and replays the work in the message. @param show makes the new lesson the open one */
  async open(message: OpenLesson, show: () => void): Promise<void> {
    const { moves, end } = message.work ?? { moves: [], end: 0 };
    [this.#opened, this.#moves, this.isRepeating] = [message, [], true];
    try {
      show();
      for (const { at, move } of moves) {
        await this.#advance(at);
        await this.#host.perform(move);
      }
      await this.#advance(end);
    } finally {
      this.isRepeating = false;
    }
    const run = this.#host.lesson()?.run;
    // Do not show a replayed `swarmlab run` again, because its branch still exists.
    if (run !== undefined) run.replay = undefined;
    this.#host.lesson()?.refreshView();
    this.#send();
  }

  close(): void {
    [this.#opened, this.#view] = [undefined, undefined];
  }

  /** Records a move. Call it before the move is handled. */
  add(move: LessonMove): void {
    if (this.#opened === undefined) return;
    this.#moves = [...this.#moves, { at: this.#now, move }];
    this.#send();
  }

  /** Drops the recorded moves, because the lesson starts again at `position`. */
  restart(position: Position): void {
    if (!this.isTest) this.#opened &&= { ...this.#opened, position };
    this.#moves = [];
  }

  /** Records that the step starts again, and is solved automatically with the learner's prediction. */
  solve(): void {
    if (this.#view === undefined) return;
    const { position, answer } = this.#view.state;
    this.restart(position);
    const moves: LessonMove[] =
      typeof answer === 'number' ? [{ kind: 'lesson-action', action: { do: 'answer', choice: answer } }] : [];
    moves.push({ kind: 'solve-step' });
    this.#moves = moves.map((move) => ({ at: 0, move }));
  }

  /** The message that replays the open lesson from a translation. Undefined if `file` is not a translation of it. */
  translation(file: UserFile): OpenLesson | undefined {
    const opened = this.#opened;
    if (opened?.file.name !== file.name || opened.file.text === file.text) return undefined;
    return { ...opened, file, work: this.#work };
  }

  onView(view: LessonView): void {
    this.#view = view;
    this.#send();
  }

  get #now(): number {
    return this.#host.lesson()?.run.now ?? 0;
  }

  get #work(): LessonWork {
    return { moves: this.#moves, end: this.#now };
  }

  #send(): void {
    if (this.isRepeating || this.#opened === undefined || this.#view === undefined) return;
    const { file, ...opened } = this.#opened;
    this.#host.onView({ ...this.#view, record: { ...opened, name: file.name, work: this.#work } });
  }

  /** Advances to a moment, and through what the lesson does by itself at that moment, such as showing a result. */
  async #advance(to: number): Promise<void> {
    let seen: LessonView | undefined;
    while (this.#now < to || (this.#host.isRunning() && this.#view !== seen)) {
      seen = this.#view;
      await this.#host.lesson()?.advance(Math.max(to, this.#now), () => true);
    }
  }
}

/** Removes the lesson's branch, and all branches that descend from it. */
export function withoutLesson(branches: readonly PageBranch[]): PageBranch[] {
  const isOfLesson = (branch: PageBranch | undefined): boolean =>
    branch?.isLesson === true || (branch?.parted !== undefined && isOfLesson(branches[branch.parted.from]));
  const kept = branches.filter((branch) => !isOfLesson(branch));
  return kept.map((branch) => {
    const { parted } = branch;
    const from = kept.findIndex((each) => each === branches[parted?.from ?? -1]);
    return parted === undefined ? branch : { ...branch, parted: { ...parted, from } };
  });
}
