// The diagram: the headline, the managers, the services and the machines.

import { computed, effect, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { maxDetailedMachines, type SwarmView } from '../../../../lab/observe/view-model/view-model.ts';
import { subjectLine } from '../../../../tools/lessons/subject.ts';
import { ComparedBranches, CompareHeadline } from '../panels/compare.tsx';
import { FirstSuggestion } from '../panels/phone.tsx';
import { networkStage } from '../state/network.ts';
import { phone } from '../state/preferences.ts';
import { restartFresh } from '../state/storage.ts';
import { hasSubject, namedSubjects, showsEverything, subjects } from '../state/subject.ts';
import { openNamedView, raftStage } from '../state/views.ts';
import { beside, machines, speed, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Balancers } from './balancers.tsx';
import { useFit } from './fit.ts';
import { headline } from './headline-text.ts';
import { Heat } from './heat-map.tsx';
import { Cards, SwarmCards } from './machines.tsx';
import { Managers } from './managers.tsx';
import { NetworkView } from './network/network.tsx';
import { Objects } from './objects.tsx';
import { Pending } from './pending.tsx';
import { Properties } from './properties.tsx';
import { Registry } from './registry.tsx';
import { Requests } from './requests.tsx';
import { Services } from './services.tsx';
import { Scene } from './subject/scene.tsx';
import { swarms } from './swarms.ts';
import { Plates } from './tiles.tsx';
import { UpdateView } from './update.tsx';

/** The headline for screen readers. While time runs it changes at most once in 2 s, so that they can follow. */
const announced = signal('');
const pause = 2_000;
/** Below this speed the headline is announced at once. */
const slow = 0.1;
const isSlow = computed(() => speed.value < slow);
const sentence = computed(() => headline.value.join(' ').trim());

function follow(): () => void {
  let last = 0;
  let timer = 0;
  const stop = effect(() => {
    const next = sentence.value;
    clearTimeout(timer);
    const wait = isSlow.value || announced.peek() === '' ? 0 : last + pause - performance.now();
    const announce = () => {
      last = performance.now();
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

/** The visible headline is always that of the picture below it. */
export function Headline(): JSX.Element {
  useEffect(follow, []);
  const [head, more] = headline.value;
  return (
    <>
      <div class="headline">
        {swarm.value === undefined ? (
          <h1 class="unseen">swarmlab</h1>
        ) : (
          <h1 data-caption={hasSubject.value ? '' : undefined}>{head}</h1>
        )}
        {!hasSubject.value && <p>{more}</p>}
        <WholeSwarmButton />
      </div>
      <p class="unseen" role="status">
        {announced}
      </p>
      <Properties />
    </>
  );
}

/** Switches between a subject and everything. */
function WholeSwarmButton(): JSX.Element | null {
  const t = texts.value;
  if (namedSubjects.value.length === 0) return null;
  const isFocused = hasSubject.value;
  const toggle = (): void => {
    showsEverything.value = isFocused;
    if (!isFocused) openNamedView();
  };
  return (
    <button type="button" class="quiet whole-swarm" onClick={toggle}>
      {isFocused ? t.showAll : t.showLess}
    </button>
  );
}

/** Up to this many machines are tiles if they are too many for cards. Beyond that they are a heat map. */
const maxPlates = 300;

export function Diagram(): JSX.Element {
  useFit();
  const count = machines.value.length;
  // On a phone, `main` also holds the terminal and the story.
  const Root = phone.value ? 'div' : 'main';
  if (beside.value !== undefined && count <= maxDetailedMachines) {
    return (
      <Root class="stage" id="stage">
        <CompareHeadline />
        <ComparedBranches />
      </Root>
    );
  }
  const [subject] = subjects.value;
  if (subject !== undefined) {
    return (
      <Root class="stage has-subject" id="stage" data-subject={subjectLine(subject)}>
        <Headline />
        <Scene />
        <Requests />
      </Root>
    );
  }
  if (networkStage.value && count <= maxDetailedMachines) {
    return (
      <Root class="stage" id="stage">
        <Headline />
        <NetworkView />
      </Root>
    );
  }
  const index = raftStage.value ?? -1;
  const whole = swarms.value[index];
  if (whole !== undefined) {
    return (
      <Root class="stage" id="stage">
        <Headline />
        <Managers swarm={whole} index={index} title={undefined} showsRing showsReady={false} />
      </Root>
    );
  }
  return (
    <Root class="stage" id="stage">
      <Headline />
      {swarm.value === undefined && <Opening />}
      {swarms.value.length === 0 && <Surroundings />}
      {(swarms.value.length === 0 ? [undefined] : swarms.value).map((view, index) => (
        <SwarmSection key={index} view={view} index={index} />
      ))}
      {count <= maxDetailedMachines && swarms.value.length > 0 && <Outside />}
      {count > maxDetailedMachines && (count <= maxPlates ? <Plates machines={machines.value} /> : <Heat />)}
      {phone.value && <FirstSuggestion />}
      {count <= maxPlates && <Requests />}
    </Root>
  );
}

/** Shown until there is a world. Restoring one may fail or never end, so a fresh start does not rely on the worker. */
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

/** One swarm: its managers, services, pending tasks and, if there are few, its machines. @param view undefined if there is no swarm */
function SwarmSection({
  view,
  index,
}: {
  readonly view: SwarmView | undefined;
  readonly index: number;
}): JSX.Element | null {
  const t = texts.value;
  const all = machines.value;
  const hasCards = all.length <= maxDetailedMachines;
  if (view === undefined)
    return hasCards && all.length > 0 ? <Cards title={t.machines} machines={all} /> : null;
  const title = swarms.value.length > 1 ? t.swarmNumber(index + 1) : undefined;
  return (
    <section class="swarm" aria-label={title}>
      <Managers
        swarm={view}
        index={index}
        title={title}
        showsRing={all.length <= maxPlates}
        showsReady={!hasCards && index === 0}
      />
      {hasCards && <Services services={view.services} />}
      <UpdateView services={view.services} />
      {hasCards && view.objects !== undefined && <Objects objects={view.objects} />}
      {index === 0 && <Surroundings />}
      <Pending swarm={view} />
      {hasCards && (
        <SwarmCards
          title={t.machinesOf(title)}
          swarm={view}
          machines={all.filter((machine) => machine.swarm === index)}
        />
      )}
    </section>
  );
}

/** The hosts that are no nodes. They are drawn just above the first machines. */
function Surroundings(): JSX.Element {
  return (
    <>
      <Registry />
      <Balancers />
    </>
  );
}

/** Machines that no manager knows. */
function Outside(): JSX.Element | null {
  const outside = machines.value.filter((machine) => machine.swarm === undefined);
  return outside.length === 0 ? null : <Cards title={texts.value.outside} machines={outside} showsTitle />;
}
