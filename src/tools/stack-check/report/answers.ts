// The settings that answer all questions of a report. They are one block, because YAML allows each key only once.

import { groupsOf } from '../../../lab/base/groups.ts';
import type { Entry } from '../../brief/brief.ts';
import type { Catalogue } from '../catalogue/english.ts';
import { compactLines } from '../fixes/yaml-fragment.ts';
import type { Question } from './questions.ts';

/** No entry without a question. */
export function answersEntry(questions: readonly Question[], t: Catalogue): readonly Entry[] {
  if (questions.length === 0) return [];
  const all = questions.flatMap(({ answers: [{ changes }] }, i) =>
    changes.map((change) => ({ change, number: String(i + 1) })),
  );
  const lines = groupsOf(all, ({ change }) => change.at[0]).flatMap((alike) => {
    const [first = '', ...rest] = compactLines(alike.map(({ change }) => change));
    const comments = [
      ...(questions.length > 1 ? [t.answersQuestions([...new Set(alike.map(({ number }) => number))])] : []),
      ...(alike[0].change.at[0] === 'storage' ? [t.sharedOrLocal()] : []),
    ];
    return [comments.length === 0 ? first : `${first}  # ${comments.join(': ')}`, ...rest];
  });
  return [
    {
      tag: { text: t.label('answers'), tone: 'partial' },
      title: t.correctGuesses(),
      rows: [{ label: '', text: '', code: { language: 'yaml', lines } }],
      isAnswers: true,
    },
  ];
}
