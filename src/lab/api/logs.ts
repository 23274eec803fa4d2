// The options of `lab.service.logs`, and their conversion to flags of `docker service logs`.

import { ScenarioFailure } from '../base/failure.ts';
import { boolean, number, options, time } from '../base/validate.ts';

export interface LogOptions {
  /** Show only the last N lines of each task. Default: all. */
  readonly tail?: number;
  /** Show only lines newer than this duration, such as `5m`. */
  readonly since?: string;
  /** Prefix each line with the time at which it was written, by its machine's clock. */
  readonly timestamps?: boolean;
  /** Follow the output for this duration, such as `30s`, then interrupt the command. */
  readonly follow?: string;
  /** Prefix each line with the labels and variables that the log driver's options name. */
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
  timestamps: boolean,
  follow: time,
  details: boolean,
});

/** @throws ScenarioFailure for an invalid option */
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
