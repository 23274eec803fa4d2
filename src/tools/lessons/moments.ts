// Finds the lines of `lab explain` and `lab story` that start with a virtual time.

import { formatTime } from '../../lab/base/time.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';

export interface Moment {
  /** The end of the millisecond that the line names, in microseconds, so that its event has happened by then. */
  readonly at: number;
  readonly text: string;
}

/** A time such as `01:02.345` or `1:00:02.345`, and its text with the indented rows that continue it, except tables. */
const timedLine = /^ *(?:(\d+):)?(\d\d):(\d\d)\.(\d{3})(.*(?:\n +(?![\s\d]*\d:\d\d|.*\S {2})\S.*)*)/gm;

/** A virtual time in whole seconds, such as `01:02`. */
export function clockTime(at: number): string {
  return formatTime(at).slice(0, -'.000'.length);
}

export function momentsIn(output: string): Moment[] {
  return [...output.matchAll(timedLine)].map(([, hours = 0, minutes, seconds, milliseconds, text = '']) => ({
    at:
      ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * second +
      (Number(milliseconds) + 1) * millisecond -
      1,
    text: text.trim().replace(/\s+/g, ' '),
  }));
}
