// Timestamp formats of the docker CLI.

import { formatInstant, parseInstant } from '../../engine/encoding/time.ts';
import { humanDuration } from '../../model/duration.ts';
import { printTime } from '../template/time.ts';

/**
 * A relative time such as `5 minutes ago`.
 * @param instant RFC 3339
 * @param now microseconds since 1970
 */
export function age(instant: string, now: number): string {
  return `${humanDuration(now - (parseInstant(instant) ?? 0))} ago`;
}

/** Formats Unix seconds as `2026-01-05 08:00:00 +0000 UTC`. */
export function formatUnixSeconds(seconds: number): string {
  return printTime(formatInstant(seconds * 1_000_000));
}

const weekdays: readonly string[] = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];
const months: readonly string[] = [
  'Jan',
  'Feb',
  'Mar',
  'Apr',
  'May',
  'Jun',
  'Jul',
  'Aug',
  'Sep',
  'Oct',
  'Nov',
  'Dec',
];

/** Formats an RFC 3339 timestamp as `Fri May 30 12:07:10 2025`. Other input is returned unchanged. */
export function buildTime(timestamp: string): string {
  const micros = parseInstant(timestamp);
  if (micros === undefined) return timestamp;
  // The first day of 1970 was a Thursday.
  const days = Math.floor(micros / 86_400_000_000);
  const weekday = weekdays[((days % 7) + 7) % 7] ?? '';
  const [, year = '', month = '', day = '', time = ''] =
    /^(\d+)-(\d+)-(\d+)T(\d+:\d+:\d+)/.exec(formatInstant(micros)) ?? [];
  return `${weekday} ${months[Number(month) - 1]} ${String(Number(day)).padStart(2)} ${time} ${year}`;
}
