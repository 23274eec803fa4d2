// Notices above the diagram: what went wrong, what still works, and what to do.

import type { JSX } from 'preact';
import { saveOneFile } from '../one-file/save.ts';
import { save } from '../state/files.ts';
import { dismiss, notices, type PageNotice } from '../state/notices.ts';
import { texts } from '../texts/texts.ts';

function wordsOf(notice: PageNotice): readonly [what: string, more: string] {
  const t = texts.value;
  switch (notice.what) {
    case 'no workers':
      return t.noWorkers;
    case 'copied':
      return [
        notice.lesson === undefined ? t.linkCopied : t.lessonLinkCopied,
        notice.isLocal ? t.localLink : '',
      ];
    case 'no file':
      return t.oneFileFailed;
    case 'no lessons':
      return t.lessonsNotLoaded;
    case 'no presentation':
      return [t.scenarios.notLoaded, ''];
    case 'not saved':
      return t.notSaved;
    case 'refused':
      return [t.refused, t.refusal(notice.why)];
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
        const saves = notice.what === 'full' || notice.what === 'broken' || notice.what === 'not saved';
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
              {notice.what === 'copied' && notice.isLocal && (
                <button
                  type="button"
                  class="button"
                  onClick={() => void saveOneFile(notice.lesson).then(() => dismiss(notice))}
                >
                  {t.downloadOneFile}
                </button>
              )}
              {saves && (
                <button type="button" class="button" onClick={() => void save('session')}>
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
