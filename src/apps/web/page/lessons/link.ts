// Links to lessons: `#lesson=7&step=3&what-if=1`, `#lesson=e2&seed=5`, `#lesson=test&seed=7`, a file beside the page
// (`#lesson=week1/outage.md`), and a lesson in the link itself (`#lesson=text&data=...`). All numbers start at 1.

import type { Position } from '../../../../tools/lessons/lesson.ts';

export interface LessonLink {
  /** The ID of a lesson or exercise, `test`, `text`, or the path of a file. Empty for the list of lessons. */
  readonly lesson: string;
  /** Absent if the link names no step. */
  readonly position?: Position;
  readonly seed?: string;
  /** The compressed Markdown of `text`. */
  readonly data?: string;
}

export function linkFragment({ lesson, position, seed, data }: LessonLink): string {
  const { step, whatIf } = position ?? {};
  const fields = new URLSearchParams({
    lesson,
    ...(step !== undefined && { step: String(step + 1) }),
    ...(whatIf !== undefined && { 'what-if': String(whatIf + 1) }),
    ...(seed !== undefined && { seed }),
    ...(data !== undefined && { data }),
  });
  return `#${fields.toString().replaceAll('%2F', '/')}`;
}

export function readFragment(fragment: string): LessonLink {
  const fields = new URLSearchParams(fragment.slice(1));
  const numberOf = (name: string): number => Number.parseInt(fields.get(name) ?? '1', 10);
  const [lesson, seed, data] = [fields.get('lesson') ?? '', fields.get('seed'), fields.get('data')];
  const position = {
    step: numberOf('step') - 1,
    ...(fields.has('what-if') && { whatIf: numberOf('what-if') - 1 }),
  };
  return {
    // A chat program may take the punctuation after a link for a part of it.
    lesson: lesson.replace(/(?<=^e?\d+)[.,;:!?)]+$/, ''),
    ...((fields.has('step') || fields.has('what-if')) && { position }),
    ...(seed && { seed }),
    ...(data !== null && { data }),
  };
}
