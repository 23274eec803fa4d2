// How an engine shows the times and process IDs of the simulation to its clients.

import { standardEpoch } from '../text/calendar.ts';

/** Converts between the times of a world and dates, which are microseconds since 1970. */
export interface Calendar {
  /** The date of a virtual time. The same time always has the same date. */
  dateOf(time: number): number;
  /** The earliest virtual time whose date is `date` or later. For a date in the future, it may be an estimate. */
  timeOf(date: number): number;
  /**
   * Converts the current value of a time counter, such as CPU time, so that it grows as much per second of dates as it
   * does per second of virtual time. Only a calendar whose dates do not follow virtual time needs this.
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

/** The process ID that clients see. 0 stands for no process, and stays 0. */
export function shownPid({ pidOffset }: View, pid: number): number {
  return pid === 0 ? 0 : pid + pidOffset;
}
