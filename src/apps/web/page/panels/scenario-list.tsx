// The list of included scenarios. The list and each scenario are downloaded on demand.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { WorldSource } from '../../protocol.ts';
import { type ScenarioTopic, scenarioListPath } from '../../scenario-list.ts';
import { texts } from '../texts/texts.ts';

const topics = signal<readonly ScenarioTopic[]>([]);
const hasFailed = signal(false);

async function download(path: string, use: (text: string) => void): Promise<void> {
  try {
    const response = await fetch(path);
    hasFailed.value = !response.ok;
    if (response.ok) use(await response.text());
  } catch {
    hasFailed.value = true;
  }
}

export function ScenarioList({ onChoose }: { readonly onChoose: (world: WorldSource) => void }): JSX.Element {
  const t = texts.value.scenarios;
  useEffect(() => {
    void download(scenarioListPath, (text) => {
      topics.value = JSON.parse(text);
    });
  }, []);
  return (
    <>
      <p role="status">{hasFailed.value ? t.notLoaded : t.about}</p>
      <div class="scenario-list" lang="en">
        {topics.value.map(({ topic, scenarios }) => (
          <section key={topic}>
            <h3 class="label">{topic}</h3>
            {scenarios.map(({ title, name, path }) => (
              <button
                key={path}
                type="button"
                class="chapter-link"
                onClick={() => void download(path, (text) => onChoose({ kind: 'file', name, text }))}
              >
                {title} <small>{name}</small>
              </button>
            ))}
          </section>
        ))}
      </div>
    </>
  );
}
