// One run of a lesson with its suggested commands, which reports where the simulator contradicts the text.
//
// A lesson is an intro and a row of sections: its steps, and their what-if branches. A section has commands, a goal to
// wait for, perhaps a question, and more commands that explain the result. A proof is a hidden script that confirms a
// claim of the text. An exercise starts broken, and lists wrong repairs that must not be accepted as a solution.
// docs/reference/lessons.md describes the format.
//
// A method that returns false has reported a problem after which the run cannot go on.

import { formatTime } from '../../lab/base/time.ts';
import type { CommandFailure } from '../../lab/bash/shell.ts';
import { type DiagramSubject, subjectLine } from '../../lab/observe/view-model/subject.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import { lookAhead, stepTimeout } from './goal.ts';
import type { Unmet } from './grader.ts';
import { createHost, type LessonHost } from './host.ts';
import {
  type Block,
  type CommandBlock,
  commandBlocks,
  explainCommandIn,
  type Lesson,
  matchesOutput,
  type Position,
  type ProofBlock,
  questionOf,
  type SourceLine,
  solutionOf,
  type WrongAttempt,
} from './lesson.ts';
import { type Problem, unverifiedNumbers } from './lint.ts';
import { LessonPlayer } from './player.ts';
import { stateOf } from './subject-state.ts';
import { subjectWorldOf } from './subject-world.ts';
import { unmetText } from './unmet-text.ts';

export interface Reporter {
  readonly onProblem: (line: number, message: string) => void;
  /** The only right choice of the question at `line`. */
  readonly onAnswer: (line: number, choice: number) => void;
  readonly onWarnings: (warnings: readonly Problem[]) => void;
}

/** The most lines of output that a message quotes. */
const maxQuotedLines = 12;

/** One run of a lesson, in a new session. */
export class Playthrough {
  /** The virtual time at which each section reached its goal. */
  readonly endTimes: number[] = [];
  readonly #host: LessonHost;
  readonly #player: LessonPlayer;
  readonly #report: Reporter;
  /** The line of the file that the terminal read last. */
  #line = 0;
  /** The lines of the file that are typed but not read yet. */
  #queued: number[] = [];
  #output = '';
  /** All output of the current section. */
  #sectionOutput = '';
  #failures: { readonly line: number; readonly failure: CommandFailure }[] = [];
  /** Assignments that restore the variables of earlier proofs. */
  #proofVariables = '';

  constructor(lesson: Lesson, seed: string, report: Reporter) {
    this.#report = report;
    this.#host = createHost(lesson, seed, {
      print: (_machine, text, isTyped) => {
        if (isTyped) this.#line = this.#queued.shift() ?? this.#line;
        else {
          this.#output += text;
          this.#player.onOutput(text);
        }
      },
      onFailure: (_machine, failure) => this.#failures.push({ line: this.#line, failure }),
    });
    this.#player = new LessonPlayer(lesson, this.#host);
  }

  /** Plays a what-if branch, or the steps from `position` on. @returns whether the end was reached */
  async play(position: Position, endTimes: readonly number[]): Promise<boolean> {
    const player = this.#player;
    await player.open(position, { onCommand: (command) => this.#queue([command]), endTimes });
    if (position.whatIf === undefined && !this.#verifyIntro()) return false;
    while (await this.#playSection()) {
      if (!player.next()) return true;
    }
    return false;
  }

  /** Runs only the setup. @returns whether its commands have ended, without an error that the text does not show */
  async playSetup(): Promise<boolean> {
    await this.#player.open({ step: 0 }, { onCommand: (command) => this.#queue([command]) });
    return this.#verifyIntro();
  }

  #verifyIntro(): boolean {
    const { intro } = this.#player.lesson;
    const expected = commandBlocks(intro).flatMap((block) => block.expected);
    if (!this.#verifyEnded() || !this.#verifyOutput(expected)) return false;
    for (const block of intro) if (block.kind === 'proof') this.#prove(block);
    return true;
  }

  /** Checks that the commands of a wrong repair succeed, but do not reach the goal, at once or by waiting. */
  async tryWrongRepair(
    { line, commands, mistakeLine }: WrongAttempt,
    position: Position,
    endTimes: readonly number[],
  ): Promise<void> {
    const player = this.#player;
    await player.open(position, { endTimes });
    while (player.nextBlock !== undefined) {
      player.runNext();
      await player.finishCommands();
    }
    [this.#output, this.#failures] = ['', []];
    this.#queue(commands);
    for (const { text } of commands) {
      player.onCommand(text);
      this.#host.type(text);
    }
    await player.finishCommands();
    if (this.#verifyEnded() && this.#verifyOutput([]) && player.goal.isReachedByWaiting())
      this.#fail(line, 'the wrong repair counts; add to the goal what it breaks or leaves broken');
    else if (mistakeLine !== undefined) {
      await this.#host.advance(this.#host.session.swarm.world.now + lookAhead, () => true);
      this.#checkMistake(line, 'the wrong attempt', mistakeLine);
    }
  }

  /** @param expected the line of the mistake that must be reported. By default, no mistake may be reported */
  #checkMistake(line: number, what: string, expected?: number): void {
    const found = this.#player.goal.mistake();
    if (found?.isInvalid)
      this.#fail(found.line, `invalid condition: ${this.#player.sandbox.condition(found.text).error}`);
    else if (found === undefined && expected !== undefined)
      this.#fail(expected, `the condition does not hold after ${what} of line ${line}`);
    else if (found !== undefined && found.line !== expected)
      this.#fail(found.line, `this mistake is also told to ${what} of line ${line}; narrow its condition`);
  }

  async #playSection(): Promise<boolean> {
    const { section } = this.#player;
    this.#sectionOutput = '';
    const missingAtStart = this.#missingSubjects(section.subjects);
    if (!(await this.#reachGoal())) return false;
    this.endTimes.push(this.#host.session.swarm.world.now);
    this.#checkQuestion();
    this.#checkMistake(solutionOf(section)[0]?.line ?? section.line, 'the solution');

    if (!(await this.#playBlocks(section.after))) return false;
    await this.#player.poll();
    this.#checkAnswerAtPause();

    const neverExisted = this.#missingSubjects(missingAtStart);
    for (const subject of neverExisted)
      this.#fail(
        section.line,
        `the subject \`${subjectLine(subject)}\` exists neither before the step nor after it`,
      );
    this.#checkNumbers();
    return true;
  }

  /** Runs the suggested commands or the solution, and waits for the goal. */
  async #reachGoal(): Promise<boolean> {
    const player = this.#player;
    const { section } = player;
    player.answer('skipped');
    if (player.step.isRepair && !this.#verifyExercise()) return false;
    player.revealSolution();

    const onlyWaits = commandBlocks(section.before).length === 0;
    if (onlyWaits) this.#checkNotDoneAtStart();
    if (!(await this.#playBlocks(section.before))) return false;

    const unmet = player.grader.unmet();
    if (unmet?.isInvalid) return this.#fail(unmet.expected.line, `invalid condition: ${unmet.found}`);
    if (await player.autoplay.wait()) return true;
    return this.#unreachable(player.grader.unmet());
  }

  /** Warns about numbers in the text that neither the setup nor the output contains. */
  #checkNumbers(): void {
    const { section, lesson } = this.#player;
    const setup = commandBlocks(lesson.intro).flatMap(({ commands }) => commands.map(({ text }) => text));
    this.#report.onWarnings(unverifiedNumbers(section, [...setup, this.#sectionOutput].join('\n')));
  }

  /** The things that a section's picture shows, such as a service, that do not exist now. */
  #missingSubjects(subjects: readonly DiagramSubject[]): readonly DiagramSubject[] {
    if (subjects.length === 0) return [];
    const world = subjectWorldOf(this.#host, this.#player.state.startedAt);
    return subjects.filter((subject) => stateOf(subject, world).kind === 'missing');
  }

  /** @returns whether the swarm is broken, stays so, and has a solution */
  #verifyExercise(): boolean {
    const { section, goal, sandbox } = this.#player;
    const { line, until, hints } = section;
    if (solutionOf(section).length === 0)
      return this.#fail(line, 'the exercise has no solution; add an `sh solution` block');
    sandbox.refresh();
    const command = explainCommandIn(hints.at(-1) ?? []) ?? '';
    const { succeeded, error } = sandbox.script(command);
    if (!succeeded) this.#fail(line, `the last hint, \`${command}\`, fails${quote(error)}`);
    this.#checkMistake(line, 'the untouched exercise');
    const message = `the exercise is not broken: its goal is reached within ${formatDuration(lookAhead)} without a repair`;
    if (goal.isReachedByWaiting()) return this.#fail(until[0]?.line ?? line, message);
    return true;
  }

  async #playBlocks(blocks: readonly Block[]): Promise<boolean> {
    for (const block of blocks) {
      if (block.kind === 'proof') this.#prove(block);
      if (block.kind !== 'commands') continue;
      if (this.#player.state.phase === 'working') this.#checkNotDoneBefore(block);
      if (block === solutionOf(this.#player.section)[0]) this.#checkNeedsSolution();
      [this.#output, this.#failures] = ['', []];
      this.#queue(block.commands);
      this.#player.runNext();
      await this.#player.finishCommands();
      this.#sectionOutput += this.#output;
      if (!this.#verifyEnded() || !this.#verifyOutput(block.expected)) return false;
    }
    return true;
  }

  #queue(commands: readonly SourceLine[]): void {
    this.#queued = commands.flatMap(({ line, text }) => text.split('\n').map(() => line));
  }

  #verifyEnded(): boolean {
    if (this.#player.isAtPrompt) return true;
    const message = `the command waits for input, or does not end within ${formatDuration(stepTimeout)}`;
    return this.#fail(this.#line, message);
  }

  /** A command may fail only if the expected output shows its error. @returns false after an unexpected failure */
  #verifyOutput(expected: readonly SourceLine[]): boolean {
    const isExpected = (line: number): boolean =>
      expected.some((each) => contains(this.#errorsOf(line), each));
    const unexpected = this.#failures.find(({ line }) => !isExpected(line));
    if (unexpected !== undefined) {
      const { status, message } = unexpected.failure;
      return this.#fail(
        unexpected.line,
        `the command fails with exit code ${status}${quote(message || this.#output)}`,
      );
    }
    for (const each of expected)
      if (!contains(this.#output, each))
        this.#fail(each.line, `\`${each.text}\` is not in the output${quote(this.#output)}`);
    return true;
  }

  /** The error messages of the commands on a line. If they have none of their own, it is the block's whole output. */
  #errorsOf(line: number): string {
    const messages = this.#failures
      .filter((each) => each.line === line)
      .map(({ failure }) => failure.message);
    return messages.join('').trim() || this.#output;
  }

  /** The first condition of the section's goal, if that goal is reached. */
  #reachedGoal(): SourceLine | undefined {
    const [condition] = this.#player.section.until;
    return condition !== undefined && this.#player.grader.unmet() === undefined ? condition : undefined;
  }

  #checkNotDoneAtStart(): void {
    const goal = this.#reachedGoal();
    if (goal !== undefined) this.#fail(goal.line, 'the step is done before it starts');
  }

  /** A learner moves on as soon as the goal is reached, and would miss the commands of `block`. */
  #checkNotDoneBefore(block: CommandBlock): void {
    const isFirst = block === commandBlocks(this.#player.section.before)[0];
    if (isFirst) this.#checkNotDoneAtStart();
    else if (this.#reachedGoal() !== undefined)
      this.#fail(block.line, 'the step is done before these commands run');
  }

  /** If a task lists wrong repairs, checks that doing nothing does not solve it either. */
  #checkNeedsSolution(): void {
    const { section, goal, step } = this.#player;
    if (step.isRepair || section.wrongRepairs.length === 0 || !goal.isReachedByWaiting()) return;
    this.#fail(section.line, `the task is done within ${formatDuration(lookAhead)} without a command`);
  }

  #unreachable(unmet: Unmet | undefined): false {
    const { section } = this.#player;
    if (unmet === undefined) return this.#fail(section.line, 'the step is unreachable');
    if (unmet.damage !== undefined)
      return this.#fail(section.line, `the solution does harm: ${unmetText(unmet, true, 'en').found.text}`);
    const { expected, found, isLater, isAfterRestart } = unmet;
    if (commandBlocks(section.before).length === 0)
      return this.#fail(
        expected.line,
        'the step has no commands, and waiting does not reach its goal; add an `sh solution` block, which is checked but not shown',
      );
    if (isAfterRestart)
      return this.#fail(
        expected.line,
        `\`${expected.text}\` fails once the tasks are restarted${quote(found)}`,
      );
    const failure = isLater ? 'holds only for moments' : 'still fails';
    const message = `the step is unreachable: \`${expected.text}\` ${failure} after ${formatDuration(stepTimeout)}`;
    return this.#fail(expected.line, message + quote(found));
  }

  #checkQuestion(): void {
    const { section, state, sandbox } = this.#player;
    const question = questionOf(section);
    if (question === undefined) return;
    sandbox.refresh();
    for (const { condition } of question.choices) {
      const { isInvalid, error } = sandbox.condition(condition.text);
      if (isInvalid) this.#fail(condition.line, `invalid condition: ${error}`);
    }
    const right = state.grade?.right ?? [];
    const [only] = right;
    if (only === undefined) this.#fail(question.line, 'no choice is right');
    else if (right.length === 1) this.#report.onAnswer(question.line, only);
    else this.#fail(question.line, `more than one choice is right: ${right.map((i) => i + 1).join(' and ')}`);
  }

  /** The playground pauses at the moment that proves the answer, so the right choice must be true there. */
  #checkAnswerAtPause(): void {
    const { section, state, sandbox } = this.#player;
    const [right, other] = state.grade?.right ?? [];
    const condition = right === undefined ? undefined : questionOf(section)?.choices[right]?.condition;
    if (state.grade === undefined || condition === undefined || other !== undefined) return;
    sandbox.refresh(state.grade.at);
    if (sandbox.condition(condition.text).succeeded) return;
    const message = `the right choice is false at ${formatTime(state.grade.at)}, the moment that is shown as its proof`;
    this.#fail(condition.line, message);
  }

  /** A proof runs on a copy of the world, so the lesson continues as it does for a learner. */
  #prove({ commands }: ProofBlock): void {
    const { sandbox } = this.#player;
    sandbox.refresh();
    for (const { line, text } of commands) {
      // Each line runs as a separate script. So a line that assigns a variable prints it, and later lines restore it.
      const [, variable] = /^(\w+)=/.exec(text) ?? [];
      const save =
        variable === undefined ? '' : `\nstatus=$?; declare -p ${variable} 2> /dev/null; exit $status`;
      const { succeeded, output, error } = sandbox.script(`${this.#proofVariables}${text}${save}`);
      if (!succeeded) {
        this.#fail(line, `the proof fails${quote(error || output)}`);
        return;
      }
      if (variable !== undefined) this.#proofVariables += /^declare -.*/ms.exec(output)?.[0] ?? '';
    }
  }

  #fail(line: number, message: string): false {
    this.#report.onProblem(line, message);
    return false;
  }
}

function contains(output: string, { text }: SourceLine): boolean {
  return output.split('\n').some((line) => matchesOutput(text, line));
}

/** Output for the end of a message: inline if it is one line, and else indented below. */
function quote(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length <= 1) return lines.map((line) => `: ${line}`).join('');
  const shown = lines.length > maxQuotedLines ? [...lines.slice(0, maxQuotedLines), '...'] : lines;
  return `:${shown.map((line) => `\n    ${line}`).join('')}\n   `;
}
