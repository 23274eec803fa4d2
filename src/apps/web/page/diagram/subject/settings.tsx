// The update or rollback settings of a service, as the options that set them. Those that differ from the
// default stand out.

import type { JSX } from 'preact';
import { defaultUpdateConfig } from '../../../../../simulation/model/defaults.ts';
import type { UpdateConfig } from '../../../../../simulation/model/spec.ts';
import type { SettingsState } from '../../../../../tools/lessons/subject-settings.ts';
import { second } from '../../timeline/format-time.ts';

const options: Readonly<Record<string, (config: UpdateConfig) => string | number>> = {
  parallelism: ({ parallelism }) => parallelism,
  order: ({ order }) => order,
  delay: ({ delay }) => `${delay / second}s`,
  monitor: ({ monitor = 0 }) => `${monitor / second}s`,
  'max-failure-ratio': ({ maxFailureRatio }) => Number(maxFailureRatio.toFixed(3)),
  'failure-action': ({ failureAction }) => failureAction,
};

export function SettingsCard({ state: { of, config } }: { readonly state: SettingsState }): JSX.Element {
  return (
    <ul class="options">
      {Object.entries(options).map(([name, valueIn]) => (
        <li key={name} class={valueIn(config) === valueIn(defaultUpdateConfig) ? '' : 'is-set'}>
          --{of}-{name} <b>{valueIn(config)}</b>
        </li>
      ))}
    </ul>
  );
}
