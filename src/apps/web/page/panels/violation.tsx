// A violation that has just happened, at the top of the story.

import type { JSX } from 'preact';
import { recentViolation, showFailure } from '../state/properties.ts';
import { SentenceText } from '../texts/sentence.tsx';
import { texts } from '../texts/texts.ts';

export function Violation(): JSX.Element | null {
  const t = texts.value;
  const violation = recentViolation.value;
  if (violation === undefined) return null;
  return (
    <div class="violation">
      <p>
        <SentenceText sentence={t.timelineEvent(violation)} />
      </p>
      <button type="button" class="button" onClick={() => showFailure(violation)}>
        {t.showCauses}
      </button>
    </div>
  );
}
