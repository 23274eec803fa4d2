// Timestamp formats of the docker CLI.

import { formatInstant, parseInstant } from '../../engine/encoding/time.ts';
import { humanDuration } from '../../model/duration.ts';
import { strftime } from '../../text/calendar.ts';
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

/** Formats an RFC 3339 timestamp as `Fri May 30 12:07:10 2025`. Other input is returned unchanged. */
export function buildTime(timestamp: string): string {
  const micros = parseInstant(timestamp);
  return micros === undefined ? timestamp : strftime('%c', micros);
}
