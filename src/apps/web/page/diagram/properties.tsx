// The state of each property, below the headline.

import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { type PropertyState, stateAt } from '../../property-view.ts';
import { phone } from '../state/preferences.ts';
import { showFailure } from '../state/properties.ts';
import { marks, now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

/** The most serious first. */
const looks: Readonly<Record<PropertyState['is'], readonly [rank: number, look: string, sign: string]>> = {
  failed: [0, 'failed', '✕'],
  'in outage': [1, 'outage', '!'],
  'not met yet': [2, 'open', '?'],
  holds: [3, 'good', '✓'],
  held: [3, 'good', '✓'],
  'awaits end': [4, 'open', '?'],
};

export function Properties(): JSX.Element | null {
  const t = texts.value;
  const showsAll = useSignal(false);
  const all = (marks.value.properties ?? [])
    .flatMap((view, key) =>
      view.statedAt <= now.value ? { key, text: view.text, state: stateAt(view, now.value) } : [],
    )
    // A script that is run again states its properties again.
    .filter(
      ({ text, state }, i, some) =>
        i === some.findIndex((each) => each.text === text && each.state.is === state.is),
    )
    .sort((one, other) => looks[one.state.is][0] - looks[other.state.is][0]);
  if (all.length === 0) return null;
  const most = phone.value ? 1 : 2;
  return (
    <ul class="properties" aria-label={t.properties}>
      <li class="group">{t.properties}</li>
      {(showsAll.value ? all : all.slice(0, most)).map(({ key, text, state }) => (
        <li key={key}>
          <Property text={text} state={state} />
        </li>
      ))}
      {all.length > most && (
        <li>
          <button
            type="button"
            class="fold"
            aria-expanded={showsAll.value}
            onClick={() => {
              showsAll.value = !showsAll.value;
            }}
          >
            {t.allProperties(all.length)}
          </button>
        </li>
      )}
    </ul>
  );
}

function Property({ text, state }: { readonly text: string; readonly state: PropertyState }): JSX.Element {
  const isUntested = state.is === 'failed' && state.failure.verdict === 'not tested';
  const [, look, sign] = looks[isUntested ? 'not met yet' : state.is];
  const content = (
    <>
      <b aria-hidden="true">{sign}</b> <code>{text}</code> <span>{texts.value.propertyState(state)}</span>
    </>
  );
  if (state.is !== 'failed') return <span class={`property ${look}`}>{content}</span>;
  return (
    <button type="button" class={`property ${look}`} onClick={() => showFailure(state.failure)}>
      {content}
    </button>
  );
}
