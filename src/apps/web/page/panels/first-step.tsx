// The one thing to do on the first screen: take the power of a machine that runs a task.

import type { JSX } from 'preact';
import { isFirstScreen } from '../state/first-world.ts';
import { part, phone } from '../state/preferences.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { showTour } from './dialogs.tsx';
import { ActionButton } from './menu.tsx';

export function FirstStep(): JSX.Element | null {
  const t = texts.value;
  if (!isFirstScreen.value) return null;
  const worker = machines.value.find(({ role, tasks }) => role === 'worker' && tasks.length > 0);
  if (worker === undefined) return null;
  const [situation, question] = t.firstStep;
  return (
    <section class="first-step" aria-label={question}>
      <p class="read">{situation}</p>
      <h2>{question}</h2>
      <ActionButton
        action={{ what: t.actions.crashMachine(worker.name), line: `lab crash ${worker.name}` }}
      />
      {/* A wide screen has this button in the introduction below. */}
      {phone.value && part.value === 'picture' && <TourButton />}
    </section>
  );
}

export function TourButton(): JSX.Element {
  return (
    <button type="button" class="button second" onClick={showTour}>
      {texts.value.scenarios.watchTour}
    </button>
  );
}
