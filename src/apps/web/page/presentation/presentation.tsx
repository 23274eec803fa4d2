// The presentation of a run: one step at a time, with one large sentence above the picture of its subject.

import { computed } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { machinesOf, requestsOf, type Step } from '../../../../tools/chapters/steps/step.ts';
import type { Answers } from '../../protocol.ts';
import { isDialogOpen, showScenarios } from '../panels/dialogs.tsx';
import { Notices } from '../panels/notices.tsx';
import { Definition } from '../panels/term.tsx';
import { narration, nextScenario, showScenario, stepSubjects } from '../state/chapters.ts';
import { compareWith } from '../state/comparison.ts';
import { namedInLesson, showLessons } from '../state/lesson.ts';
import { presentedRequests } from '../state/network.ts';
import { notify } from '../state/notices.ts';
import { openedWorlds } from '../state/open-world.ts';
import { phone } from '../state/preferences.ts';
import { presentation, presentedStep, taskVersions } from '../state/presentation.ts';
import { ask, tell } from '../state/worker-link.ts';
import { beside, end, now, shown, speed, swarm } from '../state/world.ts';
// Imported as text, because the build would add a style sheet to the first download.
import styles from '../styles/presentation.css?inline';
import { texts } from '../texts/texts.ts';
import { moment } from '../timeline/format-time.ts';
import { useCondensed } from './condense.ts';
import { Picture } from './picture.tsx';
import { showStep, stepSentence, words } from './steps.ts';

/** How many steps each key moves. A presenter's remote control sends Page Up and Page Down. */
const moves: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

/** Names such as `nginx:1.29-broken`, which stay on one line. */
const hyphenated = /([\w.:/]*-[\w.:/-]+)/;

interface Position extends Omit<Answers['steps'], 'versions'> {
  readonly index: number;
}

const noSteps: Position = { steps: [], updates: [], index: 0 };

/** Identifies the run that is shown. */
const runKey = computed(() => `${openedWorlds.value} ${shown.value}`);

/** The step at which the user last left the presentation. It has an index, because several steps can have one time. */
let leftStep: { readonly runKey: string; readonly at: number; readonly index: number } | undefined;

export function Presentation({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const [{ steps, updates, index }, setPosition] = useState(noSteps);
  const step = steps[index];
  const hasWorld = swarm.value !== undefined;
  useEffect(() => (hasWorld ? load(setPosition) : undefined), [hasWorld, runKey.value]);
  const move = (by: number): void => {
    const next = Math.max(0, Math.min(steps.length - 1, index + by));
    if (next !== index) setPosition(show({ steps, updates, index: next }, by === 1 ? step : undefined));
  };
  const leave = (): void => {
    if (step !== undefined) showStep(step);
    leftStep = step && { runKey: runKey.value, at: step.at, index };
    presentation.value = undefined;
  };
  useKeys(move, leave);
  useLayoutEffect(() => {
    const named = namedInLesson.peek();
    tell({ kind: 'hide-values', on: true });
    return () => {
      tell({ kind: 'hide-values', on: false });
      stepSubjects.value = undefined;
      namedInLesson.value = named;
      taskVersions.value = new Map();
      presentedRequests.value = [];
    };
  }, []);
  useCondensed('.presentation > :is(header, .command)');
  const [w, chapter] = [words.value, steps.filter((each) => each.chapter === step?.chapter)];
  const sentence = step === undefined ? w.preparing : stepSentence(step);
  return (
    <div
      class={`presentation ${phone.value ? 'phone' : 'page'}`}
      data-step={step?.event.what}
      onMouseDownCapture={keepFocusOffButtons}
    >
      <style>{styles}</style>
      {children}
      <header aria-live="polite">
        <hgroup>
          {step?.event.what === 'opening' && <p class="coming">{w.coming(step.chapter + 1)}</p>}
          <h1>{withUnbrokenNames(sentence)}</h1>
        </hgroup>
        {step?.event.what === 'end' && <Offers leave={leave} />}
      </header>
      {chapter.some(({ commands }) => commands) && <Commands commands={step?.commands} />}
      <main>{step && <Picture step={step} chapter={chapter} updates={updates} />}</main>
      <div class="notices">
        <Notices />
      </div>
      <Definition />
      <Footer steps={steps} index={index} move={move} leave={leave} />
    </div>
  );
}

/** A click on a button leaves the focus where it is, so that Space still goes forward. */
function keepFocusOffButtons(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('button') !== null) event.preventDefault();
}

function withUnbrokenNames(text: string): ComponentChildren {
  return text.split(hyphenated).map((part, i) => (i % 2 === 0 ? part : <span key={i}>{part}</span>));
}

function Commands({ commands }: { readonly commands: Step['commands'] }): JSX.Element {
  return (
    <div class="command">
      {commands && (
        <p class={commands.areCause ? '' : 'earlier'}>
          {!commands.areCause && `${words.value.after} `}
          <code>{withUnbrokenNames(commands.lines.map((line) => `$ ${line}`).join('\n'))}</code>
        </p>
      )}
    </div>
  );
}

/**
 * Loads the steps, and continues at the step that the user has left, if its moment is still shown. Otherwise it starts
 * at the moment that is shown, or at the first step if that moment is the end.
 * @returns a function that cancels the loading
 */
function load(onPosition: (position: Position) => void): () => void {
  let isWanted = true;
  const from = now.peek() < end.peek() ? now.peek() : 0;
  const resumed =
    leftStep?.runKey === runKey.peek() && leftStep.at === now.peek() ? leftStep.index : undefined;
  onPosition(noSteps);
  if (beside.peek() !== undefined) compareWith(undefined);
  tell({ kind: 'speed', speed: 0 });
  void ask({ about: 'steps' }).then((answer) => {
    if (!isWanted) return;
    if ('versions' in answer) {
      taskVersions.value = answer.versions;
      const index = Math.min(
        presentedStep.peek() ?? resumed ?? answer.steps.findIndex(({ at }) => at >= from),
        answer.steps.length - 1,
      );
      onPosition(show({ ...answer, index: Math.max(0, index) }));
    } else {
      presentation.value = undefined;
      if ('refused' in answer) notify({ what: 'refused', why: answer.refused });
    }
  });
  return () => {
    isWanted = false;
    presentedStep.value = undefined;
  };
}

function show(position: Position, previous?: Step): Position {
  const step = position.steps[position.index];
  if (step === undefined) return position;
  presentedRequests.value = requestsOf(step);
  showStep(step, previous);
  presentedStep.value = position.index;
  namedInLesson.value = new Set(machinesOf(step));
  return position;
}

/** Captures all key presses outside a dialog, so that the shortcuts of the page are off. */
function useKeys(move: (by: number) => void, leave: () => void): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (isDialogOpen()) return;
      const { key, target, ctrlKey, metaKey, altKey } = event;
      const by = moves[key];
      event.stopPropagation();
      if (key === 'Escape') leave();
      // Space presses a button that has the focus.
      const presses = key === ' ' && target instanceof HTMLButtonElement;
      if (by === undefined || presses || ctrlKey || metaKey || altKey) return;
      event.preventDefault();
      move(by);
    };
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  });
}

function Offers({ leave }: { readonly leave: () => void }): JSX.Element {
  const [t, w, next] = [texts.value, words.value, nextScenario.value];
  const offer = (label: string, open?: () => void) => (
    <button
      type="button"
      class="button second"
      onClick={() => {
        leave();
        open?.();
      }}
    >
      {label}
    </button>
  );
  return (
    <p class="offers">
      {next !== undefined && (
        <button type="button" class="button" onClick={() => showScenario(next.id, -1)}>
          {t.scenarios.nextScenario}
        </button>
      )}
      {offer(w.takeOver)}
      {offer(w.otherScenario, showScenarios)}
      {offer(w.course, showLessons)}
    </p>
  );
}

interface FooterProps extends Omit<Position, 'updates'> {
  readonly move: (by: number) => void;
  readonly leave: () => void;
}

function Footer({ steps, index, move, leave }: FooterProps): JSX.Element {
  const [t, w, step] = [texts.value.scenarios, words.value, steps[index]];
  const chapters = narration.value?.chapters.length ?? 0;
  return (
    <footer>
      <progress max={steps.length} value={index + 1} aria-label={w.position(index + 1, steps.length)} />
      <time data-arrived={step?.at === now.value && speed.value === 0}>{moment(now.value, 4)}</time>
      {step !== undefined && step.chapter < chapters && (
        <span class="wide">{t.position(step.chapter + 1, chapters)}</span>
      )}
      <span class="position">{step && w.position(index + 1, steps.length)}</span>
      <button type="button" class="quiet" onClick={leave}>
        {w.leave} <kbd class="wide">Esc</kbd>
      </button>
      <button
        type="button"
        class="button second"
        aria-label={w.back}
        aria-disabled={index === 0}
        onClick={() => move(-1)}
      >
        ←
      </button>
      <button
        type="button"
        class="button"
        aria-label={w.next}
        aria-disabled={index + 1 >= steps.length}
        onClick={() => move(1)}
      >
        →
      </button>
    </footer>
  );
}
