// A page that lists the course, so that the site's search finds the lessons. They open in the playground.

import { readdirSync, readFileSync } from 'node:fs';
import { courseName, inCourseOrder } from '../src/tools/lessons/course.ts';
import { type Inline, type Lesson, type Prose, plainText } from '../src/tools/lessons/lesson.ts';
import { parseLesson } from '../src/tools/lessons/parse.ts';
import { variantOf } from '../src/tools/lessons/variant.ts';

/** Markdown with the links of a page in the repository. It has no takeaways, which would give the answers away. */
export function coursePage(): string {
  const entries = readdirSync('docs/lessons')
    .flatMap((name) => courseName(name) ?? [])
    .sort(inCourseOrder);
  const sections = entries.map(({ name, number, isExercise }) => {
    const { title, intro } = read(name, 'en');
    const prose = intro.flatMap((block) => (block.kind === 'prose' ? [block.prose] : []));
    const kind = isExercise ? 'Exercise' : 'Lesson';
    const link = `[Start ${kind.toLowerCase()} ${number}](${name}/en.md)`;
    return `## ${kind} ${number}: ${title}\n\n${firstParagraph(prose)}\n\n${link} (${read(name, 'zh').title})`;
  });
  return `# Lessons and exercises\n\n${sections.join('\n\n')}\n`;
}

function read(name: string, language: string): Lesson {
  const path = `docs/lessons/${name}/${language}.md`;
  return variantOf(parseLesson(path, readFileSync(path, 'utf8')), '1');
}

function firstParagraph([first]: readonly Prose[]): string {
  const markdown = (inline: Inline): string =>
    inline.kind === 'code' ? `\`${inline.text}\`` : plainText([inline]);
  return first?.kind === 'paragraph' ? first.content.map(markdown).join('') : '';
}
