// Builds the variant of a lesson for one seed. A lesson can list several causes for its fault, and several values for
// each `{{variable}}` in its `vary` block. The seed picks one cause, and one value for each variable.

import { lessonTexts } from './catalogue/texts.ts';
import { conditionOf } from './goal-text.ts';
import {
  type Cause,
  commandBlocks,
  explainCommandIn,
  isExercise,
  type Lesson,
  type Prose,
  type Step,
} from './lesson.ts';
import { indexOf } from './seeds.ts';

/** Consecutive seeds cycle through the causes. After each full cycle, every variable moves to its next value. */
export function variantOf(lesson: Lesson, seed: string): Lesson {
  const cause = causeOf(lesson, seed);
  const round = Math.floor(indexOf(seed) / Math.max(1, causesOf(lesson).length));
  const steps = lesson.steps.map((step, i) => (i === 0 && cause ? withCause(step, cause) : step));
  const picked = { ...lesson, intro: [...lesson.intro, ...(cause?.setup ?? [])], steps, variables: [] };
  const variant = withValues(
    picked,
    new Map(lesson.variables.map(({ name, values }) => [name, values[round % values.length]])),
  );
  if (!isExercise(variant)) return variant;
  return {
    ...variant,
    steps: variant.steps.map((step, i) => (i === 0 ? withLastHint(step, variant) : step)),
  };
}

export function hasVariants(lesson: Lesson): boolean {
  return causesOf(lesson).length > 1 || lesson.variables.length > 0;
}

export function causesOf({ steps }: Lesson): readonly Cause[] {
  return steps[0]?.causes ?? [];
}

export function causeOf(lesson: Lesson, seed: string): Cause | undefined {
  const causes = causesOf(lesson);
  return causes[indexOf(seed) % causes.length];
}

function withCause(step: Step, cause: Cause): Step {
  const { line, title, before, until, after, hints, wrongRepairs } = cause;
  const heading: Prose = { kind: 'paragraph', content: [{ kind: 'strong', content: title }] };
  return {
    ...step,
    before: [...step.before, ...before],
    until: [...step.until, ...until],
    mustSurviveRestart: step.mustSurviveRestart || cause.mustSurviveRestart,
    after: [{ kind: 'prose', line, prose: heading }, ...after, ...step.after],
    hints: [...step.hints, ...hints],
    wrongRepairs: [...step.wrongRepairs, ...wrongRepairs],
    mistakes: [...step.mistakes, ...cause.mistakes],
    causes: [],
  };
}

function withValues(lesson: Lesson, values: ReadonlyMap<string, string | undefined>): Lesson {
  if (values.size === 0) return lesson;
  return JSON.parse(JSON.stringify(lesson), (key, value) =>
    key === 'text' || key === 'comment'
      ? String(value).replace(/\{\{(\w+)\}\}/g, (placeholder, name) => values.get(name) ?? placeholder)
      : value,
  );
}

/** Keeps only the last hint that mentions `lab explain`, and moves it to the end. Adds such a hint if there is none. */
function withLastHint(step: Step, lesson: Lesson): Step {
  const others = step.hints.filter((hint) => explainCommandIn(hint) === undefined);
  const last: readonly Prose[] = step.hints.findLast((hint) => !others.includes(hint)) ?? [
    {
      kind: 'paragraph',
      content: [
        { kind: 'text', text: lessonTexts[lesson.language].askTheSimulator },
        { kind: 'code', text: `lab explain ${subjectOf(step, lesson)}` },
      ],
    },
  ];
  return { ...step, hints: [...others, last] };
}

/** The argument for `lab explain`: the first service in the step's goal, else in the setup, else `leader`. */
function subjectOf({ until }: Step, { intro }: Lesson): string {
  for (const { text } of until) {
    const condition = conditionOf(text);
    if (condition !== undefined && 'service' in condition && condition.service) return condition.service;
  }
  const setup = commandBlocks(intro).flatMap(({ commands }) => commands.map(({ text }) => text));
  return /service create .*?--name[ =]([\w-]+)/.exec(setup.join('\n'))?.[1] ?? 'leader';
}
