// The options of `docker service logs`, and its words.

import { ScenarioFailure } from '../base/failure.ts';
import { number, options, time, truth } from '../base/validate.ts';

export interface LogOptions {
  /** So many of the last lines of every task; default all. */
  readonly tail?: number;
  /** Lines of this last time alone, such as `5m`. */
  readonly since?: string;
  /** Each line with the time at which it was written, by its machine's clock. */
  readonly timestamps?: boolean;
  /** Go on with what is written for so long (`30s`), then interrupt the command. */
  readonly follow?: string;
  /** Each line with the labels and variables that the log driver's options name. */
  readonly details?: boolean;
}

const check = options<LogOptions>({
  tail: (what, value) => {
    number(what, value);
    if (!Number.isSafeInteger(value) || Number(value) < 0) {
      throw new ScenarioFailure(`${what} must be a whole number from 0, not ${value}`);
    }
  },
  since: time,
  timestamps: truth,
  follow: time,
  details: truth,
});

/** The flags. @throws ScenarioFailure when an option makes no sense */
export function logFlags(given: LogOptions): readonly string[] {
  check('service.logs', given);
  const { tail, since, timestamps = false, follow, details = false } = given;
  return [
    ...(details ? ['--details'] : []),
    ...(follow === undefined ? [] : ['--follow']),
    ...(tail === undefined ? [] : ['--tail', String(tail)]),
    ...(since === undefined ? [] : ['--since', since]),
    ...(timestamps ? ['--timestamps'] : []),
  ];
}
