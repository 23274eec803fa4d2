// The learner's commands in the open item of each final test. They are in localStorage, like the test's answers, so
// that closing the page keeps them.

import { attempt } from '../../../../simulation/model/failure.ts';
import type { LessonRecord } from '../../protocol.ts';
import { load, store } from '../state/preferences.ts';

const key = 'test-work';

/** The records by the seed of their test. localStorage holds only the record that has changed last. */
const records = new Map<string, LessonRecord>();

export function saveTestWork(seed: string, record: LessonRecord): void {
  records.set(seed, record);
  store(key, JSON.stringify(record));
}

/** The last item that was open in a test, with the learner's work. */
export function savedTestWork(seed: string): LessonRecord | undefined {
  const stored: LessonRecord | null | undefined = attempt(SyntaxError, () => JSON.parse(load(key) ?? ''));
  return stored?.test === seed ? stored : records.get(seed);
}
