// The names of the course's folders: `05-placement` is lesson 5, and `e03-slow-start` is exercise 3.

export interface CourseName {
  /** The name of the folder. */
  readonly name: string;
  /** What a learner types and a link holds: `5` or `e3`. */
  readonly id: string;
  readonly number: number;
  readonly isExercise: boolean;
}

export function courseName(name: string): CourseName | undefined {
  const [, prefix = '', digits] = /^(e?)(\d+)-/.exec(name) ?? [];
  if (digits === undefined) return undefined;
  const number = Number(digits);
  return { name, id: `${prefix}${number}`, number, isExercise: prefix !== '' };
}

/** Lessons come before exercises. */
export function inCourseOrder(a: CourseName, b: CourseName): number {
  return Number(a.isExercise) - Number(b.isExercise) || a.number - b.number;
}

/** Whether a word such as `5`, `05`, `placement` or `05-placement` names the entry. */
export function isNamedBy({ name, id }: CourseName, word: string): boolean {
  return (
    [name, name.slice(name.indexOf('-') + 1)].includes(word) ||
    (courseName(`${word}-`)?.id === id && !word.includes('-'))
  );
}

/** The entry of the course that a relative link in a lesson leads to, such as `../05-placement/en.md`. */
export function linkedEntry(href: string): CourseName | undefined {
  return courseName(/^\.\.\/([\w-]+)\/(?:(?:en|zh)\.md)?$/.exec(href)?.[1] ?? '');
}
