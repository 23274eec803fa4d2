// Runs `swarmlab check` on a stack file in a worker of its own, and shows the report.

import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { stackName } from '../../../../lab/base/stack-name.ts';
import { type CheckProgress, type CheckRequest, checkerName, type UserFile } from '../../protocol.ts';
import { draft } from '../state/editor.ts';
import { language } from '../state/preferences.ts';
import { texts } from '../texts/texts.ts';

export function CheckReport({ file }: { readonly file: UserFile }): JSX.Element {
  const t = texts.value;
  const progress = useSignal<CheckProgress>({ kind: 'trial', trial: '' });
  useEffect(() => {
    progress.value = { kind: 'trial', trial: '' };

    const worker = new Worker(new URL('../../worker/worker.ts', import.meta.url), {
      type: 'module',
      name: checkerName,
    });
    worker.addEventListener('message', ({ data }: MessageEvent<CheckProgress>) => {
      progress.value = data;
      if (data.kind !== 'trial') worker.terminate();
    });
    worker.addEventListener('error', () => {
      progress.value = { kind: 'failed', reason: t.checkNotLoaded };
    });
    worker.postMessage({
      ...file,
      stack: stackName(file.name),
      language: language.value,
    } satisfies CheckRequest);
    return () => worker.terminate();
  }, [file, language.value]);
  const state = progress.value;
  const isCurrent = draft.value?.text === file.text;
  const status = {
    trial: t.checking,
    report: isCurrent ? t.checkDone : t.checkOutdated,
    failed: t.checkFailed,
  };
  return (
    <section class="report" aria-label={t.check}>
      <div class="row">
        <h3 aria-live="polite">{status[state.kind]}</h3>
        {state.kind === 'report' && isCurrent && state.fixed !== file.text && (
          <button
            type="button"
            class="button second"
            onClick={() => {
              draft.value = { ...file, text: state.fixed };
            }}
          >
            {t.applyFixes}
          </button>
        )}
      </div>
      {state.kind === 'trial' && <progress aria-label={t.checking} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard. */}
      <pre lang={state.kind === 'failed' ? 'en' : undefined} tabIndex={0}>
        {state.kind === 'trial' ? (
          state.trial
        ) : state.kind === 'report' ? (
          <ReportLines text={state.report} />
        ) : (
          state.reason
        )}
      </pre>
    </section>
  );
}

/** Sentences wrap. Tables, whose rows have several gaps, scroll sideways. */
function ReportLines({ text }: { readonly text: string }): JSX.Element {
  return (
    <>
      {text.split(/(?<=\n)/).map((line, i) => (
        <span key={i} class={line.trim().split(/ {2,}/).length > 3 ? 'table-row' : ''}>
          {line}
        </span>
      ))}
    </>
  );
}
