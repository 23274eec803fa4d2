// The checks of a lesson that need no simulation: its shape, and whether a translation matches it.

import { subjectLine } from '../../lab/observe/view-model/subject.ts';
import {
  type Block,
  type CommandBlock,
  type Inline,
  type Lesson,
  type Prose,
  questionOf,
  type Section,
  type SourceLine,
} from './lesson.ts';
import { isTask } from './task.ts';

export interface Problem {
  readonly line: number;
  readonly message: string;
  /** A warning does not fail the check. */
  readonly isWarning?: true;
}

const maxSteps = 6;

export function shapeProblems(lesson: Lesson): Problem[] {
  const { intro, steps, takeaway } = lesson;
  const problems: Problem[] = [];
  const report = (at: { readonly line: number } | undefined, message: string): void => {
    if (at !== undefined) problems.push({ line: at.line, message });
  };
  const questions = sectionsOf(lesson).flatMap((section) => questionOf(section) ?? []);
  const guided = isTask(lesson, { step: steps.length - 1 }) ? steps.slice(0, -1) : steps;
  report(guided[maxSteps], `a lesson has at most ${maxSteps} steps and a closing task; split it in two`);
  report(
    questions.find(({ choices }) => choices.length < 2),
    'a question needs at least two choices',
  );
  if (intro[0]?.kind !== 'prose')
    report(intro[0] ?? steps[0], 'the lesson needs an introduction below its title');
  if (takeaway.length === 0) report(steps.at(-1), 'the lesson has no takeaway; end it with `> [!IMPORTANT]`');
  for (const block of [...intro, ...sectionsOf(lesson).flatMap(blocksOf)]) {
    if (block.kind === 'prose' && textOf(block.prose).includes('**')) {
      const message = '`**` is shown as text; move punctuation out of the bold text, or put a space after it';
      problems.push({ line: block.line, message, isWarning: true });
    }
  }
  return problems;
}

/** Warns about numbers in the text of a section that neither its commands nor `evidence` contain. */
export function unverifiedNumbers(section: Section, evidence: string): Problem[] {
  const blocks = blocksOf(section);
  const code = [...section.until, ...blocks.flatMap(codeOf)].map(({ text }) => text);
  const known = new Set([...code, evidence].join('\n').match(/\d+/g)?.map(Number));
  return blocks.flatMap((block): Problem[] => {
    const text = block.kind === 'prose' ? textOf(block.prose).replace(/lessons? \d+|第 ?\d+ ?课/gi, '') : '';
    const number = text.match(/(?<![\w.:])\d+/g)?.find((digits) => !known.has(Number(digits)));
    if (number === undefined) return [];
    const message = `the number ${number} is in no command, output or proof of its step`;
    return [{ line: block.line, message, isWarning: true }];
  });
}

/** The first place where a translation's structure or commands differ from those of the original. */
export function translationProblem(translation: Lesson, original: Lesson, file: string): Problem | undefined {
  const [ours, theirs] = [skeletonOf(translation), skeletonOf(original)];
  for (let i = 0; i < Math.max(ours.length, theirs.length); i++) {
    const [found, expected] = [ours[i], theirs[i]];
    if (found?.text === expected?.text) continue;
    const there =
      expected === undefined ? `${file} has no more` : `${file}:${expected.line} has ${expected.text}`;
    const line = (found ?? ours.at(-1))?.line ?? 1;
    return { line, message: `the translation has ${found?.text ?? 'no more'}, but ${there}` };
  }
  if (translation.showsRaft === original.showsRaft) return undefined;
  return { line: 1, message: `the word "Raft" must occur both here and in ${file}, or in neither` };
}

/** Whether a translation must be played too, because it has translated output or proofs of its own. */
export function needsOwnRun(translation: Lesson): boolean {
  return [...translation.intro, ...sectionsOf(translation).flatMap(blocksOf)].some(
    (block) =>
      block.kind === 'proof' ||
      (block.kind === 'commands' && isLocalized(block) && block.expected.length > 0),
  );
}

/** Whether the output of a block depends on the lesson's language. */
function isLocalized({ commands }: CommandBlock): boolean {
  return commands.some(({ text }) => /\blab\s+(?:explain|why-not)\b/.test(text));
}

/** Everything that a translation must keep, in order. */
function skeletonOf({ intro, steps, variables }: Lesson): SourceLine[] {
  const labelled = (label: string, lines: readonly SourceLine[]): SourceLine[] =>
    lines.map(({ line, text }) => ({ line, text: `${label} \`${text}\`` }));
  const ofBlock = (block: Block): SourceLine[] => {
    if (block.kind === 'question') return labelled('the choice', codeOf(block));
    if (block.kind !== 'commands') return [];
    return [
      { line: block.line, text: block.hidden ? `a hidden ${block.hidden}` : 'a new `sh` block' },
      ...labelled('the command', block.commands),
      ...labelled('the output', isLocalized(block) ? [] : block.expected),
    ];
  };
  const ofSection = (
    kind: string,
    { line, view, subjects, before, until, mustSurviveRestart, isGuarded, after, hints, mistakes }: Section,
  ): SourceLine[] => [
    { line, text: `a ${kind} with ${hints.length} ${hints.length === 1 ? 'hint' : 'hints'}` },
    ...subjects.map((subject) => ({ line, text: `the subject \`${subjectLine(subject)}\`` })),
    { line, text: `the view \`${view}\`` },
    ...before.flatMap(ofBlock),
    ...labelled(mustSurviveRestart ? 'the `until restarted` condition' : 'the condition', until),
    ...until.flatMap(({ line, isAlways }) => (isAlways ? { line, text: 'a line of `sh always`' } : [])),
    ...(isGuarded ? [{ line, text: 'a guarded goal' }] : []),
    ...labelled('the mistake', mistakes),
    ...after.flatMap(ofBlock),
  ];
  return [
    ...variables.map(({ line, name, values }) => ({ line, text: `\`${name}: ${values.join(' ')}\`` })),
    ...intro.flatMap(ofBlock),
    ...steps.flatMap((step) => [
      ...ofSection('step', step),
      ...step.causes.flatMap((cause) => [...cause.setup.flatMap(ofBlock), ...ofSection('cause', cause)]),
      ...step.whatIfs.flatMap((whatIf) => ofSection('what-if branch', whatIf)),
    ]),
  ];
}

function sectionsOf({ steps }: Lesson): Section[] {
  return steps.flatMap((step) => [step, ...step.causes, ...step.whatIfs]);
}

function blocksOf({ before, after }: Section): Block[] {
  return [...before, ...after];
}

function codeOf(block: Block): readonly SourceLine[] {
  if (block.kind === 'prose') return [];
  return block.kind === 'question' ? block.choices.map(({ condition }) => condition) : block.commands;
}

/** The text of paragraphs and lists, without code. */
function textOf(prose: Prose): string {
  const ofInline = (inline: Inline): string =>
    'content' in inline ? inline.content.map(ofInline).join('') : inline.kind === 'text' ? inline.text : ' ';
  if (prose.kind === 'paragraph') return prose.content.map(ofInline).join('');
  return prose.kind === 'list' ? prose.items.flat().map(textOf).join('\n') : '';
}
