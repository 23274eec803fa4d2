// The stage, which is the page's main area: the headline, and below it the scene (the drawing of the swarm).

import { computed, effect, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { subjectLine } from '../../../../lab/observe/view-model/subject.ts';
import { HarnessLogs, harnessLogs } from '../panels/chapters.tsx';
import { ComparedBranches, CompareHeadline } from '../panels/compare.tsx';
import { FirstSuggestion } from '../panels/phone.tsx';
import { phone } from '../state/preferences.ts';
import { restartFresh } from '../state/storage.ts';
import { followedServices, isCaptioned, namedSubjects, showsEverything, subjects } from '../state/subject.ts';
import { openNamedView, shownView } from '../state/views.ts';
import { beside, machines, speed, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { useFit } from './fit.ts';
import { headline } from './headline-text.ts';
import { slowSpeed } from './motion.ts';
import { Properties } from './properties.tsx';
import { Requests } from './requests.tsx';
import { maxPlates, Scene } from './subject/scene.tsx';

/** The headline for screen readers. While time runs it changes at most every 2 s, so users can follow. */
const announced = signal('');
const announceInterval = 2_000;
/** In slow motion, the headline is announced at once. */
const isSlow = computed(() => speed.value < slowSpeed);
const sentence = computed(() => headline.value.join(' ').trim());

function announceHeadlines(): () => void {
  let announcedAt = 0;
  let timer = 0;
  const stop = effect(() => {
    const next = sentence.value;
    clearTimeout(timer);
    const wait =
      isSlow.value || announced.peek() === '' ? 0 : announcedAt + announceInterval - performance.now();
    const announce = () => {
      announcedAt = performance.now();
      announced.value = next;
    };
    if (wait <= 0) announce();
    else timer = window.setTimeout(announce, wait);
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}

/** Only the announcement is delayed: the visible headline always matches the drawing below it. */
function Headline(): JSX.Element {
  useEffect(announceHeadlines, []);
  const [head, more] = headline.value;
  return (
    <>
      <div class="headline">
        {swarm.value === undefined ? (
          <h1 class="unseen">swarmlab</h1>
        ) : (
          <h1 data-caption={isCaptioned.value ? '' : undefined}>{head}</h1>
        )}
        {!isCaptioned.value && <p>{more}</p>}
        <WholeSwarmButton />
      </div>
      <p class="unseen" role="status">
        {announced}
      </p>
      <Properties />
    </>
  );
}

/** Switches between the focused scene (see state/subject.ts) and the whole swarm. */
function WholeSwarmButton(): JSX.Element | null {
  const t = texts.value;
  const isNamed = namedSubjects.value.length > 0;
  if (!isNamed && (followedServices.value.length === 0 || shownView.value !== 'machines')) return null;
  const isFocused = isNamed ? isCaptioned.value : !showsEverything.value;
  const toggle = (): void => {
    showsEverything.value = isFocused;
    if (isNamed && !isFocused) openNamedView();
  };
  return (
    <button type="button" class="quiet whole-swarm" onClick={toggle}>
      {isFocused ? t.showAll : t.showLess}
    </button>
  );
}

export function Diagram(): JSX.Element {
  useFit();
  const count = machines.value.length;
  // On a phone, `main` also holds the terminal and the story.
  const Root = phone.value ? 'div' : 'main';
  if (harnessLogs.value !== undefined) {
    return (
      <Root class="stage" id="stage">
        <HarnessLogs />
      </Root>
    );
  }
  if (beside.value !== undefined) {
    return (
      <Root class="stage" id="stage">
        <CompareHeadline />
        <ComparedBranches />
      </Root>
    );
  }
  const [subject] = subjects.value;
  return (
    <Root
      class={`stage ${isCaptioned.value ? 'has-subject' : 'free'}`}
      id="stage"
      tabIndex={-1}
      data-subject={subject && subjectLine(subject)}
    >
      <Headline />
      {swarm.value === undefined && <Opening />}
      <Scene />
      {phone.value && !isCaptioned.value && shownView.value === 'machines' && <FirstSuggestion />}
      {count <= maxPlates && <Requests />}
    </Root>
  );
}

/** Shown until a world is open. Restoring may fail or hang, so the button does not rely on the worker. */
function Opening(): JSX.Element {
  const t = texts.value;
  return (
    <div class="opening">
      <p>{t.opening}</p>
      <button type="button" class="button second" onClick={restartFresh}>
        {t.startOver}
      </button>
    </div>
  );
}
