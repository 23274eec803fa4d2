// The final test in the list of lessons: its score, the lessons to repeat, and the button that starts it.

import type { JSX } from 'preact';
import { nextItem, scoreOf } from '../../../../tools/lessons/final-test.ts';
import { openTests } from '../../../../tools/lessons/progress.ts';
import { progress } from './progress.ts';
import { course, openLesson, shownScore } from './state.ts';
import { continueTest } from './test-state.ts';
import { words } from './words.ts';

export function FinalTest(): JSX.Element {
  const w = words.value;
  const open = openTests(progress.value, course.value).reverse();
  const finished = progress.value.tests.findLast(
    (test) => nextItem(test) === undefined && test.seed === (shownScore.value ?? test.seed),
  );
  const score = finished && scoreOf(finished);
  const repeat = course.value.filter(
    ({ number, isExercise }) => !isExercise && score?.repeat.includes(number),
  );
  return (
    <section class="stack final-test" aria-labelledby="final-test">
      <h2 id="final-test" tabIndex={-1}>
        {w.finalTest}
      </h2>
      <p class="soft">{w.finalTestMore}</p>
      {score !== undefined && <p class="score">{w.score(score.points, score.of)}</p>}
      {repeat.length > 0 && (
        <div>
          <h3 class="label">{w.repeatLessons}</h3>
          <ul>
            {repeat.map((lesson) => (
              <li key={lesson.name}>
                <button type="button" onClick={() => openLesson(lesson, { step: 0 })}>
                  <span>{lesson.number}</span> <b>{lesson.title}</b>
                </button>
              </li>
            ))}
          </ul>
        </div>
      )}
      {open.map(({ seed, items }) => (
        <button key={seed} type="button" class="button" onClick={() => continueTest(course.value, seed)}>
          {w.continueTest(seed, items.filter(({ result }) => result).length, items.length)}
        </button>
      ))}
      {open.length === 0 && (
        <button type="button" class="button" onClick={() => continueTest(course.value)}>
          {score === undefined ? w.startTest : w.repeatTest}
        </button>
      )}
    </section>
  );
}
