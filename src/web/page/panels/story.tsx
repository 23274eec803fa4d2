// The story: what to try now, and what happened.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import type { Happening } from '../../protocol.ts';
import { explain, subjectOf } from '../state/explanation.ts';
import { seek } from '../state/seek.ts';
import { marks, now, swarm } from '../state/world.ts';
import { Said } from '../texts/sentence.tsx';
import { texts } from '../texts/texts.ts';
import { moment } from '../timeline/format-time.ts';
import { newsOf } from '../timeline/notable-events.ts';
import { tries } from './actions.ts';
import { DeedButton } from './menu.tsx';

/** So many of the newest happenings are told. */
const most = 60;

const news = computed(() => newsOf(marks.value.happenings));
/** How many of them are told at the moment that is shown. */
const count = computed(() => {
  const next = news.value.findIndex(({ at }) => at > now.value);
  return next < 0 ? news.value.length : next;
});
const candidate = computed(() => {
  const { leader, managers } = swarm.value ?? { leader: undefined, managers: [] };
  return leader === undefined ? managers.find(({ state }) => state === 'asks')?.name : undefined;
});

export function Story(): JSX.Element {
  const t = texts.value;
  const told = news.value.slice(0, count.value);
  const last = told.length - 1;
  const shown = told.slice(-most);
  return (
    <>
      <div class="stack">
        {candidate.value === undefined ? (
          <h2>{told.length === 0 ? t.welcome : t.next}</h2>
        ) : (
          <>
            <h2>{t.election(candidate.value)}</h2>
            <p class="read">{t.electionMore}</p>
          </>
        )}
        <div>
          {tries.value.map((deed) => (
            <DeedButton key={deed.line} deed={deed} />
          ))}
        </div>
      </div>
      {shown.length > 0 && (
        <div class="stack tight">
          <h3 class="label">{t.happened}</h3>
          {told.length > shown.length && <p class="soft">{t.earlier(told.length - shown.length)}</p>}
          <ol class="story">
            {shown.map((happening, i) => {
              const place = told.length - shown.length + i;
              return (
                <li key={place} class={place === last ? 'last' : ''}>
                  <button type="button" class="when" onClick={() => seek(happening.at)}>
                    <time>{moment(happening.at)}</time>
                  </button>
                  <Told happening={happening} />
                </li>
              );
            })}
          </ol>
        </div>
      )}
    </>
  );
}

/** A line of the story; it leads to the reasons of what it tells. */
function Told({ happening }: { readonly happening: Happening }): JSX.Element {
  const subject = subjectOf(happening);
  const words = <Said sentence={texts.value.happening(happening)} />;
  if (subject === undefined) return <span>{words}</span>;
  return (
    <button type="button" class="told" onClick={() => void explain({ name: subject, at: happening.at })}>
      {words}
    </button>
  );
}
