// Words from the page itself: what is the matter, what still works, one thing to do. They never replace the picture.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Notice } from '../../protocol.ts';
import { saveSession } from '../state/files.ts';
import { texts } from '../texts/texts.ts';

export type PageNotice =
  | Notice
  | { readonly what: 'no workers' }
  | { readonly what: 'copied' }
  | { readonly what: 'refused'; readonly why: string };

const notices = signal<readonly PageNotice[]>([]);
/** How long good news stays, milliseconds. */
const moment = 4_000;

export function notify(notice: PageNotice): void {
  notices.value = [...notices.value.filter(({ what }) => what !== notice.what), notice];
  if (notice.what === 'copied') setTimeout(() => dismiss(notice), moment);
}

export function dismiss(notice: PageNotice): void {
  notices.value = notices.value.filter((each) => each !== notice);
}

function wordsOf(notice: PageNotice): readonly [what: string, more: string] {
  const t = texts.value;
  switch (notice.what) {
    case 'no workers':
      return t.noWorkers;
    case 'copied':
      return [t.linkCopied, ''];
    case 'refused':
      return [t.refused, t.told('refusal', notice.why) ?? notice.why];
    default:
      return t.notice(notice);
  }
}

export function Notices(): JSX.Element {
  const t = texts.value;
  return (
    <div class="alerts" role="alert">
      {notices.value.map((notice) => {
        const [what, more] = wordsOf(notice);
        const saves = notice.what === 'full' || notice.what === 'broken';
        return (
          <div key={notice.what} class="notice">
            <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
              <path
                class={notice.what === 'copied' ? 'good' : ''}
                d={notice.what === 'copied' ? 'M3 9l4 5 8-10' : 'M4 4l10 10M14 4 4 14'}
              />
            </svg>
            <div>
              <b>{what}</b>
              {more !== '' && <p>{more}</p>}
            </div>
            <span class="row">
              {saves && (
                <button type="button" class="button" onClick={() => void saveSession()}>
                  {t.save}
                </button>
              )}
              <button type="button" class="button second" onClick={() => dismiss(notice)}>
                {t.close}
              </button>
            </span>
          </div>
        );
      })}
    </div>
  );
}
