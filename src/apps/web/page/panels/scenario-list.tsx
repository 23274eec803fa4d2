// The list of included scenarios. A worker of its own records the chosen one, so the current world keeps running, and
// closing the list cancels the recording.

import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { WorldSource } from '../../protocol.ts';
import {
  type FromRecorder,
  type ListedScenario,
  recorderName,
  type ScenarioTopic,
} from '../../scenario-protocol.ts';
import { startWorker } from '../start-worker.ts';
import { texts } from '../texts/texts.ts';

type Status =
  | { readonly kind: 'loading' | 'ready' | 'not loaded' }
  | { readonly kind: 'recording'; readonly scenario: ListedScenario }
  | { readonly kind: 'failed'; readonly reason: string };

function statusText(status: Status): string {
  const t = texts.value.scenarios;
  if (status.kind === 'recording') return t.recording(status.scenario.name);
  if (status.kind === 'failed') return t.notRecorded(status.reason);
  return { loading: t.loading, ready: t.about, 'not loaded': t.notLoaded }[status.kind];
}

export function ScenarioList({ onChoose }: { readonly onChoose: (world: WorldSource) => void }): JSX.Element {
  const [topics, setTopics] = useState<readonly ScenarioTopic[]>([]);
  const [status, setStatus] = useState<Status>({ kind: 'loading' });
  const recorder = useRef<Worker | undefined>(undefined);
  useEffect(() => {
    const worker = startWorker(recorderName);
    recorder.current = worker;
    worker.addEventListener('error', () => setStatus({ kind: 'not loaded' }));
    worker.addEventListener('message', ({ data }: MessageEvent<FromRecorder>) => {
      if (data.kind === 'recorded') onChoose({ ...data, kind: 'file' });
      else if (data.kind === 'list') {
        setTopics(data.topics);
        setStatus({ kind: 'ready' });
      } else setStatus(data);
    });
    return () => worker.terminate();
  }, [onChoose]);
  const isBusy = status.kind === 'loading' || status.kind === 'recording';
  const record = (scenario: ListedScenario): void => {
    if (isBusy) return;
    setStatus({ kind: 'recording', scenario });
    recorder.current?.postMessage(scenario);
  };
  return (
    <>
      <div class="scenario-status">
        <p role="status">{statusText(status)}</p>
        {isBusy && <progress aria-label={statusText(status)} />}
      </div>
      <div class="scenario-list" lang="en">
        {topics.map(({ topic, scenarios }) => (
          <section key={topic}>
            <h3 class="label">{topic}</h3>
            {scenarios.map((scenario) => (
              <button
                key={scenario.title}
                type="button"
                class="chapter-link"
                aria-disabled={isBusy}
                aria-current={(status.kind === 'recording' && status.scenario === scenario) || undefined}
                onClick={() => record(scenario)}
              >
                {texts.value.scenarios.generated.translated(scenario) ?? scenario.title}{' '}
                <small>{scenario.name}</small>
              </button>
            ))}
          </section>
        ))}
      </div>
    </>
  );
}
