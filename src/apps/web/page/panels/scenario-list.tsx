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
import { ownFiles } from '../one-file/contents.ts';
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

export function scenarioTitle(scenario: Pick<ListedScenario, 'title' | 'zh'>): string {
  return texts.value.scenarios.generated.translated(scenario) ?? scenario.title;
}

interface ListProps {
  /** The name of a scenario to record at once, in place of showing the list. */
  readonly chosen?: string | undefined;
  readonly onChoose: (world: WorldSource) => void;
}

export function ScenarioList({ chosen, onChoose }: ListProps): JSX.Element {
  const [topics, setTopics] = useState<readonly ScenarioTopic[]>([]);
  const [status, setStatus] = useState<Status>({ kind: 'loading' });
  const recorder = useRef<Worker | undefined>(undefined);
  const record = (scenario: ListedScenario): void => {
    setStatus({ kind: 'recording', scenario });
    recorder.current?.postMessage(scenario);
  };
  useEffect(() => {
    const worker = startWorker(recorderName);
    recorder.current = worker;
    worker.addEventListener('error', () => setStatus({ kind: 'not loaded' }));
    worker.addEventListener('message', ({ data }: MessageEvent<FromRecorder>) => {
      if (data.kind === 'recorded') onChoose({ ...data, kind: 'file' });
      else if (data.kind === 'list') {
        const scenario = data.topics
          .flatMap(({ scenarios }) => scenarios)
          .find(({ name }) => name === chosen);
        if (scenario !== undefined) return record(scenario);
        setTopics(data.topics);
        setStatus({ kind: 'ready' });
      } else setStatus(data);
    });
    return () => worker.terminate();
  }, [chosen, onChoose]);
  const own = chosen === undefined ? ownFiles.value.scenarios : [];
  const isBusy = status.kind === 'loading' || status.kind === 'recording';
  return (
    <>
      <div class="scenario-status">
        <p role="status">{statusText(status)}</p>
        {isBusy && <progress aria-label={statusText(status)} />}
      </div>
      <div class="scenario-list" lang="en">
        {own.length > 0 && (
          <section>
            <h3 class="label" lang={texts.value.language}>
              {texts.value.scenarios.own}
            </h3>
            {own.map((scenario) => (
              <button
                key={scenario.name}
                type="button"
                class="chapter-link"
                onClick={() => onChoose({ kind: 'file', ...scenario })}
              >
                {scenarioTitle(scenario)}{' '}
                {!scenario.title.includes(scenario.name) && <small>{scenario.name}</small>}
              </button>
            ))}
          </section>
        )}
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
                onClick={() => isBusy || record(scenario)}
              >
                {scenarioTitle(scenario)} <small>{scenario.name}</small>
              </button>
            ))}
          </section>
        ))}
      </div>
    </>
  );
}
