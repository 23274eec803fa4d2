// The picture: the headline, the managers, the services and the machines.

import { effect, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { CompareHeadline, Futures } from '../panels/compare.tsx';
import { OneToTry } from '../panels/phone.tsx';
import { phone } from '../state/preferences.ts';
import { restartFresh } from '../state/storage.ts';
import { beside, machines, speed, swarm } from '../state/world.ts';
import { Said } from '../texts/sentence.tsx';
import { texts } from '../texts/texts.ts';
import { headline } from './headline-text.ts';
import { Heat } from './heat-map.tsx';
import { Log, LogNote, Quorum } from './log.tsx';
import { Cards } from './machines.tsx';
import { Requests } from './requests.tsx';
import { Ring } from './ring.tsx';
import { Services } from './services.tsx';
import { Plates } from './tiles.tsx';

/** The headline as it is said: while time runs it changes at most once in 2 s, or nobody could listen. */
const said = signal<readonly [string, string]>(['', '']);
const pause = 2_000;
/** Slow motion is there to be seen: what happens in it is said at once. */
const slow = 0.1;

function follow(): () => void {
  let last = 0;
  let timer = 0;
  const stop = effect(() => {
    const next = headline.value;
    clearTimeout(timer);
    const wait = speed.peek() < slow || said.peek()[0] === '' ? 0 : last + pause - performance.now();
    const tell = () => {
      last = performance.now();
      said.value = next;
    };
    if (wait <= 0 || next[0] === said.peek()[0]) tell();
    else timer = window.setTimeout(tell, wait);
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}

export function Headline(): JSX.Element {
  useEffect(follow, []);
  const [head, more] = said.value;
  return (
    <div class="headline" role="status">
      {swarm.value === undefined ? <h1 class="unseen">swarmlab</h1> : <h1>{head}</h1>}
      <p>{more}</p>
    </div>
  );
}

/** More machines than these have small plates; more than the second number are a map. */
const mostCards = 12;
const mostPlates = 300;

export function Stage(): JSX.Element {
  const count = machines.value.length;
  // On a phone the terminal and the story are as much the main thing.
  const Root = phone.value ? 'div' : 'main';
  if (beside.value !== undefined && count <= mostCards) {
    return (
      <Root class="stage" id="stage">
        <CompareHeadline />
        <Futures />
      </Root>
    );
  }
  return (
    <Root class="stage" id="stage">
      <Headline />
      {swarm.value === undefined && <Opening />}
      {count <= mostPlates && <Managers small={count > mostCards} />}
      {count > mostCards && <Where />}
      {count <= mostCards && <Services />}
      {count <= mostCards ? <Cards /> : count <= mostPlates ? <Plates machines={machines.value} /> : <Heat />}
      {phone.value && <OneToTry />}
      {count <= mostPlates && <Requests />}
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
        {t.beginAnew}
      </button>
    </div>
  );
}

function Managers({ small }: { readonly small: boolean }): JSX.Element | null {
  const picture = swarm.value;
  if (picture === undefined || picture.managers.length === 0) return null;
  if (phone.value) return <Ring />;
  const asks = picture.leader === undefined && picture.managers.some(({ state }) => state === 'asks');
  return (
    <section
      class={`managers ${asks && picture.managers.length <= 5 ? 'large' : ''}`}
      aria-label={texts.value.managers}
    >
      <Ring />
      <div>
        <Log small={small} />
        {!small && (
          <>
            <p class="log-foot">
              <Quorum />
            </p>
            <LogNote />
          </>
        )}
      </div>
    </section>
  );
}

/** The managers and machines in one line, where there are many. */
function Where(): JSX.Element {
  const t = texts.value;
  const { leader, managers } = swarm.value ?? { leader: undefined, managers: [] };
  const led = managers.find(({ name }) => name === leader);
  const ready = machines.value.filter(({ truth }) => truth === 'on').length;
  return (
    <div class="where">
      <span>
        <i class={led === undefined ? '' : 'lead'} />
        {led === undefined ? (
          <b class="alarm">{t.nobodyLeads}</b>
        ) : (
          <Said sentence={t.leadsIn(led.name, led.term)} />
        )}
      </span>
      <Quorum />
      <span class="ready">{t.machinesReady(ready, machines.value.length)}</span>
    </div>
  );
}
