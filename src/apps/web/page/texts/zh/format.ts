// Durations in Chinese.

import { moment } from '../../timeline/format-time.ts';

export function seconds(microseconds: number): string {
  const value = microseconds / 1_000_000;
  return value < 100 ? `${value.toFixed(value < 10 ? 1 : 0)} 秒` : moment(microseconds);
}
