// Finds the names in a lesson's text, so that the diagram can highlight them.

import { type Inline, inlinesIn, sectionAt } from '../../../../tools/lessons/lesson.ts';
import type { LessonView } from '../../protocol.ts';

/**
 * The names to highlight: the nodes among the step's subjects. If the step has no subjects, the words of its
 * title and of its instructions or, once the step has ended, of its result.
 */
export function namesIn({ lesson, state }: LessonView): readonly string[] {
  const section = sectionAt(lesson, state.position);
  if (section === undefined) return [];
  if (section.subjects.length > 0)
    return section.subjects.flatMap(({ kind, name }) => (kind === 'node' ? name : []));
  const blocks = state.phase === 'working' || state.phase === 'differs' ? section.before : section.after;
  const prose = blocks.flatMap((block) => (block.kind === 'prose' ? [block.prose] : []));
  return inlinesIn([{ kind: 'paragraph', content: section.title }, ...prose]).flatMap(wordsOf);
}

/** Outside of code, only a word that ends in a number counts: `web.1` is a name, and "web" may not be. */
function wordsOf(inline: Inline): readonly string[] {
  if ('content' in inline) return [];
  const words = inline.text.match(/\w(?:[\w.-]*\w)?/g) ?? [];
  return inline.kind === 'code' ? words : words.filter((word) => /\d$/.test(word));
}
