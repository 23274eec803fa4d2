// The lesson panel: the list of lessons, or the current step. Everything in this folder is loaded on demand.

import '../styles/lessons.css';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { sectionAt } from '../../../../tools/lessons/lesson.ts';
import { chooseFile } from '../state/files.ts';
import { lessonView } from '../state/lesson.ts';
import type { CourseLesson } from './course.ts';
import { FinalTest } from './final-test.tsx';
import { exportProgress, isProgressKept, progress } from './progress.ts';
import { course, isPreparing, resume, showsScore } from './state.ts';
import { Step } from './step.tsx';
import { words } from './words.ts';

export { openFile, openLink, selfContained } from './state.ts';

export function LessonPanel(): JSX.Element {
  const w = words.value;
  return (
    <>
      {!isProgressKept.value && (
        <p class="progress-warning" role="status">
          {w.progressNotKept}
          <button type="button" class="button second" onClick={exportProgress}>
            {w.exportProgress}
          </button>
        </p>
      )}
      <StepOrList />
    </>
  );
}

function StepOrList(): JSX.Element {
  const view = lessonView.value;
  const section = view && sectionAt(view.lesson, view.state.position);
  if (view !== undefined && section !== undefined) return <Step view={view} section={section} />;
  return isPreparing.value ? <p role="status">{words.value.preparing}</p> : <CourseList />;
}

function CourseList(): JSX.Element {
  const w = words.value;
  const panel = useRef<HTMLDivElement>(null);
  // The arrow keys move between the tabs, so a tab keeps the focus.
  useEffect(() => {
    const first = panel.current?.querySelector<HTMLElement>(showsScore.value ? '#final-test' : '.next');
    if (document.activeElement?.role !== 'tab') first?.focus();
    if (showsScore.value) first?.scrollIntoView({ block: 'start' });
  }, [course.value.length]);
  return (
    <div class="stack course" ref={panel}>
      <h2>{w.course}</h2>
      <p class="soft">{w.courseMore}</p>
      <Entries lessons={course.value.filter(({ isExercise }) => !isExercise)} />
      <h2>{w.exercises}</h2>
      <p class="soft">{w.exercisesMore}</p>
      <Entries lessons={course.value.filter(({ isExercise }) => isExercise)} />
      <FinalTest />
      <div class="files">
        <button type="button" class="button second" onClick={exportProgress}>
          {w.exportProgress}
        </button>
        <button type="button" class="button second" onClick={chooseFile}>
          {w.openFile}
        </button>
      </div>
    </div>
  );
}

function Entries({ lessons }: { readonly lessons: readonly CourseLesson[] }): JSX.Element {
  const w = words.value;
  const reached = progress.value.lessons;
  const next = course.value.find(({ name }) => reached.get(name)?.done !== true);
  return (
    <ol>
      {lessons.map((lesson) => {
        const { step = 1, done = false } = reached.get(lesson.name) ?? {};
        return (
          <li key={lesson.name}>
            <button type="button" class={lesson === next ? 'next' : ''} onClick={() => resume(lesson)}>
              <span>{lesson.number}</span> <b>{lesson.title}</b>{' '}
              <span>{done ? `✓ ${w.finished}` : step > 1 && w.atStep(step)}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
