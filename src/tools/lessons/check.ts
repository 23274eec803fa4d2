// Plays a lesson with its suggested commands, and reports where the simulator contradicts the text.

import { formatTime } from '../../lab/base/time.ts';
import type { CommandFailure } from '../../lab/bash/shell.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import { lookAhead } from './goal.ts';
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
  whatIfsOf,
} from './lesson.ts';
import { type Problem, unverifiedNumbers } from './lint.ts';
import { LessonPlayer, stepTimeout, type Unmet } from './player.ts';
import { type Subject, subjectLine } from './subject.ts';
import { stateOf } from './subject-state.ts';
import { subjectWorldOf } from './subject-world.ts';
import { unmetText } from './unmet-text.ts';
import { causeOf, causesOf, variantOf } from './variant.ts';

/** Plays every step and what-if branch with each seed. Each line is reported once, with the seeds that fail. */
export async function playProblems(lesson: Lesson, seeds: readonly string[]): Promise<Problem[]> {
  const failures = new Map<number, { readonly message: string; readonly seeds: Set<string> }>();
  const warnings: Problem[] = [];
  const firstAnswers = new Map<number, { readonly choice: number; readonly seed: string }>();
  /** The lines of the wrong repairs that have been tried. Each is tried once. */
  const tried = new Set<number>();
  for (const seed of seeds) {
    const report: Reporter = {
      onProblem: (line, message) => {
        const failure = failures.get(line) ?? { message, seeds: new Set() };
        failures.set(line, failure);
        failure.seeds.add(seed);
      },
      onAnswer: (line, choice) => {
        const first = firstAnswers.get(line) ?? { choice, seed };
        firstAnswers.set(line, first);
        if (first.choice === choice) return;
        report.onProblem(
          line,
          `choice ${choice + 1} is right, but with seed ${first.seed} it is choice ${first.choice + 1}`,
        );
      },
      onWarnings: (found) => warnings.push(...(seed === seeds[0] ? found : [])),
    };
    const main = new Playthrough(lesson, seed, report);
    if (!(await main.play({ step: 0 }, []))) continue;
    for (const [step, { wrongRepairs }] of variantOf(lesson, seed).steps.entries())
      for (const repair of wrongRepairs.filter(({ line }) => !tried.has(line))) {
        await new Playthrough(lesson, seed, report).tryWrongRepair(repair, { step }, main.endTimes);
        tried.add(repair.line);
      }
    for (const { position } of whatIfsOf(lesson))
      await new Playthrough(lesson, seed, report).play(position, main.endTimes);
  }
  const problems = [...failures].map(([line, { message, seeds: failed }]) => {
    const others = failed.size > 1 ? `; ${failed.size} of ${seeds.length} seeds fail` : '';
    return { line, message: `${message} (seed ${[...failed][0]}${others})` };
  });
  return [...problems, ...warnings, ...unplayedCauses(lesson, seeds)];
}

function unplayedCauses(lesson: Lesson, seeds: readonly string[]): Problem[] {
  const causes = causesOf(lesson);
  const played = new Set(seeds.map((seed) => causeOf(lesson, seed)));
  const message = `this cause was not checked; the seeds 1..${causes.length} cover every cause`;
  return causes.flatMap((cause) =>
    played.has(cause) || seeds.length === 0 ? [] : [{ line: cause.line, message, isWarning: true }],
  );
}

interface Reporter {
  readonly onProblem: (line: number, message: string) => void;
  /** The only right choice of the question at `line`. */
  readonly onAnswer: (line: number, choice: number) => void;
  readonly onWarnings: (warnings: readonly Problem[]) => void;
}

/** The most lines of output that a message quotes. */
const maxQuotedLines = 12;

/** One run in a new session. */
class Playthrough {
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
    if (position.whatIf === undefined) {
      if (!this.#hasEnded()) return false;
      const { intro } = player.lesson;
      const expected = commandBlocks(intro).flatMap((block) => block.expected);
      if (!this.#verifyOutput(expected)) return false;
      for (const block of intro) if (block.kind === 'proof') this.#prove(block);
    }
    do if (!(await this.#playSection())) return false;
    while (player.next());
    return true;
  }

  /** Its commands must succeed, and the goal must not be reached, at once or by waiting. */
  async tryWrongRepair(
    { line, commands }: CommandBlock,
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
    if (this.#hasEnded() && this.#verifyOutput([]) && player.goal.isOnItsWay())
      this.#fail(line, 'the wrong repair counts; add to the goal what it breaks or leaves broken');
  }

  async #playSection(): Promise<boolean> {
    const player = this.#player;
    const { section, lesson } = player;
    this.#sectionOutput = '';
    const missingAtStart = this.#missingSubjects(section.subjects);
    player.answer('skipped');
    if (player.isRepair && !this.#verifyExercise()) return false;
    player.revealSolution();
    if (section.until.length > 0 && commandBlocks(section.before).length === 0)
      this.#verifyNotDone(undefined);
    if (!(await this.#playBlocks(section.before))) return false;
    const invalid = player.unmet();
    if (invalid?.isInvalid) return this.#fail(invalid.expected.line, `invalid condition: ${invalid.found}`);
    if (!(await player.wait())) return this.#unreachable(player.unmet());
    this.endTimes.push(this.#host.session.swarm.world.now);
    this.#verifyQuestion();
    if (!(await this.#playBlocks(section.after))) return false;
    await player.poll();
    this.#verifyProvingMoment();
    for (const subject of this.#missingSubjects(missingAtStart))
      this.#fail(
        section.line,
        `the subject \`${subjectLine(subject)}\` exists neither before the step nor after it`,
      );
    const setup = commandBlocks(lesson.intro).flatMap(({ commands }) => commands.map(({ text }) => text));
    this.#report.onWarnings(unverifiedNumbers(section, [...setup, this.#sectionOutput].join('\n')));
    return true;
  }

  #missingSubjects(subjects: readonly Subject[]): readonly Subject[] {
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
    const message = `the exercise is not broken: its goal is reached within ${formatDuration(lookAhead)} without a repair`;
    return !goal.isOnItsWay() || this.#fail(until[0]?.line ?? line, message);
  }

  async #playBlocks(blocks: readonly Block[]): Promise<boolean> {
    for (const block of blocks) {
      if (block.kind === 'proof') this.#prove(block);
      if (block.kind !== 'commands') continue;
      if (this.#player.state.phase === 'working') this.#verifyNotDone(block);
      if (block === solutionOf(this.#player.section)[0]) this.#verifyNeedsSolution();
      [this.#output, this.#failures] = ['', []];
      this.#queue(block.commands);
      this.#player.runNext();
      await this.#player.finishCommands();
      this.#sectionOutput += this.#output;
      if (!this.#hasEnded() || !this.#verifyOutput(block.expected)) return false;
    }
    return true;
  }

  #queue(commands: readonly SourceLine[]): void {
    this.#queued = commands.flatMap(({ line, text }) => text.split('\n').map(() => line));
  }

  #hasEnded(): boolean {
    const message = `the command waits for input, or does not end within ${formatDuration(stepTimeout)}`;
    return this.#player.isAtPrompt || this.#fail(this.#line, message);
  }

  /** A command may fail only if the expected output shows its error. @returns false if one failed otherwise */
  #verifyOutput(expected: readonly SourceLine[]): boolean {
    const isIn = (output: string, { text }: SourceLine): boolean =>
      output.split('\n').some((line) => matchesOutput(text, line));
    const isShown = (line: number): boolean => {
      const errors = this.#failures.flatMap((each) =>
        each.line === line ? (each.failure.message ?? []) : [],
      );
      return expected.some((each) => isIn(errors.join('').trim() || this.#output, each));
    };
    const unexpected = this.#failures.find(({ line }) => !isShown(line));
    if (unexpected !== undefined) {
      const { status, message } = unexpected.failure;
      return this.#fail(
        unexpected.line,
        `the command fails with exit code ${status}${quote(message || this.#output)}`,
      );
    }
    for (const each of expected)
      if (!isIn(this.#output, each))
        this.#fail(each.line, `\`${each.text}\` is not in the output${quote(this.#output)}`);
    return true;
  }

  /** @param block the commands that the learner would miss */
  #verifyNotDone(block: CommandBlock | undefined): void {
    const { section } = this.#player;
    const [condition] = section.until;
    if (condition === undefined || this.#player.unmet() !== undefined) return;
    if (block === commandBlocks(section.before)[0])
      this.#fail(condition.line, 'the step is done before it starts');
    else this.#fail(block?.line ?? condition.line, 'the step is done before these commands run');
  }

  /** Doing nothing is one more wrong solution of a task that names some. */
  #verifyNeedsSolution(): void {
    const { section, goal, isRepair } = this.#player;
    if (isRepair || section.wrongRepairs.length === 0 || !goal.isOnItsWay()) return;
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

  #verifyQuestion(): void {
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

  /** The playground pauses at that moment, so the right answer must be true there. */
  #verifyProvingMoment(): void {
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

/** Output for the end of a message: inline if it is one line, and else indented below. */
function quote(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length <= 1) return lines.map((line) => `: ${line}`).join('');
  const shown = lines.length > maxQuotedLines ? [...lines.slice(0, maxQuotedLines), '...'] : lines;
  return `:${shown.map((line) => `\n    ${line}`).join('')}\n   `;
}
