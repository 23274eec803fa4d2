// After a lesson step about a Raft log entry, replays in slow motion how the entry of the learner's command was
// replicated. The replay has steps of its own, each with one sentence.

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Step } from '../../../../tools/chapters/steps/step.ts';
import { showStep, stepSentence, words } from '../presentation/steps.ts';
import { stepSubjects } from '../state/chapters.ts';
import { prefersReducedMotion } from '../state/preferences.ts';
import { ask } from '../state/worker-link.ts';
import { branches, now, shown } from '../state/world.ts';
import type { StepProps } from './blocks.tsx';

/** How long each step is shown during automatic playback, in milliseconds. */
const readingTime = 4_000;

export function EntrySteps({ view: { state }, section }: StepProps): JSX.Element | null {
  const [main] = section.subjects;
  // Skip the replay after a graded question, because the page then shows the moment that proves the answer.
  const isWanted = main?.kind === 'entry' && main.name === '' && state.grade === undefined;
  return isWanted && branches.value[shown.value]?.isLesson ? <Steps since={state.startedAt} /> : null;
}

function Steps({ since }: { readonly since: number }): JSX.Element | null {
  const [steps, setSteps] = useState<readonly Step[]>([]);
  const [{ index, isPlaying }, setPosition] = useState({ index: 0, isPlaying: !prefersReducedMotion.value });
  useEffect(() => {
    void ask({ about: 'steps', entrySince: since }).then((got) => setSteps('steps' in got ? got.steps : []));
    return () => {
      stepSubjects.value = undefined;
    };
  }, [since]);
  useEffect(() => {
    const step = steps[index];
    if (!isPlaying || step === undefined || index + 1 === steps.length) return undefined;
    const timer = setTimeout(() => {
      // Continue only if the learner has not moved to another moment meanwhile.
      if (now.peek() === step.at) go(index + 1, true);
    }, readingTime);
    return () => clearTimeout(timer);
  }, [steps, index, isPlaying]);
  useEffect(() => steps[0] && showStep(steps[0]), [steps]);
  const go = (to: number, plays: boolean): void => {
    const step = steps[to];
    if (step !== undefined) showStep(step, to === index + 1 ? steps[index] : undefined);
    setPosition({ index: to, isPlaying: plays });
  };
  if (steps.length === 0) return null;
  const w = words.value;
  return (
    <nav class="entry-steps" aria-label={w.yourEntry}>
      <h3 class="label">{w.yourEntry}</h3>
      {steps.map((step, i) => (
        <button
          key={step.at}
          type="button"
          aria-current={i === index ? 'step' : undefined}
          onClick={() => go(i, false)}
        >
          {i + 1}. {stepSentence(step)}
        </button>
      ))}
    </nav>
  );
}
