// The texts of the page in the chosen language.

import { computed, signal } from '@preact/signals';
import { showsRaft } from '../state/lesson.ts';
import { language } from '../state/preferences.ts';
import { en } from './en.ts';

/** The texts that every language must define. */
export type Texts = typeof en;

const chinese = signal<Texts | undefined>(undefined);

/** English is built in. Chinese is used once it has been loaded. */
export const texts = computed<Texts>(() => {
  const chosen = language.value === 'zh' ? (chinese.value ?? en) : en;
  return showsRaft.value ? chosen : withoutRaft(chosen);
});

/** Leaves out terms and votes, for lessons that come before Raft. */
function withoutRaft(t: Texts): Texts {
  return {
    ...t,
    termLed: (_term, leader) => t.leaderIs(leader),
    headline: (fact) => {
      if (fact.what === 'split') return t.headline({ what: 'no leader', silent: undefined });
      return t.headline(fact.what === 'asks' ? { what: 'no leader', silent: fact.silent } : fact);
    },
    timelineEvent: (event) => {
      if (event.what === 'asks') return t.startsElection(event.machine);
      return event.what === 'leads' ? t.becomesLeader(event.machine) : t.timelineEvent(event);
    },
  };
}

/** Loads the chosen language. If that fails, the page stays in English. */
export async function loadTexts(): Promise<void> {
  if (language.value !== 'zh' || chinese.value !== undefined) return;
  try {
    const { zh } = await import('./zh.ts');
    chinese.value = zh;
  } catch {
    // Choosing the language again retries the download.
  }
}
