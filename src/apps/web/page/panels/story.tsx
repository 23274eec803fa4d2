// The Story panel: suggestions, and what happened with the newest entry first.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { hasQuorum } from '../../../../lab/observe/view-model/view-model.ts';
import type { TimelineEvent } from '../../protocol.ts';
import { explain, subjectOf } from '../state/explanation.ts';
import { isRepairing, showsRaft } from '../state/lesson.ts';
import { seek } from '../state/seek.ts';
import { marks, now, swarm } from '../state/world.ts';
import { SentenceText } from '../texts/sentence.tsx';
import { texts } from '../texts/texts.ts';
import { moment } from '../timeline/format-time.ts';
import { notableEvents } from '../timeline/notable-events.ts';
import { ActionButton } from './menu.tsx';
import { suggestions } from './suggestions.ts';

/** The number of entries shown. */
const maxEntries = 60;

/** What a lesson before Raft leaves out. */
const raftDetails: readonly TimelineEvent['what'][] = ['refused', 'split', 'discarded'];

const entries = computed(() =>
  notableEvents(marks.value.timelineEvents).filter(
    ({ what }) => showsRaft.value || !raftDetails.includes(what),
  ),
);
/** How many entries have happened by the moment that is shown. */
const count = computed(() => {
  const next = entries.value.findIndex(({ at }) => at > now.value);
  return next < 0 ? entries.value.length : next;
});
const isQuorumLost = computed(() => swarm.value !== undefined && !hasQuorum(swarm.value));
const splitTerm = computed(() => (showsRaft.value ? swarm.value?.split?.term : undefined));
const candidate = computed(() => {
  const { leader, managers } = swarm.value ?? { leader: undefined, managers: [] };
  return leader === undefined && showsRaft.value
    ? managers.find(({ state }) => state === 'asks')?.name
    : undefined;
});

/** The heading above the suggestions, if something needs the user's attention. */
function situation(): readonly [title: string, more?: string] | undefined {
  const t = texts.value;
  if (isRepairing.value) return [t.diagramCover[0]];
  if (isQuorumLost.value) return [t.restoreQuorum, t.restoreQuorumMore];
  if (splitTerm.value !== undefined) return [t.splitTitle(splitTerm.value), t.splitMore(splitTerm.value)];
  return candidate.value === undefined ? undefined : [t.election(candidate.value), t.electionMore];
}

export function Story(): JSX.Element {
  const t = texts.value;
  const past = entries.value.slice(0, count.value);
  const last = past.length - 1;
  const shown = past.slice(-maxEntries).reverse();
  const [title, more] = situation() ?? [past.length === 0 ? t.welcome : t.next];
  return (
    <>
      <div class="stack">
        <h2>{title}</h2>
        {more !== undefined && <p class="read">{more}</p>}
        <div>
          {suggestions.value.map((action) => (
            <ActionButton key={action.what} action={action} />
          ))}
        </div>
      </div>
      {shown.length > 0 && (
        <div class="stack tight">
          <h3 class="label">{t.happened}</h3>
          <ol class="story" reversed>
            {shown.map((timelineEvent, i) => {
              const place = last - i;
              return (
                <li key={place} class={place === last ? 'last' : ''}>
                  <button type="button" class="when" onClick={() => seek(timelineEvent.at)}>
                    <time>{moment(timelineEvent.at)}</time>
                  </button>
                  <Entry timelineEvent={timelineEvent} />
                </li>
              );
            })}
          </ol>
          {past.length > shown.length && <p class="soft">{t.earlier(past.length - shown.length)}</p>}
        </div>
      )}
    </>
  );
}

/** An entry of the story. A click explains it. */
function Entry({ timelineEvent }: { readonly timelineEvent: TimelineEvent }): JSX.Element {
  const subject = subjectOf(timelineEvent);
  const words = <SentenceText sentence={texts.value.timelineEvent(timelineEvent)} />;
  if (subject === undefined) return <span>{words}</span>;
  return (
    <button type="button" class="told" onClick={() => explain({ name: subject, at: timelineEvent.at })}>
      {words}
    </button>
  );
}
