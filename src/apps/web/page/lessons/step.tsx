// The current step of the open lesson, with its buttons. A step's phase is `working` until its goal is
// reached, `showing` while the commands that show its result run, and then `done`. A question ends as
// `differs` if the learner's own commands (a "detour") gave another outcome than the suggested ones.
// A "task" is a step that the learner solves alone, such as the "repair" in a troubleshooting exercise.
// `isDriving`: the lesson runs the clock. `isBusy`: a command is running. `isTest`: this is the final test.

import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { nextItem } from '../../../../tools/lessons/final-test.ts';
import { questionOf, solutionOf } from '../../../../tools/lessons/lesson.ts';
import type { LessonView } from '../../protocol.ts';
import { type Choice, menuOpener } from '../panels/menu.tsx';
import { copyLink } from '../state/files.ts';
import { tell } from '../state/worker-link.ts';
import { branches, shown } from '../state/world.ts';
import { Blocks, nextBlockOf, Solution, type StepProps } from './blocks.tsx';
import { dropSecondClick } from './double-click.ts';
import { Reason } from './evidence.tsx';
import { InlineText, ProseText } from './prose.tsx';
import { Checklist, Differences, Ending, goToTerminal, Missing, TradeOffs, Verdict } from './result.tsx';
import {
  act,
  closeLesson,
  current,
  following,
  fragment,
  isLastStep,
  isPreparing,
  replay,
  resume,
} from './state.ts';
import { awaitsPrediction, currentItem, currentTest, leaveTestItem } from './test-state.ts';
import { words } from './words.ts';

export function Step(step: StepProps): JSX.Element {
  const w = words.value;
  const { view, section } = step;
  const { lesson, state } = view;
  const { position, phase, hintsShown } = state;
  const isFirst = view.isTest || (position.step === 0 && position.whatIf === undefined);
  const isTask = solutionOf(section).length > 0;
  const text = useRef<HTMLElement>(null);
  const helpShown = hintsShown + (state.showsSolution ? 1 : 0);
  // Count the help that is shown on mounting as seen: a phone mounts the step again after each visit to the terminal.
  const seenHelp = useRef(helpShown);
  // Both effects scroll before the text is painted, so that no button moves away under a click.
  useLayoutEffect(
    () => text.current?.scrollTo({ top: 0 }),
    [position.step, position.whatIf, view.name, view.seed],
  );
  // Scroll to the newest part: the result, what is missing, a hint, the next commands, or else the top.
  useLayoutEffect(() => {
    const box = text.current;
    const find = (selector: string) => [...(box?.querySelectorAll(selector) ?? [])].at(-1);
    const showsUnmet = view.unmet !== undefined && helpShown === seenHelp.current;
    seenHelp.current = helpShown;
    const scroll = (): void => {
      const next = state.commandsRun > 0 ? find('button.typed') : undefined;
      if (phase !== 'working') find('.result')?.scrollIntoView({ block: 'start' });
      else (find(showsUnmet ? '.unmet' : '.hint, .solution') ?? next)?.scrollIntoView({ block: 'nearest' });
    };
    // The observer fires at once, and again if the diagram later takes some of the room on a phone.
    const sizes = new ResizeObserver(scroll);
    if (box !== null) sizes.observe(box);
    return () => sizes.disconnect();
  }, [phase, helpShown, view.unmet === undefined, view.isDriving, position.step, view.name]);
  return (
    <div class="lesson" data-phase={isPreparing.value ? 'preparing' : phase} onClickCapture={dropSecondClick}>
      <Heading {...step} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user has to be able to scroll it */}
      <section class="text" ref={text} tabIndex={0} aria-labelledby="step-title">
        <div class="part" lang={lesson.language === 'zh' ? 'zh-CN' : 'en'}>
          {isFirst && <Blocks {...step} blocks={lesson.intro.filter(({ kind }) => kind === 'prose')} />}
          <h2 id="step-title" aria-live="polite">
            <InlineText content={section.title} />
          </h2>
          {position.whatIf !== undefined && <p class="note">{w.rewound(position.step + 1)}</p>}
          <Blocks {...step} blocks={section.before} />
          <Checklist {...step} />
        </div>
        {(isFirst || isTask) && phase === 'working' && !view.hasDetour && (
          <p class="note">{view.isRepair ? w.exerciseUsage : isTask ? w.taskUsage : w.usage}</p>
        )}
        <div class="part" aria-live="polite">
          {phase === 'working' &&
            section.hints.slice(0, hintsShown).map((hint, i) => (
              <div key={i} class="box hint">
                <b>{w.hint}</b>
                <ProseText content={hint} />
              </div>
            ))}
          {phase === 'working' && state.showsSolution && <Solution {...step} />}
          {phase === 'differs' && (
            <div class="part result">
              <Differences {...step} />
            </div>
          )}
          {(phase === 'showing' || phase === 'done') && (
            <div class="part result">
              <Verdict {...step} />
              <TradeOffs {...step} />
              {phase === 'done' && <Reason {...step} />}
              {view.hasDetour && !isTask && <p class="note">{w.detour}</p>}
              {phase === 'done' && <Solution {...step} />}
              {phase === 'done' && isLastStep(view) && !view.isTest && <Ending view={view} />}
            </div>
          )}
        </div>
        <Missing {...step} />
      </section>
      <Buttons {...step} />
    </div>
  );
}

function titleOf({ name, lesson, isTest }: LessonView): string {
  const w = words.value;
  const items = currentTest.value?.items ?? [];
  if (isTest)
    return w.testItem(items.findIndex((item) => item.name === name) + 1, items.length, lesson.title);
  if (current.value === undefined) return lesson.title;
  return (current.value.isExercise ? w.exerciseTitle : w.lessonTitle)(current.value.number, lesson.title);
}

function Heading({ view }: StepProps): JSX.Element {
  const w = words.value;
  const { lesson, state } = view;
  const { step, whatIf } = state.position;
  // A what-if branch follows the last step.
  const previous = (whatIf === undefined ? step : lesson.steps.length) - 1;
  const hasSteps = !view.isTest && !(view.isRepair && lesson.steps.length === 1);
  return (
    <div class="heading">
      <b>{titleOf(view)}</b>
      <button type="button" class="quiet" onClick={closeLesson}>
        {w.allLessons}
      </button>
      {hasSteps && (
        <div class="steps">
          {lesson.steps.map(({ line }, i) => (
            <button
              key={line}
              type="button"
              class={i < step || whatIf !== undefined ? 'passed' : ''}
              aria-label={w.goToStep(i + 1)}
              title={w.goToStep(i + 1)}
              aria-keyshortcuts={i === previous ? 'ArrowLeft' : undefined}
              aria-current={i === step && whatIf === undefined ? 'step' : undefined}
              onClick={() => replay({ kind: 'go-to-step', position: { step: i } })}
            />
          ))}
          <span>{whatIf === undefined ? w.stepOf(step + 1, lesson.steps.length) : w.whatIf}</span>
        </div>
      )}
    </div>
  );
}

/** The label and action of the main button. There is no action while the lesson prepares, runs or waits. */
function mainAction(step: StepProps): readonly [label: string, action?: () => void] {
  const w = words.value;
  const { state, isDriving, isBusy, unmet, isRepair, isTest } = step.view;
  const restart = (): void => replay({ kind: 'go-to-step', position: state.position });
  if (isPreparing.value) return [w.preparing];
  if (state.phase === 'differs') return [w.correctExperiment, goToTerminal];
  if (unmet?.deadEnd) return [isRepair ? w.restartExercise : w.restart, restart];
  if (state.phase === 'done') {
    if (isTest) return [leaveLabel(), leaveTestItem];
    if (!isLastStep(step.view)) return [w.nextStep, () => act({ do: 'next' })];
    const next = following.value;
    if (next === undefined) return [w.allLessons, closeLesson];
    return [next.isExercise ? w.nextExercise : w.nextLesson, () => resume(next)];
  }
  if (isDriving) return [isBusy ? w.running : w.waiting];
  if (awaitsPrediction.value) return [w.choose, showChoices];
  const block = nextBlockOf(step);
  if (block === undefined || isBusy) return [waitLabel(step), () => act({ do: 'wait' })];
  if (isAsking(step) && !isTest) return [w.choose, showChoices];
  return [w.runCommands(block.commands.length), () => act({ do: 'run' })];
}

function leaveLabel(): string {
  const test = currentTest.value;
  return test !== undefined && nextItem(test) === undefined ? words.value.showScore : words.value.nextItem;
}

/** Scrolls to a question's choices and focuses the first, because on a phone they may be below the visible text. */
function showChoices(): void {
  document.querySelector('.choices')?.scrollIntoView({ block: 'nearest' });
  document.querySelector<HTMLElement>('.choices button')?.focus();
}

function waitLabel({ view: { isBusy, isRepair, state }, section }: StepProps): string {
  const w = words.value;
  if (isBusy || solutionOf(section).length === 0 || state.showsSolution) return w.wait;
  return isRepair ? w.checkRepair : w.checkResult;
}

function isAsking({ view: { state }, section }: StepProps): boolean {
  return state.phase === 'working' && state.answer === undefined && questionOf(section) !== undefined;
}

function Buttons(step: StepProps): JSX.Element {
  const w = words.value;
  const { view, section } = step;
  const { phase, position, hintsShown } = view.state;
  const [label, action] = mainAction(step);
  const main = useRef<HTMLButtonElement>(null);
  // A button that disappears when it is pressed hands the focus to the main button.
  useEffect(() => {
    if (document.activeElement === document.body) main.current?.focus({ preventScroll: true });
  }, [label, hintsShown]);
  const lessonBranch = branches.value.find(({ isLesson }) => isLesson);
  const link = fragment.value;
  const solve = (): void => replay({ kind: 'solve-step' });
  const { answer, result } = currentItem.value ?? {};
  const isAtStake = view.isTest && result === undefined;
  const lastHint = isAtStake ? w.lastHintInTest : w.lastHint;
  // In the final test, these choices cost the point only if the learner has not made a prediction yet.
  const cost = isAtStake && answer === undefined ? { more: w.costsPoint } : {};
  const choices: readonly Choice[] = [
    ...(phase === 'working' && !awaitsPrediction.value
      ? [{ what: w.check, choose: () => act({ do: 'check' }) }]
      : []),
    ...(isAsking(step) && nextBlockOf(step)
      ? [{ what: w.runWithoutAnswer, ...cost, choose: () => act({ do: 'run' }) }]
      : []),
    {
      what: view.isRepair ? w.restartExercise : w.restart,
      choose: () => replay({ kind: 'go-to-step', position }),
    },
    ...(phase === 'working' && solutionOf(section).length > 0 && !view.state.showsSolution
      ? [{ what: w.showSolution, ...cost, choose: () => act({ do: 'solution' }) }]
      : []),
    { what: w.solve, more: w.solveMore, ...cost, choose: solve },
    ...(link === undefined ? [] : [{ what: w.copyLink, choose: () => void copyLink(link) }]),
  ];
  return (
    <div class="buttons">
      {lessonBranch !== undefined && lessonBranch.id !== shown.value && (
        <p>
          {w.otherBranch}{' '}
          <button
            type="button"
            class="button second"
            onClick={() => tell({ kind: 'branch', branch: lessonBranch.id })}
          >
            {w.backToLesson}
          </button>
        </p>
      )}
      {result?.isPassed === false && (
        <p class="no-point" role="status">
          {w.noPoint}{' '}
          {phase !== 'done' && (
            <button type="button" class="button second" onClick={leaveTestItem}>
              {leaveLabel()}
            </button>
          )}
        </p>
      )}
      {view.isBusy && !view.isDriving && <p>{w.busy}</p>}
      <button
        ref={main}
        type="button"
        class={`button main ${action === undefined || isAsking(step) ? 'second' : ''}`}
        aria-disabled={action === undefined}
        // A restart has no shortcut, because it discards the learner's work.
        aria-keyshortcuts={view.unmet?.deadEnd ? undefined : 'ArrowRight'}
        onClick={action}
      >
        {label}
      </button>
      {phase === 'working' && hintsShown < section.hints.length && (view.isRepair || !view.isTest) && (
        <button type="button" class="quiet" onClick={() => act({ do: 'hint' })}>
          {view.isRepair && hintsShown + 1 === section.hints.length ? lastHint : w.hint}
        </button>
      )}
      {phase === 'working' && view.checklist !== undefined && !view.isTest && !view.isDriving && (
        <button type="button" class="quiet" onClick={solve}>
          {w.skipTask}
        </button>
      )}
      <button type="button" class="quiet" {...menuOpener(w.more, () => choices)}>
        {w.more}
      </button>
    </div>
  );
}
