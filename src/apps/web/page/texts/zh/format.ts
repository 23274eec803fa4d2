// Numbers, lists and durations in Chinese.

import type { Restored } from '../../../../../lab/observe/view-model/restored.ts';
import { moment } from '../../timeline/format-time.ts';

export function list(names: readonly string[]): string {
  const shown = names.length > 4 ? [...names.slice(0, 3), `另外 ${names.length - 3} 个`] : names;
  return shown.join('、');
}

export function seconds(microseconds: number): string {
  const value = microseconds / 1_000_000;
  return value < 100 ? `${value.toFixed(value < 10 ? 1 : 0)} 秒` : moment(microseconds);
}

/** What a service is rolled back to. */
export function restoredText({ image, replicas }: Restored): string {
  const parts = [image ?? [], replicas === undefined ? [] : `${replicas} 个副本`].flat();
  return parts.length === 0 ? '先前的设置' : ` ${parts.join(' 和 ')}`;
}
