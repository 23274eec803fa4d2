// How an engine shows the times and process IDs of the simulation to its clients.

import { standardEpoch } from '../text/calendar.ts';

/** Converts between the times of a world and dates, which are microseconds since 1970. */
export interface Calendar {
  /** The same time always has the same date. */
  dateOf(time: number): number;
  /** The earliest time with this or a later date. For a date in the future it may be an estimate. */
  timeOf(date: number): number;
  /**
   * For a calendar whose dates do not follow virtual time: converts the present value of a counter of time, such as
   * CPU time, so that it grows between two dates at the rate at which it grows between their times.
   */
  rescale?(counter: string, value: number): number;
}

export interface View {
  readonly calendar: Calendar;
  /** Added to the ID of every process of a machine. */
  readonly pidOffset: number;
}

/** A calendar that follows virtual time, from `epoch` at time 0. */
export function calendarFrom(epoch: number): Calendar {
  return { dateOf: (time) => epoch + time, timeOf: (date) => date - epoch };
}

export const standardView: View = { calendar: calendarFrom(standardEpoch), pidOffset: 0 };

/** 0 stands for no process, and stays 0. */
export function shownPid({ pidOffset }: View, pid: number): number {
  return pid === 0 ? 0 : pid + pidOffset;
}
