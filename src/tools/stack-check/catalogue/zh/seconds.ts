// Durations in the Chinese reports of a stack check.

import { rounded } from '../../report/format.ts';

export function seconds(time: number): string {
  return `${rounded(time)} 秒`;
}
