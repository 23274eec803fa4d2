// The side panel: Story, Why, Lessons and Compare.

import type { JSX } from 'preact';
import { maxDetailedMachines } from '../../../../lab/observe/view-model/view-model.ts';
import { maxInline, ServiceTable } from '../diagram/services.tsx';
import { services as allServices } from '../diagram/swarms.ts';
import { narration } from '../state/chapters.ts';
import { isFirstScreen } from '../state/first-world.ts';
import { isCauseHidden } from '../state/lesson.ts';
import { phone, type Tab, tab } from '../state/preferences.ts';
import { recentViolation, showFailure } from '../state/properties.ts';
import { beside, machines, marks } from '../state/world.ts';
import { SentenceText } from '../texts/sentence.tsx';
import { texts } from '../texts/texts.ts';
import { ChapterCard, ChapterDetails } from './chapters.tsx';
import { ComparisonPanel } from './compare.tsx';
import { Find } from './find.tsx';
import { FirstStep } from './first-step.tsx';
import { Intro } from './intro.tsx';
import { Lessons } from './lessons.tsx';
import { Story } from './story.tsx';
import { Why } from './why.tsx';

export function Side(): JSX.Element {
  const t = texts.value;
  const tabs: readonly Tab[] = [
    'story',
    'why',
    ...(beside.value === undefined ? [] : (['compare'] as const)),
    // A phone has the lessons in its navigation bar.
    ...(phone.value ? [] : (['lessons'] as const)),
  ];
  const open = tabs.includes(tab.value) ? tab.value : 'story';
  const move = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined) return;
    const next = tabs.at((tabs.indexOf(open) + step) % tabs.length);
    if (next === undefined) return;
    tab.value = next;
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <aside class="side" aria-label={t.words}>
      <div class="tabs" role="tablist" aria-label={t.words} onKeyDown={move}>
        {tabs.map((each) => (
          <button
            key={each}
            type="button"
            role="tab"
            id={`tab-${each}`}
            aria-selected={each === open}
            aria-controls="words"
            tabIndex={each === open ? 0 : -1}
            onClick={() => {
              tab.value = each;
            }}
          >
            {t[each]}
          </button>
        ))}
      </div>
      <div class="panel" id="words" role="tabpanel" aria-labelledby={`tab-${open}`}>
        {open === 'story' && <StoryTab />}
        {open === 'why' && <Why />}
        {open === 'compare' && <ComparisonPanel />}
        {open === 'lessons' && <Lessons />}
      </div>
    </aside>
  );
}

function StoryTab(): JSX.Element {
  if (isFirstScreen.value)
    return (
      <>
        <FirstStep />
        <Intro />
      </>
    );
  const services = isCauseHidden.value ? 0 : allServices.value.length;
  const isLarge = machines.value.length > maxDetailedMachines;
  return (
    <>
      <ChapterCard />
      {isLarge && <Find />}
      <Violation />
      {narration.value !== undefined && <ChapterDetails />}
      {services > (isLarge ? 0 : maxInline) && <ServiceTable />}
      <Story />
      {marks.value.timelineEvents.every(({ what }) => what === 'line') && <Intro />}
    </>
  );
}

/** A violation that has just happened, at the top of the story. */
function Violation(): JSX.Element | null {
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
