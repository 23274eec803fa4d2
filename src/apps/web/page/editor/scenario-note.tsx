// What to do with a scenario, which the page cannot run.

import type { JSX } from 'preact';
import { isScenarioName } from '../../../../lab/base/scenario-name.ts';
import { quoted } from '../../../../lab/base/shell-words.ts';
import { texts } from '../texts/texts.ts';

export function ScenarioNote({ name }: { readonly name: string }): JSX.Element | null {
  if (!isScenarioName(name)) return null;
  return (
    <p class="scenario-note" role="note">
      {texts.value.scenarioNote} <code>swarmlab play {quoted(name)}</code>
    </p>
  );
}
