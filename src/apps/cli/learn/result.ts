// Prints the end of a step in `swarmlab learn`: the output of its commands, the verdict and the reason. The events
// that `lab explain` lists (the "evidence") are printed only when the learner asks for them.

import type { Messages } from '../../../tools/lessons/catalogue/en/terminal.ts';
import { lessonTexts } from '../../../tools/lessons/catalogue/texts.ts';
import { type CommandBlock, isExplanation, questionOf, solutionOf } from '../../../tools/lessons/lesson.ts';
import { clockTime, type Moment, momentsIn } from '../../../tools/lessons/moments.ts';
import type { LessonPlayer } from '../../../tools/lessons/player.ts';
import type { LessonPrinter } from '../../../tools/lessons/printer.ts';
import type { LessonShell } from './shell.ts';

interface Evidence {
  /** The command that has the details. */
  readonly command: string;
  readonly moments: readonly Moment[];
}

export class StepResult {
  readonly #print: LessonPrinter;
  readonly #words: Messages;
  readonly #out: (text: string) => void;
  #evidence: Evidence[] = [];

  constructor(print: LessonPrinter, words: Messages, out: (text: string) => void) {
    this.#print = print;
    this.#words = words;
    this.#out = out;
  }

  get hasEvidence(): boolean {
    return this.#evidence.length > 0;
  }

  clear(): void {
    this.#evidence = [];
  }

  /** Runs and prints the blocks after the step's goal. The picture and the verdict precede the first prose block. */
  async show(shell: LessonShell): Promise<void> {
    const { player } = shell;
    const { after } = player.section;
    const firstText = after.find(({ kind }) => kind === 'prose');
    this.clear();
    for (const block of after) {
      if (block === firstText) this.#showOutcome(shell);
      if (block.kind === 'commands') await this.#run(block, shell);
      else this.#print.block(block);
    }
    if (firstText === undefined) this.#showOutcome(shell);
    shell.highlights = [];
    await player.poll();
    this.#showSolution(player);
    this.#showTradeOffs(player);
  }

  showEvidence(): void {
    if (!this.hasEvidence) this.#print.message(this.#words.noEvidence);
    for (const { command, moments } of this.#evidence) {
      if (moments.length > 0)
        this.#print.labelled(moments.map(({ at, text }) => [`  ${clockTime(at)}  `, text]));
      this.#print.message(this.#words.moreEvidence(command), 'dim');
    }
  }

  async #run({ commands }: CommandBlock, shell: LessonShell): Promise<void> {
    if (commands.every(({ text }) => isExplanation(text))) {
      const moments = momentsIn(await shell.runNextHidden());
      this.#evidence.push({ command: commands.map(({ text }) => text).join('; '), moments });
      return;
    }
    this.#out('\n');
    await shell.runNext();
  }

  #showOutcome({ player, picture }: LessonShell): void {
    if (picture.length > 0) this.#out(`\n${picture.join('\n')}\n`);
    this.#showVerdict(player);
  }

  #showVerdict({ step: { section, state, isRepair } }: LessonPlayer): void {
    const words = this.#words;
    if (state.grade === undefined) {
      if (section.until.length > 0) this.#print.message(isRepair ? words.repaired : words.stepDone, 'green');
      return;
    }
    const { right, isCorrect } = state.grade;
    const index = isCorrect === true && typeof state.answer === 'number' ? state.answer : right[0];
    const content = index === undefined ? undefined : questionOf(section)?.choices[index]?.content;
    if (content === undefined) this.#print.message(words.noOutcome, 'yellow');
    else if (isCorrect === undefined) this.#print.message(words.outcome, 'bold', content);
    else
      this.#print.message(isCorrect ? words.correct : words.incorrect, isCorrect ? 'green' : 'red', content);
  }

  /** Prints the solution, unless the learner has already asked for it and so has just seen it. */
  #showSolution({ section, state }: LessonPlayer): void {
    const solution = solutionOf(section).flatMap(({ commands }) => commands);
    if (solution.length === 0 || state.showsSolution) return;
    this.#print.message(this.#words.solution, 'bold');
    this.#print.commands(solution);
  }

  #showTradeOffs({ lesson, state: { tradeOffs = [] } }: LessonPlayer): void {
    if (tradeOffs.length === 0) return;
    this.#print.message(this.#words.tradeOff, 'yellow');
    this.#print.labelled(
      tradeOffs.map((tradeOff) => ['- ', lessonTexts[lesson.language].tradeOff(tradeOff)]),
    );
  }
}
