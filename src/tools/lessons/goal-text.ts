// Describes a condition of a step's goal in the learner's language, because a beginner cannot read it as bash.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Condition } from '../../lab/properties/conditions/condition.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import { attempt } from '../../simulation/model/failure.ts';
import type { Sentence } from './catalogue/sentence.ts';
import { type LessonTexts, lessonTexts } from './catalogue/texts.ts';
import type { Language } from './lesson.ts';

type Texts = LessonTexts['goals'];

/** `lab expect`, with a condition that needs no expansion. */
const expectation = /^lab expect (--not )?('?)([\w.:/@<>= -]+)\2$/;
/** `SOURCE | grep -q PATTERN`, or `grep -q PATTERN FILE`. */
const search = /^(! )?(?:([^;&]+) \| )?grep -q[wE]? (?:'([^']+)'|([\w.:=@-]+))(?: ([\w./-]+))?$/;
/** `test "$(SOURCE)" = VALUE`, or `-ge`. */
const equation = /^test "\$\(([^;&]+)\)" (=|-ge) (?:'([^']+)'|(\w+))$/;

/** `test -f FILE`. */
export const fileTest = /^test -[fe] ([\w./-]+)$/;

/** What a line of an `until` block asks for. Other forms than the common ones are quoted. */
export function goalText(command: string, language: Language): Sentence {
  const t = lessonTexts[language].goals;
  return ofExpectation(command, t) ?? ofSearch(command, t) ?? ofEquation(command, t) ?? ofCommand(command, t);
}

/** The condition of a `lab expect` command, with or without `--not`. */
export function conditionOf(command: string): Condition | undefined {
  const words = expectation.exec(command)?.[3];
  return words === undefined ? undefined : attempt(ScenarioFailure, () => parseCondition([words]));
}

function ofExpectation(command: string, t: Texts): Sentence | undefined {
  const condition = conditionOf(command);
  if (condition === undefined) return undefined;
  const sentence = t.condition(condition);
  return command.includes(' --not ') ? t.noLonger(sentence) : sentence;
}

function ofSearch(command: string, t: Texts): Sentence | undefined {
  const [, not, piped, quoted, bare, file] = search.exec(command) ?? [];
  const pattern = (quoted ?? bare)?.replace(/ ?\.\* ?/g, ' … ').replaceAll(' ?', '');
  if (pattern === undefined) return undefined;
  if (piped !== undefined) return t.printsLine(piped, pattern, not === undefined);
  return file === undefined ? undefined : t.hasLine(file, pattern, not === undefined);
}

function ofEquation(command: string, t: Texts): Sentence | undefined {
  const [, source, operator, quoted, bare] = equation.exec(command) ?? [];
  const value = quoted ?? bare;
  if (source === undefined || value === undefined) return undefined;
  return t.printsValue(source, operator === '=' ? '=' : '>=', value);
}

function ofCommand(command: string, t: Texts): Sentence {
  const [, file] = fileTest.exec(command) ?? [];
  if (file !== undefined) return t.fileExists(file);
  const [, negated] = /^! ([^;&|]+)$/.exec(command) ?? [];
  return negated === undefined ? t.succeeds(command) : t.fails(negated);
}
