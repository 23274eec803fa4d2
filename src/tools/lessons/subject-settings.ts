// The states and captions of the subjects `update-settings` and `rollback-settings`.

import type { ServiceViewModel } from '../../lab/observe/view-model/view-model.ts';
import { defaultUpdateConfig } from '../../simulation/model/defaults.ts';
import { second } from '../../simulation/model/duration.ts';
import type { FailureAction, UpdateConfig } from '../../simulation/model/spec.ts';
import { type Caption, counted } from './caption.ts';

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

const actions: Readonly<Record<FailureAction, Caption>> = {
  pause: { en: 'pauses', zh: '暂停' },
  continue: { en: 'continues', zh: '继续' },
  rollback: { en: 'rolls back', zh: '回滚' },
};

export function settingsCaption({ of, service, config }: SettingsState): Caption {
  const { parallelism, monitor = 0, failureAction, maxFailureRatio } = config;
  const [en, zh] = of === 'update' ? ['An update', '更新'] : ['A rollback', '回滚'];
  const batch =
    parallelism === 0
      ? { en: 'all tasks', zh: '所有任务' }
      : { en: counted(parallelism, 'task'), zh: ` ${parallelism} 个任务` };
  const action = actions[failureAction];
  const when =
    maxFailureRatio === 0 ? { en: 'a failure', zh: '失败时' } : { en: 'too many failures', zh: '失败过多时' };
  return {
    en: `${en} of ${service} replaces ${batch.en} at a time, monitors each for ${monitor / second} s, and ${action.en} after ${when.en}.`,
    zh: `${service} 的${zh}每次替换${batch.zh}，每个观察 ${monitor / second} 秒，${when.zh}${action.zh}。`,
  };
}
