// The lesson panel: the list of lessons, or the current step. Everything in this folder is loaded on demand.

import '../styles/lessons.css';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { sectionAt } from '../../../../tools/lessons/lesson.ts';
import { ownFiles } from '../one-file/contents.ts';
import { openScenario } from '../panels/dialogs.tsx';
import { scenarioTitle } from '../panels/scenario-list.tsx';
import { chooseFile } from '../state/files.ts';
import { lessonView } from '../state/lesson.ts';
import { texts } from '../texts/texts.ts';
import { dropSecondClick } from './double-click.ts';
import { FinalTest } from './final-test.tsx';
import { ownLessons } from './own-lesson.ts';
import { exportProgress, isProgressKept } from './progress.ts';
import { course, isPreparing, type Resumable, reachedIn, resume, shownScore } from './state.ts';
import { Step } from './step.tsx';
import { words } from './words.ts';

export { openLink } from './address.ts';
export { lessonsToPack, linkInFile } from './own-lesson.ts';
export { openFile } from './state.ts';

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
    const first = panel.current?.querySelector<HTMLElement>(shownScore.value ? '#final-test' : '.next');
    // What a teacher has listed first stays in sight.
    const preventScroll = ownLessons.value.length + ownFiles.value.scenarios.length > 0;
    if (document.activeElement?.role !== 'tab') first?.focus({ preventScroll });
    if (shownScore.value) first?.scrollIntoView({ block: 'start' });
  }, [course.value.length, shownScore.value]);
  return (
    <div class="stack course" ref={panel} onClickCapture={dropSecondClick}>
      {ownLessons.value.length > 0 && (
        <>
          <h2>{w.ownLessons}</h2>
          <Entries lessons={ownLessons.value} />
        </>
      )}
      <OwnScenarios />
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

/** A file with several lessons and scenarios opens on this list, so it has both. */
function OwnScenarios(): JSX.Element | null {
  const { scenarios } = ownFiles.value;
  if (scenarios.length === 0) return null;
  return (
    <>
      <h2>{texts.value.scenarios.own}</h2>
      <ol>
        {scenarios.map((scenario, i) => (
          <li key={scenario.name}>
            <button type="button" onClick={() => openScenario({ kind: 'file', ...scenario })}>
              <span>{i + 1}</span> <b>{scenarioTitle(scenario)}</b>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

type Entry = Resumable & { readonly number?: number };

function Entries({ lessons }: { readonly lessons: readonly Entry[] }): JSX.Element {
  const w = words.value;
  const next = [...ownLessons.value, ...course.value].find((lesson) => reachedIn(lesson)?.done !== true);
  return (
    <ol>
      {lessons.map((lesson, i) => {
        const { step = 1, done = false } = reachedIn(lesson) ?? {};
        return (
          <li key={lesson.name}>
            <button type="button" class={lesson === next ? 'next' : ''} onClick={() => resume(lesson)}>
              <span>{lesson.number ?? i + 1}</span> <b>{lesson.title}</b>{' '}
              <span>{done ? `✓ ${w.finished}` : step > 1 && w.atStep(step)}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
