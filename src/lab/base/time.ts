// The epoch and the display format of virtual time.

import { formatDuration } from '../../simulation/model/duration.ts';

export { standardEpoch } from '../../simulation/text/calendar.ts';

/** Formats as `01:42.317`, or as `3:01:42.317` from one hour up. */
export function formatTime(microseconds: number): string {
  const milliseconds = Math.floor(microseconds / 1000);
  const pad = (value: number, width: number) => String(value).padStart(width, '0');
  const hours = Math.floor(milliseconds / 3_600_000);
  const minutes = pad(Math.floor(milliseconds / 60_000) % 60, 2);
  const seconds = pad(Math.floor(milliseconds / 1000) % 60, 2);
  return `${hours > 0 ? `${hours}:` : ''}${minutes}:${seconds}.${pad(milliseconds % 1000, 3)}`;
}

/** `2m` rather than Go's `2m0s`. */
export function timeText(time: number): string {
  return formatDuration(time)
    .replace(/(?<=m)0s$/, '')
    .replace(/(?<=h)0m$/, '');
}
