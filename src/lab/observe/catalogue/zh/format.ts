// Numbers and lists in Chinese.

import type { Restored } from '../../view-model/restored.ts';

export function list(names: readonly string[], separator = '、'): string {
  const shown = names.length > 4 ? [...names.slice(0, 3), `另外 ${names.length - 3} 个`] : names;
  return shown.join(separator);
}

/** What a service is rolled back to. */
export function restoredText({ image, replicas }: Restored): string {
  const parts = [image ?? [], replicas === undefined ? [] : `${replicas} 个副本`].flat();
  return parts.length === 0 ? '先前的设置' : ` ${parts.join(' 和 ')}`;
}
