// Opens and closes lessons in the playground, and handles the page's messages about them.

import type { LessonMessage, LessonMove, ToPage } from '../protocol.ts';
import type { Branches } from './branches.ts';
import { LessonRecorder, withoutLesson } from './lesson-record.ts';
import type { LessonRun } from './lesson-run.ts';
import type { Pace } from './pace.ts';
import { asGiven, asOwn, keptFromLesson } from './work.ts';
import type { PageBranch } from './worlds.ts';

/** What lessons need of the playground. */
interface Host {
  readonly post: (message: ToPage) => void;
  /** Wall-clock time in milliseconds. */
  readonly clock: () => number;
  /** Handles a move like a message from the page. */
  readonly take: (move: LessonMove) => Promise<void>;
  readonly seek: (to: number) => void;
  readonly show: (branch: number) => void;
  /** Like `show`, but also ends the comparison, and stops a what-if branch that is being computed. */
  readonly showAlone: (branch: number) => void;
  /** Replaces all branches, and shows the first. */
  readonly replace: (branches: readonly PageBranch[]) => void;
}

export class Lessons {
  readonly recorder: LessonRecorder;
  readonly #branches: Branches;
  readonly #pace: Pace;
  readonly #host: Host;
  #lesson: LessonRun | undefined;

  constructor(branches: Branches, pace: Pace, host: Host) {
    this.#branches = branches;
    this.#pace = pace;
    this.#host = host;
    this.recorder = new LessonRecorder({
      lesson: () => this.#lesson,
      isRunning: () => pace.speed > 0,
      perform: (move) => {
        host.seek(branches.run.now);
        return host.take(move);
      },
      onView: (view) => host.post({ kind: 'lesson', view }),
    });
  }

  get open(): LessonRun | undefined {
    return this.#lesson;
  }

  /** The open lesson, if its branch is shown. */
  get shown(): LessonRun | undefined {
    return this.#lesson?.run === this.#branches.run ? this.#lesson : undefined;
  }

  async take(message: LessonMessage): Promise<void> {
    const lesson = this.#lesson;
    switch (message.kind) {
      case 'open-lesson': {
        const [{ LessonRun }, { readLesson }] = await Promise.all([
          import('./lesson-run.ts'),
          import('./read-lesson.ts'),
        ]);
        const { file, position, seed = '1', skipsWaits } = message;
        const read = readLesson(file);
        if ('error' in read)
          return this.#host.post({ kind: 'notice', notice: { what: 'damaged', reason: read.error } });
        const choice = { name: file.name, lesson: read, seed, isTest: position === 'test' };
        const opened = await LessonRun.open(choice, position, {
          clock: this.#host.clock,
          isRepeating: () => this.recorder.isRepeating,
          setSpeed: (speed) => {
            this.#pace.speed = speed;
          },
          seek: this.#host.seek,
          onView: (view) => this.recorder.onView(view),
          skipsWaits,
        });
        // With `work`, the same lesson is played again.
        if (lesson?.hasFreePlay && message.work === undefined) this.#releaseBranch(lesson);
        return await this.recorder.open(message, () => this.#show(opened));
      }
      case 'translate-lesson': {
        const translated = this.recorder.translation(message.file);
        const { shown } = this.#branches;
        if (translated !== undefined) await this.take(translated);
        if (shown !== this.#branches.shown) this.#host.show(shown);
        return;
      }
      case 'go-to-step':
        this.recorder.restart(message.position);
        if (lesson !== undefined) this.#show(await lesson.goTo(message.position));
        return;
      case 'solve-step':
        this.recorder.solve();
        if (lesson !== undefined) this.#show(await lesson.solve());
        return;
      case 'lesson-action':
        if (lesson === undefined) return;
        if (this.shown === undefined) this.#show(lesson);
        if (this.#branches.past !== undefined) this.#host.seek(lesson.run.now);
        this.recorder.add(message);
        lesson.act(message.action);
        return;
      case 'close-lesson':
        // Remove the branch of a test item, because its swarm would give the answer away.
        if (this.recorder.isTest) this.#host.replace(withoutLesson(this.#branches.all));
        else this.close();
    }
  }

  #show(lesson: LessonRun): void {
    this.#branches.all = this.#branches.all.map(keptFromLesson);
    const found = this.#branches.all.findIndex(({ isLesson }) => isLesson);
    const index = found < 0 ? this.#branches.all.length : found;
    this.#branches.all[index] = {
      name: 'lesson',
      run: lesson.run,
      isLesson: true,
      isTest: this.recorder.isTest,
    };
    this.#lesson = lesson;
    this.#pace.speed = 0;
    this.#host.showAlone(index);
    lesson.sendView();
  }

  /** Marks the lesson's branch, so that the next lesson replaces it only if the learner has no work in it by then. */
  #releaseBranch({ hasFreePlay, hasOpenAttempt }: LessonRun): void {
    const release = hasFreePlay || hasOpenAttempt ? asOwn : asGiven;
    this.#branches.all = this.#branches.all.map((branch) => (branch.isLesson ? release(branch) : branch));
  }

  close(): void {
    if (this.#lesson === undefined) return;
    this.#lesson.close();
    this.#releaseBranch(this.#lesson);
    this.recorder.close();
    this.#lesson = undefined;
    this.#host.post({ kind: 'lesson', view: undefined });
  }
}
