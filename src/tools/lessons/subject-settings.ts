// The states of the subjects `update-settings` and `rollback-settings`.

import type { ServiceViewModel } from '../../lab/observe/view-model/view-model.ts';
import { defaultUpdateConfig } from '../../simulation/model/defaults.ts';
import type { UpdateConfig } from '../../simulation/model/spec.ts';

export interface SettingsState {
  readonly kind: 'settings';
  readonly of: 'update' | 'rollback';
  readonly service: string;
  readonly config: UpdateConfig;
}

export function settingsState(of: SettingsState['of'], service: ServiceViewModel): SettingsState {
  const config = { ...defaultUpdateConfig, ...service[`${of}Config`] };
  return { kind: 'settings', of, service: service.name, config };
}
