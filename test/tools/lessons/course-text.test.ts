// The rules for the text of the course's lessons, which keep a step to one thing.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { type Block, inlinesIn, type Prose } from '../../../src/tools/lessons/lesson.ts';
import { isTask } from '../../../src/tools/lessons/task.ts';

const proseIn = (blocks: readonly Block[]): Prose[] =>
  blocks.flatMap((block) => (block.kind === 'prose' ? [block.prose] : []));

/** Code becomes one word. */
function textOf(prose: readonly Prose[]): string {
  const words = inlinesIn(prose).map((inline) => (inline.kind === 'text' ? inline.text : 'code'));
  return words.join('');
}

const files = course()
  .filter(({ isExercise }) => !isExercise)
  .flatMap(({ folder, name }) => ['en', 'zh'].map((language) => ({ name, language, folder })));

describe.each(files)('$name in $language', ({ folder, language }) => {
  const lesson = readLesson(join(folder, `${language}.md`));
  const sections = lesson.steps.flatMap((step) => [step, ...step.whatIfs]);

  test('ends with a task that has hints, and wrong solutions for the checker', () => {
    const task = lesson.steps.at(-1);
    expect(isTask(lesson, { step: lesson.steps.length - 1 })).toBe(true);
    expect(task?.hints.length).toBeGreaterThanOrEqual(2);
    expect(task?.wrongRepairs.length !== 0).toBe(language === 'en');
  });

  test('ends each step with one reason of at most three sentences', () => {
    for (const { after, line } of sections) {
      const shown = after.filter(({ kind }) => kind !== 'proof');
      const paragraphs = proseIn(shown).filter(({ kind }) => kind === 'paragraph');
      expect(paragraphs, `line ${line}`).toHaveLength(1);
      expect(shown.at(-1)?.kind, `line ${line}`).toBe('prose');
      expect(textOf(paragraphs).match(/[.?!](?= |$)|[。？！]/g)?.length, `line ${line}`).toBeLessThanOrEqual(
        3,
      );
    }
  });

  test('names no picture, no millisecond and no rule', () => {
    const prose = sections.flatMap(({ before, after, hints }) => [
      ...proseIn([...before, ...after]),
      ...hints.flat(),
    ]);
    expect(textOf([...proseIn(lesson.intro), ...prose, ...lesson.takeaway])).not.toMatch(
      /playground|\b(?:the|network|Raft|update) (?:view|map|diagram)\b|millisecond|\d ?ms\b|\bR-[A-Z]\d|演练场|视图|毫秒/i,
    );
  });
});
